/** The terms of a stretch of a Raft log, as runs of equal terms, so that comparing two long logs is cheap. */

export interface TermRun {
  readonly first: number;
  readonly last: number;
  readonly term: number;
}

export class Terms {
  /** The stretch is empty if `last < first`. */
  readonly first: number;
  readonly last: number;
  readonly runs: readonly TermRun[];

  private constructor(first: number, last: number, runs: readonly TermRun[]) {
    this.first = first;
    this.last = last;
    this.runs = runs;
  }

  static of(terms: readonly number[], first: number): Terms {
    const runs: { first: number; last: number; term: number }[] = [];
    for (const [at, term] of terms.entries()) {
      const run = runs.at(-1);
      if (run?.term === term) run.last++;
      else runs.push({ first: first + at, last: first + at, term });
    }
    return new Terms(first, first + terms.length - 1, runs);
  }

  /** Undefined outside the stretch. O(log runs). */
  at(index: number): number | undefined {
    if (index < this.first || index > this.last) return undefined;
    let [low, high] = [0, this.runs.length - 1];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.runs[middle]?.last ?? 0) < index) low = middle + 1;
      else high = middle;
    }
    return this.runs[low]?.term;
  }

  /** The same terms, renumbered. */
  startingAt(first: number): Terms {
    const by = first - this.first;
    if (by === 0) return this;
    const runs = this.runs.map((run) => ({ first: run.first + by, last: run.last + by, term: run.term }));
    return new Terms(first, this.last + by, runs);
  }

  between(from: number, to: number): Terms {
    const [first, last] = [Math.max(this.first, from), Math.min(this.last, to)];
    const runs = this.runs
      .map((run) => ({ term: run.term, first: Math.max(run.first, first), last: Math.min(run.last, last) }))
      .filter((run) => run.first <= run.last);
    return new Terms(first, last, runs);
  }

  /** The first index at which both have an entry, with different terms. */
  firstDifference(other: Terms): number | undefined {
    let found: number | undefined;
    for (const { first } of [...this.runs, ...other.runs]) {
      const [own, theirs] = [this.at(first), other.at(first)];
      if (own !== undefined && theirs !== undefined && own !== theirs)
        found = Math.min(found ?? first, first);
    }
    return found;
  }

  /** The stretch on which both agree. */
  common(other: Terms): Terms {
    return this.between(other.first, Math.min(other.last, (this.firstDifference(other) ?? Infinity) - 1));
  }
}
