/** The checkers of a user's test. */
import type { Checker, UserChecker } from '../../checkers/checker.ts';
import { withDefaultEvidence } from '../../checkers/evidence.ts';
import { UsageError } from '../../contract/exit.ts';
import { guarantees } from '../../contract/guarantee.ts';
import { unknownVerdict, type Anomaly } from '../../contract/verdict.ts';
import type { Workload } from '../../generator/workload.ts';
import { nemesisEventsOf } from '../../results/evidence/nemesisEvents.ts';
import type { RunCheck, TestDefinition, Violation } from './defineTest.ts';
import { whyUndrained, type NextFinal } from './drain.ts';
import { faultRecords, recordOf } from './records.ts';
import { nextFinalOf } from './workload.ts';

/** Throws UsageError. */
export function checkersOf(test: TestDefinition): readonly Checker[] {
  const { checkers = [] } = test;
  const nextFinal = test.workload === undefined ? nextFinalOf(test) : undefined;
  const own = Array.isArray(checkers)
    ? (checkers as readonly UserChecker[])
    : Object.entries(checkers).map(([name, check]) => asChecker(name, check as RunCheck));
  const all = nextFinal ? [...own, finishes].map((checker) => onceDrained(checker, nextFinal)) : own;
  // Verdicts are stored by name, so a second checker of the same name would never run.
  const names: readonly string[] = [...guarantees, 'stats', 'staleness', ...all.map(({ name }) => name)];
  const duplicate = names.find((name, at) => names.indexOf(name) !== at);
  if (duplicate !== undefined) throw new UsageError(`the checker name '${duplicate}' is already in use`);
  return all.map(withDefaultEvidence);
}

/** Verdicts are stored by name, so a checker that shares a name with a workload checker would never run. */
export function withCheckers(workload: Workload, checkers: readonly Checker[]): Workload {
  const builtIn = [...workload.always, ...Object.values(workload.entails ?? {}).flat()];
  const duplicate = checkers.find(({ name }) => builtIn.some((other) => other.name === name));
  if (duplicate !== undefined) throw new UsageError(`the checker name '${duplicate.name}' is already in use`);
  if (checkers.length === 0) return workload;
  return { ...workload, always: [...workload.always, ...checkers], hasUserCheckers: true };
}

/** A test that has only a spec needs a checker to report an unfinished drain. */
const finishes: UserChecker = {
  name: 'final',
  meaning: 'the final operations finished on every key',
  check: () => ({ valid: true, anomalies: [], stats: {} }),
};

function onceDrained(checker: UserChecker, nextFinal: NextFinal): UserChecker {
  return {
    name: checker.name,
    meaning: checker.meaning,
    check(history, budget) {
      const why = whyUndrained(history.pairs(), nemesisEventsOf(history), nextFinal);
      return why === null ? checker.check(history, budget) : unknownVerdict(why);
    },
  };
}

function asChecker(name: string, check: RunCheck): UserChecker {
  return {
    name,
    meaning: 'defined by the test',
    check(history) {
      const pairs = new Map([...history.pairs()].map((pair) => [pair.invocation.index, pair]));
      const faults = faultRecords(nemesisEventsOf(history));
      const violations: unknown = check([...pairs.values()].map(recordOf), { faults });
      if (!Array.isArray(violations)) throw new TypeError('a checker must return an array of violations');
      const anomalies = (violations as readonly Partial<Violation>[]).map((violation): Anomaly => {
        const { message = JSON.stringify(violation), operations = [] } = violation;
        const witnesses = operations.flatMap(({ start }) => pairs.get(start) ?? []);
        const ops = witnesses
          .flatMap(({ invocation, completion }) => [
            invocation.index,
            ...(completion ? [completion.index] : []),
          ])
          .sort((a, b) => a - b);
        const [key, other] = new Set(witnesses.map(({ invocation }) => invocation.key));
        // Shrinking could remove the very write that a user's checker looks for, so the witness is not minimized.
        return { kind: name, explanation: message, ops, minimal: ops, ...(key && !other && { key }) };
      });
      return { valid: anomalies.length === 0, anomalies, stats: {} };
    },
  };
}
