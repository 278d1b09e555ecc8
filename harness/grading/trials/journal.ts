/**
 * The journal stores each trial durably before the next one starts, so grading into the same folder repeats no work.
 * A trial belongs to one submission. Equal files do not share it, since a race may show in only one of their runs.
 */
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

interface Line extends Entry {
  /** How often the trial had been run before, so that the order of the lines means nothing. Absent at first. */
  readonly reruns?: number;
}

/** Hashes everything that determines an outcome: the identity of Ordeal's code, the program, its toolchain and the flags. */
export function trialKey(code: string, words: readonly string[]): string {
  return createHash('sha256')
    .update(JSON.stringify([code, words]))
    .digest('hex');
}

export class Journal {
  readonly rerunFailed: boolean;
  private readonly file: string;
  /** By `placeOf`: the latest run of each trial. */
  private readonly latest = new Map<string, Line>();
  private readonly descriptor: number;

  /**
   * `rerunFailed` reruns failed trials, except those with a counterexample: a lucky rerun must not erase a proven
   * violation.
   */
  constructor(file: string, { rerunFailed = false }: { readonly rerunFailed?: boolean } = {}) {
    this.file = file;
    this.rerunFailed = rerunFailed;
    for (const line of linesOf(file)) {
      const known = this.latest.get(placeOf(line));
      if ((line.reruns ?? 0) >= (known?.reruns ?? 0)) this.latest.set(placeOf(line), line);
    }
    this.descriptor = this.guardWrite(() => openSync(file, 'a'));
  }

  /** The stored trial, or undefined if it must be run. */
  lookup(submission: string, key: string): GradedTrial | undefined {
    const trial = this.latest.get(placeOf({ submission, key }))?.trial;
    // It has a counterexample too. Stating the assumption gives the trial another key.
    if (trial?.cause?.kind === 'assumed') return trial;
    if (trial === undefined || isInconclusive(trial) || mayBeEnvironmental(trial)) return undefined;
    const isProven = trial.outcome === 'violated' && !trial.isLate;
    const isFinal = trial.outcome === 'held' || isProven || trial.runtime === 'sim';
    return this.rerunFailed && !isFinal ? undefined : trial;
  }

  append(entry: Entry): void {
    const previous = this.latest.get(placeOf(entry));
    const line: Line = previous === undefined ? entry : { ...entry, reruns: (previous.reruns ?? 0) + 1 };
    this.guardWrite(() => {
      writeSync(this.descriptor, `${JSON.stringify(line)}\n`);
      fsyncSync(this.descriptor);
    });
    this.latest.set(placeOf(line), line);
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

function placeOf({ submission, key }: Pick<Entry, 'submission' | 'key'>): string {
  return JSON.stringify([submission, key]);
}

function isInconclusive({ outcome }: GradedTrial): boolean {
  return outcome === 'disturbed' || outcome === 'undecided';
}

/** Build and startup failures may be caused by a package that the grading machine lacked and has since installed. */
function mayBeEnvironmental({ problem }: GradedTrial): boolean {
  return problem?.kind === 'build' || problem?.kind === 'start';
}

/** Skips partial or unreadable lines, so their trials are rerun. */
function linesOf(file: string): readonly Line[] {
  if (!existsSync(file)) return [];
  return recoverLines(file).flatMap((line) => orElse(() => [JSON.parse(line) as Line], []));
}
