/**
 * Samples operations for the static plot, which holds about 2,000 marks. In order of priority, it keeps the
 * operations involved in violations, the slowest in each interval, rare outcomes, and an even spread of the rest.
 */
import type { OperationEnding } from './describe.ts';
import type { TimedOperation } from './view.ts';

export const marksMax = 2000;
const intervals = 300;

export function sampled(
  operations: readonly TimedOperation[],
  endNs: number,
  kept: ReadonlySet<TimedOperation>,
): readonly TimedOperation[] {
  if (operations.length <= marksMax) return operations;
  const chosen = new Set(kept);
  for (const operation of slowestPerInterval(operations, endNs)) chosen.add(operation);
  const outcomes: readonly OperationEnding[] = ['info', 'fail', 'open', 'ok'];
  for (const [at, outcome] of outcomes.entries()) {
    const remaining = Math.max(0, marksMax - chosen.size);
    const quota = outcome === 'ok' ? remaining : Math.floor(remaining / (outcomes.length - at));
    const candidates = operations.filter(
      (operation) => operation.outcome === outcome && !chosen.has(operation),
    );
    for (const operation of sampleEvenly(candidates, quota)) chosen.add(operation);
  }
  return operations.filter((operation) => chosen.has(operation));
}

function slowestPerInterval(operations: readonly TimedOperation[], endNs: number): Iterable<TimedOperation> {
  const slowest = new Map<number, TimedOperation>();
  for (const operation of operations) {
    const interval = Math.floor((operation.startNs / Math.max(1, endNs)) * intervals);
    const known = slowest.get(interval);
    if (!known || operation.endNs - operation.startNs > known.endNs - known.startNs)
      slowest.set(interval, operation);
  }
  return slowest.values();
}

function sampleEvenly<T>(items: readonly T[], count: number): readonly T[] {
  if (items.length <= count) return items;
  const chosen: T[] = [];
  for (let at = 0; at < count; at++) {
    const item = items[Math.floor((at * items.length) / count)];
    if (item !== undefined) chosen.push(item);
  }
  return chosen;
}
