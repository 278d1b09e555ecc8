/** Adapts a Maelstrom workload to the `System` and API profile that plans and verdicts use. Pure. */
import type { System } from '../../contract/system.ts';
import type { JsonObject } from '../../base/json.ts';
import { transactionOptions } from '../../../workloads/transactions.ts';
import { operationsProfile } from '../../client/profiles/operations.ts';
import type { ActionKind } from '../../contract/action.ts';
import type { ApiOperation, ApiProfile } from '../../contract/apiProfile.ts';
import type { Dialect } from './dialects.ts';
import type { Manifest } from '../../contract/submission.ts';
import { maelstromSurvives, type MaelstromDurability } from '../../contract/systemDescription.ts';

/** Maelstrom numbers nodes from n0, and many programs make n0 their leader. */
export const firstNumber = 0;

/** With Maelstrom's defaults. */
const options = transactionOptions.map((option) =>
  option.type === 'number' && option.name === 'maxWritesPerKey' ? { ...option, default: 16 } : option,
);

/** What a program's submission.json claims about its data. */
export function durabilityOf(
  manifest?: Pick<Manifest, 'durable' | 'survivesPowerLoss'>,
): MaelstromDurability {
  if (manifest?.durable !== true) return {};
  return { isDurable: true, ...(manifest.survivesPowerLoss === true && { survivesPowerLoss: true }) };
}

export function systemOf(
  { name, workload, claim, templates }: Dialect,
  durability: MaelstromDurability = {},
): System {
  return {
    name,
    summary: `a Maelstrom program for the workload ${name}`,
    nodesDefault: 5,
    options: templates.txn === undefined ? [] : options,
    workloads: [workload],
    api: 'operations',
    routes: Object.values(templates).map(({ type }) => ({ method: 'POST', path: `/${type}` })),
    bugs: [],
    deduplicates: false,
    leaderless: true,
    firstNumber,
    claim: () => claim,
    // Most programs keep their state in memory, which Maelstrom allows.
    survives: () => maelstromSurvives(durability),
    survivesPowerLoss: durability.survivesPowerLoss === true,
  };
}

/** Workloads with a single object omit the key from their requests. */
export function profileOf({ name, templates, hasNoKeys, onlyGrows }: Dialect): ApiProfile {
  const operations = Object.entries(templates).map(([kind, { type }]) => {
    const operation = operationsProfile.operations[kind as ActionKind] as ApiOperation;
    const fields = Object.entries(operation.body as JsonObject);
    const body = Object.fromEntries(fields.filter(([field]) => field !== 'key' || hasNoKeys !== true));
    return [kind, { ...operation, path: `/${type}`, body }];
  });
  return {
    name,
    isTranslated: true,
    operations: Object.fromEntries(operations) as ApiProfile['operations'],
    ...(onlyGrows === true && { onlyGrows }),
  };
}
