/**
 * Measures the staleness of individual reads (after Bailis et al., "Probabilistically Bounded Staleness", VLDB 2012).
 * A read is stale if a newer version was acknowledged before it started. A version is known to be newer only if its
 * write started after the older version was acknowledged or read, so all results are lower bounds.
 */
import { firstNotBelow } from '../../history/columns/sorted.ts';
import { never } from '../../history/columns/operations.ts';
import { noValue, readAccess } from '../accesses.ts';
import { Fenwick } from './fenwick.ts';
import { initialVersion, noVersion, type KeyAccesses, type Versions } from './versions.ts';

/** The measurements of one read. */
export interface MeasuredRead {
  /** Number of newer versions acknowledged before the read started. The read is stale if this is positive. */
  readonly lag: number;
  /** Nanoseconds since the first newer version was acknowledged, or 0 if there was none. */
  readonly ageNs: number;
  /** Nanoseconds since the most recent write acknowledgement, or Infinity if there was none. */
  readonly sinceWriteNs: number;
  /** Whether the session had already read a newer version. */
  readonly isOlderThanSeen: boolean;
}

/** Measures every read of a key whose version is known. O(n log n). */
export function measureReads(
  { accesses, at }: KeyAccesses,
  versions: Versions,
  clock: Float64Array,
  onRead: (access: number, read: MeasuredRead) => void,
): void {
  const writes = new AcknowledgedWrites(versions);
  const newestSeen = new Map<number, number>();
  for (let position = 0; position < at.length; position++) {
    const version = versions.readOf[position] ?? noVersion;
    if (version === noVersion) continue;
    const access = at[position] ?? 0;
    const startedAt = accesses.start[access] ?? 0;
    const session = accesses.session[access] ?? 0;
    const present = versions.firstEnd[version] ?? never;
    writes.advanceTo(startedAt);
    const newer = writes.firstStartedAfter(present);
    const lag = writes.countFrom(newer);
    const seen = newestSeen.get(session) ?? initialVersion;
    onRead(access, {
      lag,
      ageNs: lag === 0 ? 0 : elapsedNs(clock, writes.soonestEndFrom(newer), startedAt),
      sinceWriteNs: writes.lastEnd < 0 ? Infinity : elapsedNs(clock, writes.lastEnd, startedAt),
      isOlderThanSeen: (versions.writeStart[seen] ?? 0) > present,
    });
    if (version > seen) newestSeen.set(session, version);
  }
}

/** The number of reads of a key whose version cannot be determined. */
export function unmatchedReads({ accesses, at }: KeyAccesses, { readOf }: Versions): number {
  let count = 0;
  for (let position = 0; position < at.length; position++) {
    const access = at[position] ?? 0;
    const isRead = accesses.kind[access] === readAccess && accesses.seen[access] !== noValue;
    if (isRead && readOf[position] === noVersion) count++;
  }
  return count;
}

const elapsedNs = (clock: Float64Array, from: number, to: number): number =>
  (clock[to] ?? 0) - (clock[from] ?? 0);

/** The writes of a key that were acknowledged up to some event. Versions are numbered in order of write start. */
class AcknowledgedWrites {
  /** The index of the latest acknowledgement, or -1. */
  lastEnd = -1;
  private readonly versions: Versions;
  private readonly acknowledged: Fenwick;
  /** Versions, sorted by write completion. */
  private readonly byEnd: Int32Array;
  private next = 0;
  /** Per version, the earliest completion among its write and all writes that started later. */
  private readonly soonestEnd: Int32Array;

  constructor(versions: Versions) {
    const { count, writeEnd } = versions;
    this.versions = versions;
    this.acknowledged = new Fenwick(count);
    const acknowledged = Int32Array.from({ length: count }, (_, version) => version).filter(
      (version) => version !== initialVersion && writeEnd[version] !== never,
    );
    this.byEnd = acknowledged.sort((a, b) => (writeEnd[a] ?? 0) - (writeEnd[b] ?? 0));
    this.soonestEnd = writeEnd.slice(0, count + 1);
    this.soonestEnd[count] = never;
    for (let version = count - 1; version > 0; version--)
      this.soonestEnd[version] = Math.min(writeEnd[version] ?? 0, this.soonestEnd[version + 1] ?? never);
  }

  advanceTo(index: number): void {
    const { writeEnd } = this.versions;
    for (; this.next < this.byEnd.length; this.next++) {
      const version = this.byEnd[this.next] ?? 0;
      const end = writeEnd[version] ?? never;
      if (end > index) return;
      this.acknowledged.add(version);
      this.lastEnd = end;
    }
  }

  /** The first version whose write started after event `index`, or the version count if there is none. */
  firstStartedAfter(index: number): number {
    const { count, writeStart } = this.versions;
    return firstNotBelow(writeStart, index + 1, 1, count);
  }

  /** The number of acknowledged versions from `version` on. */
  countFrom(version: number): number {
    return this.acknowledged.countFrom(version);
  }

  soonestEndFrom(version: number): number {
    return this.soonestEnd[version] ?? never;
  }
}
