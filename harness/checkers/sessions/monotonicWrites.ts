/**
 * Monotonic writes: every session sees each session's writes in order. A session that reads a write has also seen all
 * earlier writes by the same writer. If those include a write of x, a later read of x must return neither the initial
 * value nor an older write of x by that writer.
 *
 * The cost is O(operations), plus, for each pair of reading and writing sessions, the writes up to the last one read.
 */
import type { Budget } from '../checker.ts';
import type { KeyWrites } from '../causal/keyWrites.ts';
import { fromInitial, none, readsNothing, type ReadsFrom } from '../readsFrom.ts';
import { violationsMax, type SessionViolation } from './violation.ts';

/** Returns the violations, or undefined if the budget runs out. */
export function monotonicWrites(
  readsFrom: ReadsFrom,
  keyWrites: KeyWrites,
  budget: Budget,
): SessionViolation[] | undefined {
  const { length, from, session, key } = readsFrom;
  const violations: SessionViolation[] = [];
  const seen = new WritesSeen(readsFrom);
  for (let id = 0; id < length && violations.length < violationsMax; id++) {
    const source = from[id] ?? readsNothing;
    if (source === readsNothing) continue;
    const own = session[id] ?? 0;
    if (source === fromInitial) {
      const write = seen.firstOf(key[id] ?? 0, own);
      if (write !== none)
        violations.push(violationOf(readsFrom, seen.latestReadOf(session[write] ?? 0, own), write, id));
      continue;
    }
    const latest = seen.latestReadOf(session[source] ?? 0, own);
    const until = latest === none ? none : (from[latest] ?? none);
    const newer = keyWrites.lastWithin(key[id] ?? 0, source + 1, until + 1);
    if (newer !== none) violations.push(violationOf(readsFrom, latest, newer, id, source));
    if (!budget.spend(1 + seen.add(id, source))) return undefined;
  }
  return violations;
}

function violationOf(
  { from }: ReadsFrom,
  latest: number,
  missed: number,
  read: number,
  returned: number = none,
): SessionViolation {
  const source = from[latest] ?? none;
  const writes = returned === none ? [missed] : [returned, missed];
  return { steps: [...writes, ...(source === missed ? [] : [source]), latest, read], missed };
}

/** Tracks which writes of each session the current reader has seen. */
class WritesSeen {
  private readonly readsFrom: ReadsFrom;
  /** Per writing session, the current reader's read of its latest write. */
  private readonly latestRead: Int32Array;
  /** Per key, the reading session, and the first write of the key that it has seen. */
  private readonly seenBy: Int32Array;
  private readonly first: Int32Array;

  constructor(readsFrom: ReadsFrom) {
    this.readsFrom = readsFrom;
    this.latestRead = new Int32Array(readsFrom.sessionCount).fill(none);
    this.seenBy = new Int32Array(readsFrom.keyCount).fill(none);
    this.first = new Int32Array(readsFrom.keyCount);
  }

  firstOf(key: number, reader: number): number {
    return this.seenBy[key] === reader ? (this.first[key] ?? none) : none;
  }

  /** The read in which `reader` saw the latest write of `session` so far, or `none`. */
  latestReadOf(session: number, reader: number): number {
    const read = this.latestRead[session] ?? none;
    return read !== none && this.readsFrom.session[read] === reader ? read : none;
  }

  /** Marks `source` and the earlier writes of its session as seen. Returns the number of operations scanned. */
  add(read: number, source: number): number {
    const { from, session, sessionStart, key, writes } = this.readsFrom;
    const reader = session[read] ?? 0;
    const writer = session[source] ?? 0;
    const latest = this.latestReadOf(writer, reader);
    const start = latest === none ? (sessionStart[writer] ?? 0) : (from[latest] ?? 0) + 1;
    for (let id = start; id <= source; id++) {
      const ofKey = key[id] ?? 0;
      if (writes[id] === 0 || this.seenBy[ofKey] === reader) continue;
      this.seenBy[ofKey] = reader;
      this.first[ofKey] = id;
    }
    if (source >= start) this.latestRead[writer] = read;
    return Math.max(0, source + 1 - start);
  }
}
