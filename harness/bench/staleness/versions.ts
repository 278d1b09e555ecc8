/**
 * Passive measurement of staleness: for each read of a load, the number of newer versions that had been acknowledged
 * when it started. Written values must be unique, as they are in a load. Two writes can be ordered only if one
 * started after the other had taken effect, so the result is a lower bound. A write with an unknown outcome may take
 * effect at any time: it never counts as missed, and reads of its value are excluded and counted separately.
 */
import type { Staleness } from '../../contract/bench.ts';
import { accessesOf, initialId, noValue } from '../../checkers/accesses.ts';
import { clockOf } from '../../checkers/staleness/clock.ts';
import { measureReads, unmatchedReads } from '../../checkers/staleness/reads.ts';
import { versionsByKey } from '../../checkers/staleness/versions.ts';
import { noWriter, Writers } from '../../checkers/writers.ts';
import type { History } from '../../history/columns/history.ts';
import { never } from '../../history/columns/operations.ts';
import { register } from '../../specs/register.ts';

export class VersionsBehind {
  /**
   * Reads that are not measured: their value was never written, or its write is indeterminate and may have taken
   * effect at any time.
   */
  excluded = 0;
  private readonly readsByLag = new Map<number, number>();

  /** Adds the reads of a run. O(n log n). */
  add(history: History): void {
    const accesses = accessesOf(history, register);
    if (accesses === undefined) throw new RangeError('staleness can only be measured for reads and writes');
    const { seen, end } = accesses;
    const writers = new Writers(accesses);
    const initial = initialId(history, register, undefined);
    const clock = clockOf(history.events);
    for (const [key, versions] of versionsByKey(accesses, initial)) {
      this.excluded += unmatchedReads(key, versions);
      measureReads(key, versions, clock, (read, { lag }) => {
        const writer = writers.firstOf(key.key, seen[read] ?? noValue);
        if (writer !== noWriter && end[writer] === never) this.excluded++;
        else this.readsByLag.set(lag, (this.readsByLag.get(lag) ?? 0) + 1);
      });
    }
  }

  /** Cumulative, by ascending lag; the last share is 1. */
  get shares(): Staleness['versions'] {
    const lags = [...this.readsByLag].sort(([a], [b]) => a - b);
    const total = lags.reduce((sum, [, reads]) => sum + reads, 0);
    let atMost = 0;
    return lags.map(([behind, reads]) => {
      atMost += reads;
      return { behind, share: atMost / total, reads: atMost };
    });
  }
}
