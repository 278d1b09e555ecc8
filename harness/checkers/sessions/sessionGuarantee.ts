/**
 * Checks the four session guarantees (Terry et al. 1994) from the values that sessions read. Each guarantee is
 * defined in its own file, and ../causal/README.md relates them to the literature.
 */
import type { Json } from '../../base/json.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { explainCyclicOrder } from '../causal/explain.ts';
import { sharedFindingsOf } from '../causal/findings.ts';
import { KeyWrites } from '../causal/keyWrites.ts';
import { Explainer } from '../causal/explainer.ts';
import type { Budget, Checker } from '../checker.ts';
import { budgetUsedUp, checkReadsFrom } from '../conclude.ts';
import { storedData } from '../evidence.ts';
import { readsFromOf, type ReadsFrom } from '../readsFrom.ts';
import type { SessionViolation } from './violation.ts';
import { monotonicReads } from './monotonicReads.ts';
import { monotonicWrites } from './monotonicWrites.ts';
import { readYourWrites } from './readYourWrites.ts';
import { writesFollowReads } from './writesFollowReads.ts';
import type { Anomaly } from '../../contract/verdict.ts';

export interface SessionOptions {
  /** The initial value of every key. Defaults to null. */
  readonly initial?: Json;
}

const meanings = {
  'read-your-writes': 'a session sees its own writes',
  'monotonic-reads': 'a session never reads an older value of a key after a newer one',
  'monotonic-writes': 'every session sees each writer’s writes in the order they were made',
  'writes-follow-reads': 'a session that sees a write also sees what its writer had read before',
} as const;

export type SessionLevel = keyof typeof meanings;

/**
 * Creates the checker for a session guarantee. The result is `unknown` unless the history consists of register
 * accesses whose reads can be matched to writes.
 */
export function sessionGuarantee(
  level: SessionLevel,
  spec: SequentialSpec,
  options: SessionOptions = {},
): Checker {
  return {
    name: level,
    meaning: meanings[level],
    evidence: storedData,
    check: (history, budget) =>
      checkReadsFrom(
        readsFromOf(history, spec, options.initial),
        (readsFrom) => anomaliesOf(level, readsFrom, budget) ?? budgetUsedUp,
      ),
  };
}

function anomaliesOf(level: SessionLevel, readsFrom: ReadsFrom, budget: Budget): Anomaly[] | undefined {
  if (!budget.spend(readsFrom.length)) return undefined;
  switch (level) {
    case 'read-your-writes':
      return explain(level, readsFrom, readYourWrites(readsFrom));
    case 'monotonic-reads':
      return explain(level, readsFrom, monotonicReads(readsFrom));
    case 'monotonic-writes': {
      const violations = monotonicWrites(readsFrom, new KeyWrites(readsFrom), budget);
      return violations && explain(level, readsFrom, violations);
    }
    case 'writes-follow-reads': {
      const findings = sharedFindingsOf(readsFrom, budget);
      if (findings?.isCyclic)
        return explainCyclicOrder(findings).map((anomaly) => ({ ...anomaly, kind: level }));
      const violations = findings && writesFollowReads(findings, budget);
      return violations && explain(level, readsFrom, violations);
    }
  }
}

/** Describes each violation: the operations involved, and the write that the last read missed. */
function explain(
  level: SessionLevel,
  readsFrom: ReadsFrom,
  violations: readonly SessionViolation[],
): Anomaly[] {
  return violations.map(({ steps, missed }) => {
    const explainer = new Explainer(readsFrom);
    const read = steps.at(-1) ?? 0;
    const explanation = `${explainer.chain(steps)}, instead of ${explainer.value(missed)} or a later value`;
    return explainer.anomaly(level, explanation, read);
  });
}
