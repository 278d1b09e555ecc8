/** The timed part of most cases: checking one history. */
import type { Guarantee } from '../../contract/guarantee.ts';
import { deadlineBudget } from '../../checkers/budget.ts';
import { runChecks } from '../../verdict/runChecks.ts';
import { checkPlanOf } from '../../verdict/checkPlan.ts';
import type { History } from '../../history/columns/history.ts';
import { specNamed } from '../../specs/index.ts';
import type { Work } from './benchCase.ts';
import type { Verdict } from '../../contract/verdict.ts';

/** After this time a checker gives up and returns `unknown`. */
const budgetMs = 120_000;

/** Checks a history against one level. Includes pairing invocations with completions. */
export function checkLevel(level: Guarantee, spec: string, history: History): Verdict {
  const found = specNamed(spec);
  if (!found) throw new RangeError(`there is no spec ${spec}`);
  const budget = deadlineBudget(() => performance.now(), budgetMs);
  const effort = { budget, strongest: 'never', measured: 'never', minimisedMax: 0 } as const;
  // Only this level: the additional checks would distort the measurement.
  const plan = { ...checkPlanOf({ spec: found }, [level]), always: [] };
  const verdict = runChecks(history, plan, effort).checkers.get(level);
  if (!verdict) throw new RangeError(`${spec} histories were not checked for ${level}`);
  return verdict;
}

/** The work of checking one history. `expected` is `valid`, or `invalid` with the kind of anomaly. */
export function checkWork(
  level: Guarantee,
  spec: string,
  history: History,
  expected: 'valid' | `invalid: ${string}`,
): Work {
  return {
    // Every operation in a generated history has two events.
    operations: history.length / 2,
    expected,
    run: () => describe(checkLevel(level, spec, history)),
  };
}

function describe({ valid, anomalies, reason = '' }: Verdict): string {
  if (valid === 'unknown') return `unknown: ${reason}`;
  if (valid) return 'valid';
  return `invalid: ${[...new Set(anomalies.map(({ kind }) => kind))].join(', ')}`;
}
