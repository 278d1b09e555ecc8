/**
 * Finds, by binary search, the prefix of a history for which a check still holds. This is less informative than a
 * legal order with its states, but it works for every checker, including those that produce no order.
 */
import { History } from '../history/columns/history.ts';
import type { Budget, Checker } from '../checkers/checker.ts';
import type { Anomaly } from '../contract/verdict.ts';

/** Maximum total number of events in all the prefixes checked. */
const eventsCheckedMax = 2_000_000;
const strideGrowth = 4;

/**
 * The index of an event such that the history up to it passes the check, but fails once the next event is added.
 * Returns -1 if the first event already fails, and undefined if the search is inconclusive. Takes O(log events)
 * checks, or only two if the violation appears as soon as the last operation of the earliest anomaly completes.
 */
export function lastHeld(
  history: History,
  checker: Checker,
  anomalies: readonly Anomaly[],
  budget: Budget,
): number | undefined {
  let eventsLeft = eventsCheckedMax;
  const holds = (length: number): boolean | undefined => {
    eventsLeft -= length;
    if (eventsLeft < 0 || !budget.spend(length)) return undefined;
    try {
      const { valid } = checker.check(prefixOf(history, length), budget);
      // An unknown result counts as passing (there may be nothing to check yet), unless the budget ran out.
      return budget.spend(0) ? valid !== false : undefined;
    } catch {
      return undefined;
    }
  };
  /** The lengths of the longest prefix known to pass and the shortest known to fail. */
  let [held, failed] = [0, history.length];
  const first = firstProven(anomalies, history.length);
  // The answer is usually near the first anomaly, so the search moves away from it in growing strides, until it has
  // passed the answer.
  let [next, stride] = [first < failed ? first : failed - 1, 1];
  while (held + 1 < failed) {
    const guess = next > held && next < failed ? next : held + Math.floor((failed - held) / 2);
    const passes = holds(guess);
    if (passes === undefined) return undefined;
    if (passes) held = guess;
    else failed = guess;
    next = guess + (passes ? stride : -stride);
    stride *= strideGrowth;
  }
  return held - 1;
}

/** The length of the shortest prefix that contains all operations of some anomaly. */
function firstProven(anomalies: readonly Anomaly[], length: number): number {
  return anomalies.reduce((least, { ops }) => Math.min(least, (ops.at(-1) ?? length - 1) + 1), length);
}

/** The first `length` events of a history. Operations that complete later become open. */
function prefixOf({ events, reading }: History, length: number): History {
  const cut = <C extends Uint8Array | Int32Array | Float64Array>(column: C): C =>
    column.subarray(0, length) as C;
  const { type, process, f, key, value, node, timeNs } = events;
  const columns = {
    type: cut(type),
    process: cut(process),
    f: cut(f),
    key: cut(key),
    value: cut(value),
    node: cut(node),
    timeNs: cut(timeNs),
  };
  return new History({ ...events, ...columns, length }, reading);
}
