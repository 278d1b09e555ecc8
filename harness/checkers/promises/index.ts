/**
 * Checks a statement's promises on every request of a history. The recorded faults say when each applies. The rules are
 * written as they are stated, at a cost of up to O(requests³) for a key. Most keys of a search have a few, and none has a thousand.
 */
import type { Op } from '../../contract/event.ts';
import { message, withCoded } from '../../contract/messages/index.ts';
import type { ItemPromise, RuleName, SearchFault, Statement } from '../../contract/statement.ts';
import type { Anomaly } from '../../contract/verdict.ts';
import type { Checker } from '../checker.ts';
import { conclude } from '../conclude.ts';
import { indicesOf } from '../describe.ts';
import { storedData } from '../evidence.ts';
import { Facts, type Breach, type Cluster, type Rule } from './facts.ts';
import { logged } from './logRule.ts';
import { answered, recovers, refused, served } from './outcomeRules.ts';
import { requestPhrase } from './phrases.ts';
import { brokenPromiseKind, promiseCheckerName, type Request } from './record.ts';
import {
  agreed,
  clocks,
  delivered,
  fresh,
  monotonic,
  ownWrites,
  repaired,
  stored,
  written,
} from './valueRules.ts';

/** No promise about values holds once a directed test has erased a node's data. */
function onSuccessful(kind: Request['kind'], rule: Rule): Rule {
  return (request, promise, facts) => {
    if (request.kind !== kind || !request.isOk) return undefined;
    const isErased = facts.faults.during({ start: 0, end: request.end }).some(({ mode }) => mode === 'erase');
    return isErased ? undefined : rule(request, promise, facts);
  };
}

/** A cause comes before its effects: a write that should have been refused is also not stored, and then not read. */
const rules: Readonly<Record<RuleName, Rule>> = {
  refused,
  answered,
  served,
  recovers,
  written: onSuccessful('read', written),
  monotonic: onSuccessful('read', monotonic),
  'own-writes': onSuccessful('read', ownWrites),
  stored: onSuccessful('read', stored),
  fresh: onSuccessful('read', fresh),
  repaired: onSuccessful('read', repaired),
  delivered: onSuccessful('read', delivered),
  agreed: onSuccessful('read', agreed),
  logged: onSuccessful('read', logged),
  clocks: onSuccessful('update', clocks),
};

export interface BrokenPromise extends Breach {
  readonly promise: ItemPromise;
  readonly request: Request;
}

/** The first by the order of the rules, and then by that of the promises. */
export function firstBroken(
  history: readonly Op[],
  statement: Statement,
  cluster: Cluster,
  isJudged: (request: Request) => boolean = () => true,
): BrokenPromise | undefined {
  const facts = new Facts(history, statement, cluster);
  const judged = facts.requests.filter(isJudged);
  const promises = Object.keys(rules).flatMap((name) =>
    statement.promises.filter(({ rule }) => rule === name),
  );
  for (const promise of promises)
    for (const request of judged.filter((each) => isAbout(promise, each))) {
      const breach = rules[promise.rule](request, promise, facts);
      if (breach !== undefined && isInForce(promise, breach.atMs ?? request.end, facts))
        return { ...breach, promise, request };
    }
  return undefined;
}

function isAbout({ of, levels }: ItemPromise, { kind, level = 'QUORUM', end }: Request): boolean {
  return end < Infinity && (of ?? kind) === kind && (levels?.includes(level) ?? true);
}

function isInForce({ after, unless = [] }: ItemPromise, atMs: number, { faults }: Facts): boolean {
  const earlier = faults.during({ start: 0, end: atMs });
  const hasHappened = (name: SearchFault): boolean => earlier.some(({ kind }) => kind === name);
  return (after?.some(hasHappened) ?? true) && !unless.some(hasHappened);
}

export function promiseChecker(statement: Statement, cluster: Cluster): Checker {
  return {
    name: promiseCheckerName,
    ...withCoded({ meaning: message('promise.meaning') }),
    evidence: storedData,
    check: (history) => {
      const broken = firstBroken([...history.ops()], statement, cluster);
      return conclude(broken === undefined ? [] : [anomalyOf(broken)], {
        promises: statement.promises.length,
      });
    },
  };
}

export function anomalyOf({ promise: { rule, item }, request, what, others = [] }: BrokenPromise): Anomaly {
  const ops = new Set([request, ...others].flatMap(({ operation }) => indicesOf(operation)));
  return withCoded({
    kind: brokenPromiseKind,
    key: request.key,
    promise: { rule, item, op: request.operation.invocation.index },
    ops: [...ops].sort((a, b) => a - b),
    explanation: message('promise.broken', { request: requestPhrase(request), what }),
  });
}
