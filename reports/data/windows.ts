/** Splits a run into equal time windows, each with its counts by outcome and the latencies of successful operations. */
import { shownOutcomeOf } from './outcomes.ts';
import type { TimedOperation } from './view.ts';

export interface Window {
  readonly fromNs: number;
  readonly toNs: number;
  /** The nominal length, even if the last window is cut short: a rate over a sliver of time would be meaningless. */
  readonly lengthNs: number;
  readonly ok: number;
  readonly mismatch: number;
  readonly fail: number;
  readonly info: number;
  /** Latencies of the `ok` operations, ascending. */
  readonly latenciesNs: Float64Array;
}

const windowsMax = 80;
const windowShortestNs = 100e6;
const niceSteps = [1, 2, 2.5, 5, 10];

/** At most 80 windows, of a round length. Open operations never completed, so they are not counted. */
export function windowsOf(operations: readonly TimedOperation[], endNs: number): Window[] {
  const lengthNs = roundLengthNs(endNs);
  const number = Math.max(1, Math.ceil(endNs / lengthNs));
  const tallies = Array.from({ length: number }, () => ({
    ok: [] as number[],
    mismatch: 0,
    fail: 0,
    info: 0,
  }));
  for (const timed of operations) {
    const { startNs, endNs: operationEndNs } = timed;
    const outcome = shownOutcomeOf(timed);
    const tally = tallies[Math.min(number - 1, Math.floor(operationEndNs / lengthNs))];
    if (!tally || outcome === 'open') continue;
    if (outcome === 'ok') tally.ok.push(operationEndNs - startNs);
    else tally[outcome] += 1;
  }
  return tallies.map(({ ok, ...others }, at) => ({
    fromNs: at * lengthNs,
    toNs: Math.min(endNs, (at + 1) * lengthNs),
    lengthNs,
    ok: ok.length,
    ...others,
    latenciesNs: Float64Array.from(ok).sort(),
  }));
}

/** The nearest-rank quantile of sorted values; null if there are none. */
export function quantile(ascending: Float64Array, share: number): number | null {
  const rank = Math.max(0, Math.ceil(share * ascending.length) - 1);
  return ascending[rank] ?? null;
}

function roundLengthNs(endNs: number): number {
  const lengthMinNs = Math.max(windowShortestNs, endNs / windowsMax);
  const magnitude = 10 ** Math.floor(Math.log10(lengthMinNs));
  const step = niceSteps.find((candidate) => candidate * magnitude >= lengthMinNs * (1 - 1e-9)) ?? 10;
  return step * magnitude;
}
