/**
 * Finds conflicts under causal consistency, where a transaction sees everything that precedes it through sessions and
 * reads. Vector clocks represent that set. With many sessions, they are computed in blocks to bound memory.
 * O(transactions · sessions).
 */
import type { Budget } from '../../checker.ts';
import type { Footprints } from '../search/footprints.ts';
import type { Conflicts } from './conflicts.ts';
import { noTransaction, type Sessions } from './sessions.ts';
import type { Sources } from './sources.ts';

/** 128 MB of clocks. */
const entriesMax = 32 * 1024 * 1024;
const widthMin = 16;

/**
 * `sequence` lists every transaction after those that it sees. Stops early at a contradiction, which decides the
 * check. Returns false if the budget runs out.
 */
export function causalConflicts(
  footprints: Footprints,
  sessions: Sessions,
  sources: Sources,
  sequence: Int32Array,
  conflicts: Conflicts,
  budget: Budget,
): boolean {
  const count = sessions.members.length;
  const width = Math.min(count, Math.max(widthMin, Math.floor(entriesMax / Math.max(1, footprints.count))));
  const clocks = new Int32Array(footprints.count * width);
  const walk = new SessionWalk(footprints, sessions, conflicts);
  for (let first = 0; first < count; first += width) {
    fillClocks(sources, sessions, sequence, clocks, first, width);
    for (let session = first; session < Math.min(count, first + width); session++) {
      if (!budget.spend(footprints.count)) return false;
      walk.compare(session, clocks, session - first, width);
      if (conflicts.contradiction >= 0) return true;
    }
  }
  return true;
}

/** Entry `txn · width + column` is the number of that session's transactions that `txn` sees, excluding itself. */
function fillClocks(
  { first: firstSource, from }: Sources,
  { session, place, before }: Sessions,
  sequence: Int32Array,
  clocks: Int32Array,
  first: number,
  width: number,
): void {
  clocks.fill(0);
  const join = (row: number, seen: number): void => {
    const other = seen * width;
    for (let column = 0; column < width; column++) {
      const entry = clocks[other + column] as number;
      if (entry > (clocks[row + column] as number)) clocks[row + column] = entry;
    }
    const column = (session[seen] as number) - first;
    const own = (place[seen] as number) + 1;
    if (column >= 0 && column < width && own > (clocks[row + column] as number)) clocks[row + column] = own;
  };
  for (const txn of sequence) {
    const row = txn * width;
    if (before[txn] !== noTransaction) join(row, before[txn] as number);
    for (let at = firstSource[txn] as number; at < (firstSource[txn + 1] as number); at++)
      join(row, from[at] as number);
  }
}

/** Scans a session's writes once per reading session. One pass suffices because the visible prefix only grows. */
class SessionWalk {
  private readonly footprints: Footprints;
  private readonly sessions: Sessions;
  private readonly conflicts: Conflicts;
  /** Per key: 1 + the last writer so far. */
  private readonly last: Int32Array;
  private readonly touched: number[] = [];

  constructor(footprints: Footprints, sessions: Sessions, conflicts: Conflicts) {
    this.footprints = footprints;
    this.sessions = sessions;
    this.conflicts = conflicts;
    this.last = new Int32Array(footprints.keyCount);
  }

  compare(writerSession: number, clocks: Int32Array, column: number, width: number): void {
    const { firstWrite, writeKey } = this.footprints;
    const writers = this.sessions.members[writerSession] ?? [];
    for (const readers of this.sessions.members) {
      let next = 0;
      for (const txn of readers) {
        const seen = clocks[txn * width + column] as number;
        for (; next < seen; next++) {
          const writer = writers[next] as number;
          for (
            let write = firstWrite[writer] as number;
            write < (firstWrite[writer + 1] as number);
            write++
          ) {
            const key = writeKey[write] as number;
            if (this.last[key] === 0) this.touched.push(key);
            this.last[key] = writer + 1;
          }
        }
        if (seen > 0) this.read(txn, clocks, column, width);
      }
      for (const key of this.touched) this.last[key] = 0;
      this.touched.length = 0;
    }
  }

  private read(txn: number, clocks: Int32Array, column: number, width: number): void {
    const { firstRead, readKey, readFrom } = this.footprints;
    for (let read = firstRead[txn] as number; read < (firstRead[txn + 1] as number); read++) {
      const key = readKey[read] as number;
      const other = (this.last[key] as number) - 1;
      if (other < 0) continue;
      const source = readFrom[read] as number;
      // A writer in the source's causal past is already ordered before it.
      const isOlder =
        source >= 0 && (this.sessions.place[other] as number) < (clocks[source * width + column] as number);
      if (!isOlder) this.conflicts.add(other, txn, read);
    }
  }
}
