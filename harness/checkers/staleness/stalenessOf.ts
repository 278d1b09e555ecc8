/** A numeric report on the staleness of a history's reads, for tables and plots. */
import { nsPerMs } from '../../contract/event.ts';
import type { Json } from '../../base/json.ts';
import type { History } from '../../history/columns/history.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { accessesOf, initialId } from '../accesses.ts';
import { unlimited } from '../budget.ts';
import type { Budget } from '../checker.ts';
import { scratchOf } from '../linearizable/fast/scratch.ts';
import { clockOf } from './clock.ts';
import { measureReads, unmatchedReads, type MeasuredRead } from './reads.ts';
import { SlackNeeded } from './slackNeeded.ts';
import { versionsByKey } from './versions.ts';
import { okType } from '../../history/columns/events.ts';
import { failOutcome } from '../../history/columns/operations.ts';

export interface StalenessOptions {
  /** The initial value of every key. */
  readonly initial?: Json;
  /** Limits the search for Δ and Γ, which are null if it runs out. */
  readonly budget?: Budget;
}

/** Summary statistics of a sample. All are 0 if the sample is empty. */
export interface Distribution {
  readonly median: number;
  readonly p99: number;
  readonly max: number;
}

/** The reads that started between `fromMs` and `toMs` after the most recent write acknowledgement. */
export interface Bucket {
  readonly fromMs: number;
  /** Infinity for the last bucket. */
  readonly toMs: number;
  readonly reads: number;
  readonly stale: number;
}

export interface StalenessReport {
  /** Completed reads whose version is known. */
  readonly reads: number;
  /** Reads of values that were written several times, never, or only later, and ignored reads of nil. */
  readonly unjudged: number;
  /** A lower bound on the reads that started after a newer version had been acknowledged. */
  readonly stale: number;
  /** For stale reads, the milliseconds since the first newer version was acknowledged. */
  readonly ageMs: Distribution;
  /** For stale reads, the number of newer versions that had been acknowledged. */
  readonly versions: Distribution;
  /** Reads that returned an older version than their session had already read. */
  readonly nonMonotonic: number;
  /** The frequency of stale reads by time since the most recent write (t-visibility in PBS). */
  readonly bySinceWrite: readonly Bucket[];
  /**
   * The smallest Δ, in milliseconds, for which the history is Δ-atomic: every read returns a value that was current
   * at some moment between Δ before its start and its completion. Null if no Δ is enough, or if it is unknown.
   */
  readonly deltaMs: number | null;
  /**
   * Γ in milliseconds: how far operations must be stretched at both ends to make the history linearizable. May be
   * null.
   */
  readonly gammaMs: number | null;
  /**
   * The versions that took effect, and how many of them conflict with another. Counts only keys that zones can
   * decide.
   */
  readonly writtenVersions: number;
  readonly conflictingVersions: number;
}

const bucketEdgesMs = [0, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, Infinity];
/**
 * Measures the staleness of reads. Returns undefined if any operation is not a register access. Precedence comes from
 * the event order, while durations come from timestamps and are only as accurate as their clock. O(n log n).
 */
export function stalenessOf(
  history: History,
  spec: SequentialSpec,
  options: StalenessOptions = {},
): StalenessReport | undefined {
  const accesses = accessesOf(history, spec);
  if (!accesses) return undefined;
  const initial = initialId(history, spec, options.initial);

  const clock = clockOf(history.events);
  const tally = new Tally();
  tally.unjudged = ignoredReads(history);
  const slack = new SlackNeeded(clock, scratchOf(history.events).atEvent, options.budget ?? unlimited);
  for (const [key, versions] of versionsByKey(accesses, initial)) {
    tally.unjudged += unmatchedReads(key, versions);
    measureReads(key, versions, clock, (_, read) => {
      tally.add(read);
    });
    slack.add(versions);
  }
  return { ...tally.report(), ...slack.report() };
}

/** The reads that succeeded, but count as failed because they returned nil (`Reading.nilRead`). */
function ignoredReads({ operations: { outcome, completion }, events: { type } }: History): number {
  return outcome.filter((each, row) => each === failOutcome && type[completion[row] ?? 0] === okType).length;
}

/** Accumulates read measurements. */
class Tally {
  unjudged = 0;
  private reads = 0;
  private nonMonotonic = 0;
  private readonly agesMs: number[] = [];
  private readonly lags: number[] = [];
  private readonly buckets = bucketEdgesMs.slice(1).map((toMs, at) => ({
    fromMs: bucketEdgesMs[at] ?? 0,
    toMs,
    reads: 0,
    stale: 0,
  }));

  add({ lag, ageNs, sinceWriteNs, isOlderThanSeen }: MeasuredRead): void {
    const sinceMs = sinceWriteNs / nsPerMs;
    const bucket = this.buckets.find(({ toMs }) => sinceMs < toMs);
    this.reads++;
    if (isOlderThanSeen) this.nonMonotonic++;
    if (bucket) bucket.reads++;
    if (lag === 0) return;
    if (bucket) bucket.stale++;
    this.lags.push(lag);
    this.agesMs.push(ageNs / nsPerMs);
  }

  report(): Omit<StalenessReport, keyof ReturnType<SlackNeeded['report']>> {
    return {
      reads: this.reads,
      unjudged: this.unjudged,
      stale: this.lags.length,
      ageMs: distributionOf(this.agesMs),
      versions: distributionOf(this.lags),
      nonMonotonic: this.nonMonotonic,
      bySinceWrite: this.buckets.filter(({ reads }) => reads > 0),
    };
  }
}

function distributionOf(numbers: readonly number[]): Distribution {
  const sorted = Float64Array.from(numbers).sort();
  const at = (share: number): number => sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? 0;
  return { median: at(0.5), p99: at(0.99), max: sorted.at(-1) ?? 0 };
}
