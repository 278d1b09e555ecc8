/** The timed part of most cases: one verdict. */
import type { Guarantee } from '../../../../nodes/kernel/model.ts';
import { deadlineBudget } from '../../../checkers/budget.ts';
import { judgeHistory } from '../../../verdict/judgeHistory.ts';
import { checkPlanOf } from '../../../verdict/checkPlan.ts';
import type { History } from '../../../history/columns/history.ts';
import { specNamed } from '../../../specs/index.ts';
import type { Work } from './benchCase.ts';
import type { Verdict } from '../../../contract/verdict.ts';

/** A checker that takes longer is given up, and answers `unknown`. */
const budgetMs = 120_000;

/** The verdict of a level over histories of a spec; pairing invocations with answers is part of it. */
export function judge(level: Guarantee, spec: string, history: History): Verdict {
  const found = specNamed(spec);
  if (!found) throw new RangeError(`there is no spec ${spec}`);
  const budget = deadlineBudget(() => performance.now(), budgetMs);
  const effort = { budget, strongest: 'never', measured: 'never', minimisedMax: 0 } as const;
  // The level alone: what is checked beside it would blur the figure.
  const question = { ...checkPlanOf({ spec: found }, [level]), always: [] };
  const verdict = judgeHistory(history, question, effort).checkers.get(level);
  if (!verdict) throw new RangeError(`${spec} histories were not checked for ${level}`);
  return verdict;
}

/** The work of judging one history. `expected` is `valid`, or `invalid` with the kind of the anomaly. */
export function judged(
  level: Guarantee,
  spec: string,
  history: History,
  expected: 'valid' | `invalid: ${string}`,
): Work {
  return {
    // Every operation of a generated history is answered.
    operations: history.length / 2,
    expected,
    run: () => describe(judge(level, spec, history)),
  };
}

function describe({ valid, anomalies, reason = '' }: Verdict): string {
  if (valid === 'unknown') return `unknown: ${reason}`;
  if (valid) return 'valid';
  return `invalid: ${[...new Set(anomalies.map(({ kind }) => kind))].join(', ')}`;
}
