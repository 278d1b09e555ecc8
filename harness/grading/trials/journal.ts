/** The journal stores each trial durably before the next one starts, so grading into the same folder repeats no work. */
import { createHash } from 'node:crypto';
import { closeSync, existsSync, fsyncSync, openSync, writeSync } from 'node:fs';
import { HarnessError } from '../../contract/exit.ts';
import type { GradedTrial } from '../../contract/grading.ts';
import { orElse } from '../../base/orElse.ts';
import { message, phraseOfError } from '../../contract/messages/index.ts';
import { recoverLines } from '../../store/runFolder.ts';

interface Entry {
  readonly key: string;
  readonly submission: string;
  readonly item: string;
  readonly trial: GradedTrial;
}

/** Hashes everything that determines an outcome: the identity of Ordeal's code, the program, its toolchain and the flags. */
export function trialKey(code: string, words: readonly string[]): string {
  return createHash('sha256')
    .update(JSON.stringify([code, words]))
    .digest('hex');
}

export class Journal {
  private readonly file: string;
  private readonly known: ReadonlyMap<string, GradedTrial>;
  private readonly rerunFailed: boolean;
  private readonly descriptor: number;

  /**
   * `rerunFailed` reruns failed trials, except those with a counterexample: a lucky rerun must not erase a proven
   * violation.
   */
  constructor(file: string, { rerunFailed = false }: { readonly rerunFailed?: boolean } = {}) {
    this.file = file;
    this.rerunFailed = rerunFailed;
    this.known = new Map(entriesOf(file).map(({ key, trial }) => [key, trial]));
    this.descriptor = this.guardWrite(() => openSync(file, 'a'));
  }

  /** The stored trial, or undefined if it must be run. */
  lookup(key: string): GradedTrial | undefined {
    const trial = this.known.get(key);
    if (trial === undefined || isInconclusive(trial) || mayBeEnvironmental(trial)) return undefined;
    const isProven = trial.outcome === 'violated' && !trial.isLate;
    const isFinal = trial.outcome === 'held' || isProven || trial.runtime === 'sim';
    return this.rerunFailed && !isFinal ? undefined : trial;
  }

  append(entry: Entry): void {
    this.guardWrite(() => {
      writeSync(this.descriptor, `${JSON.stringify(entry)}\n`);
      fsyncSync(this.descriptor);
    });
  }

  close(): void {
    closeSync(this.descriptor);
  }

  private guardWrite<T>(write: () => T): T {
    try {
      return write();
    } catch (error) {
      throw new HarnessError(message('journal-unwritable', { file: this.file, error: phraseOfError(error) }));
    }
  }
}

function isInconclusive({ outcome }: GradedTrial): boolean {
  return outcome === 'disturbed' || outcome === 'undecided';
}

/** Build and startup failures may be caused by a package that the grading machine lacked and has since installed. */
function mayBeEnvironmental({ problem }: GradedTrial): boolean {
  return problem?.kind === 'build' || problem?.kind === 'start';
}

/** Skips partial or unreadable lines, so their trials are rerun. */
function entriesOf(file: string): readonly Entry[] {
  if (!existsSync(file)) return [];
  return recoverLines(file).flatMap((line) => orElse(() => [JSON.parse(line) as Entry], []));
}
