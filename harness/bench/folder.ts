/**
 * The result folder of a benchmark. Each step is appended to the journal as soon as it is measured, so a benchmark can be
 * resumed however it ended.
 *
 *   runs/<time>-bench-<what>-<seed>/
 *     journal.jsonl      the configuration, then one line per step
 *     bench.json         the results
 *     bench.html         the report
 *     bench.csv          the results as a table
 *     table.csv          the main figures, for a document
 *     plots/             the report's charts, as SVG
 *     counterexamples/   scenarios that are not linearizable
 *     environment.json   machine, commit and time
 *   runs/latest-bench    → the newest
 */
import { appendFileSync, existsSync, realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { HarnessError, messageOf, UsageError } from '../contract/exit.ts';
import { newFolder, writeAtomically, recoverLines } from '../store/runFolder.ts';
import { message } from '../contract/messages/index.ts';
import type { BenchConfig } from './config.ts';
import { upgradeJournal, type JournalEntry, type JournalHeader } from './upgrade.ts';

const journalName = 'journal.jsonl';
const latestName = 'latest-bench';

export class BenchFolder {
  readonly path: string;
  readonly config: BenchConfig;
  readonly results: Map<string, unknown>;

  private constructor(path: string, config: BenchConfig, results: Map<string, unknown>) {
    this.path = path;
    this.config = config;
    this.results = results;
  }

  static create(label: string, config: BenchConfig, out: string | undefined): BenchFolder {
    const name = `bench-${label}-${config.seed}`;
    const path = newFolder(name, latestName, { startedAt: new Date(), ...(out !== undefined && { out }) });
    const folder = new BenchFolder(path, config, new Map());
    folder.append({ version: 3, question: config } satisfies JournalHeader);
    return folder;
  }

  /** Opens the folder itself, or the latest benchmark in it. Throws UsageError if there is none. */
  static resume(out = 'runs'): BenchFolder {
    const candidates = [out, join(out, latestName)].filter((candidate) =>
      existsSync(join(candidate, journalName)),
    );
    const [candidate] = candidates;
    if (candidate === undefined)
      throw new UsageError(
        message('bench-nothing-to-resume', { out: resolve(out), journalName, latestName }),
      );
    const path = realpathSync(candidate);
    const { config, results } = readJournal(join(path, journalName));
    return new BenchFolder(path, config, results);
  }

  get steps(): readonly string[] {
    return [...this.results.keys()];
  }

  /** The result of a step, if the journal has it. */
  stored<T>(step: string): T | undefined {
    return this.results.get(step) as T | undefined;
  }

  store(step: string, result: unknown): void {
    this.results.set(step, result);
    this.append({ step, result } satisfies JournalEntry);
  }

  file(name: string): string {
    return join(this.path, name);
  }

  write(name: string, text: string): void {
    writeAtomically(this.file(name), text);
  }

  private append(value: JournalHeader | JournalEntry): void {
    const file = this.file(journalName);
    try {
      appendFileSync(file, `${JSON.stringify(value)}\n`);
    } catch (error) {
      throw new HarnessError(message('bench-cannot-write', { file, why: messageOf(error) }));
    }
  }
}

/** A step whose line is incomplete, because the benchmark was killed, is measured again. */
function readJournal(file: string): ReturnType<typeof upgradeJournal> {
  const [head, ...entries] = recoverLines(file).map((line, at) => {
    try {
      return JSON.parse(line) as unknown;
    } catch {
      throw new UsageError(message('bench-journal-corrupt', { file, line: at + 1 }));
    }
  });
  if (![1, 2, 3].includes((head as Partial<JournalHeader> | undefined)?.version ?? 0))
    throw new UsageError(message('bench-journal-unknown', { file }));
  return upgradeJournal(head as JournalHeader, entries as JournalEntry[]);
}
