/** The real runs of one submission. They take turns, because they may need the same ports or build, and each is made only once. */
import type { GradedTrial } from '../../contract/grading.ts';

/** Undefined if interrupted. */
type Run = Promise<GradedTrial | undefined>;

export class RealRuns {
  /** By program: a build or start that this machine prevented, and would prevent in every other trial. */
  readonly obstacles = new Map<string | undefined, GradedTrial>();
  private readonly byKey = new Map<string, Run>();
  private readonly unneeded = new AbortController();
  /** They resolve when all runs so far have ended, and all up to the last one that ran alone. */
  private last: Promise<unknown> = Promise.resolve();
  private lastAlone = this.last;

  /** The signal aborts a run that was started early and turned out not to be needed. Runs that are side by side do not wait for each other. */
  run(key: string, start: (signal: AbortSignal) => Run, isSideBySide = false): Run {
    const known = this.byKey.get(key);
    if (known !== undefined) return known;
    const run = (isSideBySide ? this.lastAlone : this.last).then(() => start(this.unneeded.signal));
    this.byKey.set(key, run);
    this.last = Promise.allSettled([this.last, run]);
    if (!isSideBySide) this.lastAlone = this.last;
    return run;
  }

  /** Resolves when nothing is running. */
  async close(): Promise<void> {
    this.unneeded.abort();
    await this.last;
  }
}
