/**
 * Watches for a compaction at one node of a program that never gives `logFrom`, so that each log seems to start at index 1.
 *
 * A follower's log may shrink because of a bug in how it handles a leader's entries. A leader handles none, so if it drops
 * committed entries and keeps the end of its log, it is taken to have made a snapshot.
 */
import { firstLost, type Logged } from './facts.ts';

export class HiddenCompaction {
  isSeen = false;
  /** The longest log that the node has shown in its current term as leader. */
  private longest: Logged | undefined;

  /** Facts arrive in order of time. */
  add(fact: Logged): void {
    if (this.isSeen || fact.role !== 'leader') return;
    const before = this.longest;
    if (before?.life !== fact.life || before.term !== fact.term) {
      this.longest = fact;
      return;
    }
    const lost = firstLost(before.log.terms, fact.log);
    if (lost !== undefined && lost <= fact.log.committed) this.isSeen = keepsEnd(before, fact);
    if (lost !== undefined || fact.log.terms.last >= before.log.terms.last) this.longest = fact;
  }
}

/** Whether the later log continues the earlier one, once some committed entries are put back before it. */
function keepsEnd({ log: { terms: had } }: Logged, { log: { terms, end, committed } }: Logged): boolean {
  const fewest = Math.max(1, had.last - end, committed - end);
  // A log that hides entries can make its commit index be read one too low (readings.ts).
  const most = committed + 1;
  for (let dropped = fewest; dropped <= most; dropped++) {
    const lastDropped = had.at(Math.min(dropped, had.last))!;
    const isAscending = (terms.at(1) ?? lastDropped) >= lastDropped;
    if (isAscending && terms.startingAt(dropped + 1).firstDifference(had) === undefined) return true;
  }
  return false;
}
