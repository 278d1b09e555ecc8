/**
 * The failures that one worker has run twice, with the same result. A shallow bug fails most seeds, and repeating them all would
 * halve the search. So only those are repeated that a summary may show with their command.
 *
 * A worker gets its seeds in order. It has seen no more kinds than the campaign will, and no more seeds of each.
 */
import { kindNamesOf, shownOfEachKind } from './kinds.ts';
import type { Trial } from './trials/trial.ts';

export class RepeatedFailures {
  /** For each kind that has repeated: in how many seeds it was the main one. */
  private readonly counts = new Map<string, number>();

  /** Whether enough seeds like this failing one have repeated. */
  covers(trial: Trial): boolean {
    const { counts } = this;
    const kinds = kindNamesOf(trial);
    return kinds.every((kind) => counts.has(kind)) && counts.get(kinds[0]!)! >= shownOfEachKind(counts.size);
  }

  add(trial: Trial): void {
    for (const [at, kind] of kindNamesOf(trial).entries())
      this.counts.set(kind, (this.counts.get(kind) ?? 0) + (at === 0 ? 1 : 0));
  }
}
