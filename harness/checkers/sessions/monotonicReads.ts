/**
 * Monotonic reads: a session's reads of a key never go back in time. A read goes back if it returns the initial value
 * after a written one, a value that the session has seen overwritten, or a write that precedes, in the writer's
 * session, a write that the session has already read. O(operations).
 */
import { fromInitial, none, readsNothing, type ReadsFrom } from '../readsFrom.ts';
import { violationsMax, type SessionViolation } from './violation.ts';

export function monotonicReads(readsFrom: ReadsFrom): SessionViolation[] {
  const { sessionCount, sessionStart } = readsFrom;
  const violations: SessionViolation[] = [];
  const scanner = new ReadScanner(readsFrom);
  for (let session = 0; session < sessionCount; session++) {
    scanner.start();
    const end = sessionStart[session + 1] ?? 0;
    for (let id = sessionStart[session] ?? 0; id < end && violations.length < violationsMax; id++) {
      const violation = scanner.next(id);
      if (violation) violations.push(violation);
    }
  }
  return violations;
}

/** Scans the reads of one session at a time. */
class ReadScanner {
  private readonly readsFrom: ReadsFrom;
  /** Per key, the last read of a written value. Valid only if that read belongs to the current session. */
  private readonly lastRead: Int32Array;
  /** Per write, the read that saw it overwritten. Valid only if that read belongs to the current session. */
  private readonly replacedAt: Int32Array;
  /** Per key and writing session, the read that returned that session's latest write. */
  private readonly latestOf = new Map<number, number>();

  constructor(readsFrom: ReadsFrom) {
    this.readsFrom = readsFrom;
    this.lastRead = new Int32Array(readsFrom.keyCount).fill(none);
    this.replacedAt = new Int32Array(readsFrom.length).fill(none);
  }

  start(): void {
    this.latestOf.clear();
  }

  next(id: number): SessionViolation | undefined {
    const { from, key, session, sessionCount } = this.readsFrom;
    const source = from[id] ?? readsNothing;
    if (source === readsNothing) return undefined;
    const ofKey = key[id] ?? 0;
    const last = this.inSameSession(this.lastRead[ofKey] ?? none, id);
    if (source === fromInitial)
      return last === none ? undefined : { steps: [last, id], missed: from[last] ?? none };
    const writer = ofKey * sessionCount + (session[source] ?? 0);
    const violation = this.violationOf(id, source, writer);
    const lastSource = last === none ? none : (from[last] ?? none);
    if (lastSource !== none && lastSource !== source) this.replacedAt[lastSource] = id;
    const latest = this.latestOf.get(writer);
    if (latest === undefined || (from[latest] ?? 0) < source) this.latestOf.set(writer, id);
    this.lastRead[ofKey] = id;
    return violation;
  }

  private violationOf(id: number, source: number, writer: number): SessionViolation | undefined {
    const { from } = this.readsFrom;
    const replaced = this.inSameSession(this.replacedAt[source] ?? none, id);
    if (replaced !== none) return { steps: [replaced, id], missed: from[replaced] ?? none };
    const latest = this.latestOf.get(writer);
    const latestSource = latest === undefined ? none : (from[latest] ?? none);
    if (latest === undefined || latestSource <= source) return undefined;
    return { steps: [source, latestSource, latest, id], missed: latestSource };
  }

  private inSameSession(read: number, id: number): number {
    const { session } = this.readsFrom;
    return read !== none && session[read] === session[id] ? read : none;
  }
}
