/**
 * Judges a unit's directed test by the promises of its statement, as well as by the expectations of its steps. It finds one of:
 *
 * - a step failed, and a broken promise on which the test relies explains that. So it is not the mistake that the test is about;
 * - a step failed for any other reason;
 * - no step failed, but some request broke a promise.
 */
import { fieldsOf } from '../../base/json.ts';
import type { Op } from '../../contract/event.ts';
import type { RuleName, Statement } from '../../contract/statement.ts';
import type { Verdict } from '../../contract/verdict.ts';
import type { Checker } from '../checker.ts';
import { conclude } from '../conclude.ts';
import { expectations, expectedIn } from '../expectations.ts';
import type { Cluster } from './facts.ts';
import { anomalyOf, firstBroken } from './index.ts';
import { requestsIn, searchEvents } from './record.ts';

export interface JudgedTest {
  readonly level?: string;
  readonly reliesOn?: readonly RuleName[];
}

/** It takes the place of `expectations`. Its statistic `explained` is 1 if a promise stands for a failed step. */
export function testJudge(test: JudgedTest, statement: Statement, cluster: Cluster): Checker {
  return {
    ...expectations,
    check: (history, budget) => {
      const ofSteps = expectations.check(history, budget);
      const ops = [...history.ops()];
      const start = ops.find(({ f }) => f === searchEvents.judged);
      if (start === undefined) return ofSteps;
      if (ofSteps.valid === true) {
        // A busy machine can break a promise, and a test with a level has its own checks of every request.
        const isJudged = fieldsOf(start.value)['isVirtual'] === true && test.level === 'none';
        const broken = isJudged ? firstBroken(ops, statement, cluster) : undefined;
        return broken === undefined ? ofSteps : conclude([anomalyOf(broken)], ofSteps.stats);
      }
      const fromIndex = startOfFailure(ofSteps, ops);
      const cause = fromIndex === undefined ? undefined : firstBroken(ops, statement, cluster, fromIndex);
      if (cause === undefined || test.reliesOn?.includes(cause.promise.rule) !== true) return ofSteps;
      return conclude([anomalyOf(cause)], { ...ofSteps.stats, explained: 1 });
    },
  };
}

/**
 * The index of the last update that was acknowledged up to the step that ended the test. What broke before it cannot be the cause.
 * Undefined if another step has failed too.
 */
function startOfFailure({ anomalies }: Verdict, history: readonly Op[]): number | undefined {
  const failed = Math.max(...expectedIn(history).keys());
  if (anomalies.some(({ ops }) => !ops.includes(failed))) return undefined;
  const acknowledged = requestsIn(history)
    .filter(({ kind, isOk }) => kind === 'update' && isOk)
    .map(({ operation }) => operation.invocation.index);
  return acknowledged.findLast((index) => index <= failed) ?? 0;
}
