/**
 * A `final` that is a function: it chooses each final operation on a key from the results so far, until it returns
 * null. What was not drained would look lost, so the history is judged only if every key got that far.
 */
import { isDeepStrictEqual } from 'node:util';
import { finalAttempts, finalRetryMs } from '../../../workloads/singleKey.ts';
import { listed } from '../../checkers/describe.ts';
import { nsPerMs, type Op, type Operation } from '../../contract/event.ts';
import { faultEventsIn } from '../../contract/faultEvent.ts';
import { pending } from '../../generator/generator.ts';
import { perKeyGroups, type Generator, type Invocation } from '../../generator/index.ts';
import type { UsedKey } from '../../generator/workload.ts';
import { healOf } from '../../results/evidence/nemesisEvents.ts';
import type { TimedOperation } from './defineTest.ts';
import { copiedRecordOf, recordOf } from './records.ts';

/** The next final operation after these successful ones, or null. */
export type NextFinal = (done: readonly TimedOperation[]) => Invocation | null;

/** An operation that keeps returning the same result is waiting for something, so each repeat pauses this much longer. */
const backOffMs = 10;

export function drains(keys: readonly UsedKey[], concurrency: number, nextFinal: NextFinal): Generator {
  // With a group for each thread, a key has one operation in flight.
  return perKeyGroups({
    groups: concurrency,
    key: (index) => keys[index]?.key ?? null,
    generator: () => drain(nextFinal),
  });
}

/** Mutable, because copying the results at every step would make a long drain quadratic. */
function drain(nextFinal: NextFinal): Generator {
  const done: TimedOperation[] = [];
  let [failures, repeats, dueNs] = [0, 0, 0];
  let invocation: Op | undefined;
  const generator: Generator = {
    next({ timeNs }) {
      const op = failures < finalAttempts ? nextFinal(done) : null;
      if (op === null) return { kind: 'exhausted' };
      return timeNs < dueNs ? pending(generator, dueNs) : { kind: 'op', op, rest: generator };
    },
    update(_, event) {
      if (event.type === 'invoke') invocation = event;
      if (event.type === 'invoke' || invocation === undefined) return generator;
      failures = event.type === 'ok' ? 0 : failures + 1;
      if (event.type === 'ok') {
        repeats = isDeepStrictEqual(done.at(-1)?.result, event.value) ? repeats + 1 : 0;
        done.push(copiedRecordOf({ invocation, completion: event }));
      }
      const pauseMs = failures > 0 ? finalRetryMs : Math.min(finalRetryMs, repeats * backOffMs);
      dueNs = event.timeNs + pauseMs * nsPerMs;
      return generator;
    },
  };
  return generator;
}

const keysNamedMax = 3;

/** Why the history cannot be judged, or null. One without a `heal` event was not recorded by a run, and is taken as it is. */
export function whyUndrained(
  operations: Iterable<Operation>,
  nemesisEvents: readonly Op[],
  nextFinal: NextFinal,
): string | null {
  const heal = healOf(faultEventsIn(nemesisEvents));
  if (heal === undefined) return null;
  const doneByKey = new Map<string | undefined, TimedOperation[]>();
  for (const operation of operations) {
    const { key, index } = operation.invocation;
    const done = doneByKey.get(key) ?? [];
    doneByKey.set(key, done);
    if (index > heal.index && operation.completion?.type === 'ok') done.push(recordOf(operation));
  }
  const open = [...doneByKey].flatMap(([key = '', done]) => (nextFinal(done) === null ? [] : [key]));
  if (open.length === 0) return null;
  const keys = open.length > keysNamedMax ? `${open.length} keys` : listed(open, 'and');
  return `final did not finish on ${keys}. If it only needs more time, raise finalSeconds`;
}
