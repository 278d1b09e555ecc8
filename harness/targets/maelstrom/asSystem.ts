/** A program that solves one of Maelstrom's workloads, as plans, runs and verdicts know whatever is tested. Pure. */
import type { System } from '../../../nodes/kernel/model.ts';
import type { JsonObject } from '../../../nodes/kernel/wire.ts';
import { operationsProfile } from '../../client/profiles/operations.ts';
import type { ActionKind } from '../../contract/action.ts';
import type { ApiOperation, ApiProfile } from '../../contract/apiProfile.ts';
import type { Dialect } from './dialects.ts';

/** Maelstrom begins with n0, and many programs make that one their leader. */
export const firstNumber = 0;

/** `isDurable`: it keeps what it has acknowledged when it is killed. */
export function systemOf({ name, workload, claim, phrases }: Dialect, isDurable = false): System {
  return {
    name,
    summary: `a program for Maelstrom's workload ${name}`,
    nodesDefault: 5,
    options: [],
    workloads: [workload],
    api: 'operations',
    routes: Object.values(phrases).map(({ type }) => ({ method: 'POST', path: `/${type}` })),
    bugs: [],
    deduplicates: false,
    leaderless: true,
    firstNumber,
    claim: () => claim,
    // Most keep all that they know in memory, as Maelstrom lets them.
    survives: () => ['partitions', 'poor-links', 'pauses', ...(isDurable ? (['crashes'] as const) : [])],
  };
}

/** Without the names of keys where there are none. */
export function profileOf({ name, phrases, hasNoKeys, onlyGrows }: Dialect): ApiProfile {
  const operations = Object.entries(phrases).map(([kind, { type }]) => {
    const operation = operationsProfile.operations[kind as ActionKind] as ApiOperation;
    const members = Object.entries(operation.body as JsonObject);
    const body = Object.fromEntries(members.filter(([member]) => member !== 'key' || hasNoKeys !== true));
    return [kind, { ...operation, path: `/${type}`, body }];
  });
  return {
    name,
    isTranslated: true,
    operations: Object.fromEntries(operations) as ApiProfile['operations'],
    ...(onlyGrows === true && { onlyGrows }),
  };
}
