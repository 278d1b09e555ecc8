/**
 * Judges a unit's directed test by the promises of its statement, as well as by the expectations of its steps. It finds one of:
 *
 * - a step failed, and a broken promise on which the test relies explains that. So it is not the mistake that the test is about;
 * - a step failed for any other reason;
 * - no step failed, but some request broke a promise.
 */
import { fieldsOf } from '../../base/json.ts';
import { operationsOf, type Op } from '../../contract/event.ts';
import type { RuleName, Statement } from '../../contract/statement.ts';
import type { Checker } from '../checker.ts';
import { conclude } from '../conclude.ts';
import { expectations, expectedIn } from '../expectations.ts';
import type { Cluster } from './facts.ts';
import { anomalyOf, firstBroken, type BrokenPromise } from './index.ts';
import { requestsIn, searchEvents, type Request } from './record.ts';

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
      const causeAmong = (isJudged: (request: Request) => boolean): BrokenPromise | undefined => {
        const broken = firstBroken(ops, statement, cluster, isJudged);
        return broken !== undefined && test.reliesOn?.includes(broken.promise.rule) ? broken : undefined;
      };
      if (ofSteps.valid === true) {
        // A busy machine can break a promise.
        if (fieldsOf(start.value)['isVirtual'] !== true) return ofSteps;
        // A test with a level has its own checks of every value. They take a write that never arrived for one that was merged wrongly.
        const broken =
          test.level === 'none' ? firstBroken(ops, statement, cluster) : causeAmong(findsNothing);
        return broken === undefined ? ofSteps : conclude([anomalyOf(broken)], ofSteps.stats);
      }
      // A test with a level goes on after a failed step, so that one mistake does not hide the next.
      const failures =
        ofSteps.valid === false ? ofSteps.anomalies.map((each) => each.ops) : [unservedIn(ops)];
      const causes = failures.map((failure) => causeAmong(isAround(failure, ops)));
      if (causes[0] === undefined) return ofSteps;
      const unexplained = ofSteps.anomalies.filter((_, at) => causes[at] === undefined);
      return conclude([anomalyOf(causes[0]), ...unexplained], { ...ofSteps.stats, explained: 1 });
    },
  };
}

function findsNothing({ kind, isOk, value }: Request): boolean {
  return kind === 'read' && isOk && value === null;
}

/** The first step that was not served, although the test needed it. That is no anomaly by itself. */
function unservedIn(history: readonly Op[]): readonly number[] {
  const expected = expectedIn(history);
  return operationsOf(history)
    .filter(({ completion }) => completion?.type !== 'ok')
    .map(({ invocation }) => invocation.index)
    .filter((index) => expected.has(index) && expected.get(index)!.outcome !== 'refusal')
    .slice(0, 1);
}

/** The requests that may show why a step failed: from the last update that was acknowledged up to it, until the next step with an expectation. */
function isAround(ops: readonly number[], history: readonly Op[]): (request: Request) => boolean {
  const indexOf = ({ operation }: Request): number => operation.invocation.index;
  const steps = [...expectedIn(history).keys()];
  const failed = Math.max(...steps.filter((index) => ops.includes(index)));
  const acknowledged = requestsIn(history).filter(({ kind, isOk }) => kind === 'update' && isOk);
  const start = acknowledged.map(indexOf).findLast((index) => index <= failed) ?? 0;
  const end = Math.min(...steps.filter((index) => index > failed));
  return (request) => indexOf(request) >= start && indexOf(request) < end;
}
