/**
 * Watches for a compaction at one node of a program that never gives `logFrom`, so that each log seems to start at index 1.
 *
 * A follower's log may shrink because of a bug in how it handles a leader's entries. A leader handles none, so if it drops
 * committed entries and keeps the end of its log, it is taken to have made a snapshot. It was a bug after all if the commit
 * index later rises to the end of the log, since it would pass the end of a compacted one.
 */
import { firstLost, type Logged } from './facts.ts';
import type { Terms } from './terms.ts';

export class HiddenCompaction {
  isSeen = false;
  private highestCommitted = 0;
  /** The longest log that the node has shown in its current term as leader, since it last lost an entry. */
  private longest: Logged | undefined;

  /** Facts arrive in order of time. */
  add(fact: Logged): void {
    const { end, committed } = fact.log;
    if (committed > this.highestCommitted && committed === end) this.isSeen = false;
    this.highestCommitted = Math.max(this.highestCommitted, committed);
    if (fact.role === 'leader') this.addOfLeader(fact);
  }

  private addOfLeader(fact: Logged): void {
    const before = this.longest;
    if (before?.life !== fact.life || before.term !== fact.term) {
      this.longest = fact;
      return;
    }
    const lost = firstLost(before.log.terms, fact.log);
    if (lost !== undefined && lost <= fact.log.committed) this.isSeen ||= keepsEnd(before, fact);
    if (lost !== undefined || fact.log.terms.last >= before.log.terms.last) this.longest = fact;
  }
}

/** Whether the later log continues the earlier one, once some committed entries are put back before it. */
function keepsEnd({ log: { terms: had } }: Logged, { log: { terms, end, committed } }: Logged): boolean {
  const fewest = Math.max(1, had.last - end, committed - end);
  // A log that hides entries can make its commit index be read one too low (readings.ts).
  const most = committed + 1;
  for (let dropped = fewest; dropped <= most; dropped++) if (continues(had, dropped, terms)) return true;
  return false;
}

/** Whether `rest` can follow the first `dropped` entries of `had`. Terms never decrease, so the ends of each run decide. */
function continues(had: Terms, dropped: number, rest: Terms): boolean {
  return rest.runs.every(({ first, last, term }) => {
    if (dropped + first > had.last) return term >= had.at(had.last)!;
    return had.at(dropped + first) === term && had.at(Math.min(dropped + last, had.last)) === term;
  });
}
