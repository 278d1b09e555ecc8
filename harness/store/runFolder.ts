/**
 * Storage for runs: one folder per run, containing only plain files.
 *
 *   runs/<time>-<model>-<workload>-<seed>/
 *     config.json     everything needed to reproduce the run
 *     history.jsonl   the history, written as the run proceeds
 *     messages.jsonl  the messages between nodes, and those of clients
 *     coverage.json   the times for which that log is complete
 *     states.jsonl    the nodes' states, if they serve any
 *     events.txt      all events of a simulated run, as text
 *     recorded.json   what else the run observed (recorded.ts)
 *     results.json    the verdict
 *     report.html     the verdict, explained
 *     nodes/<id>/     output and data of each node
 *   runs/latest       → the newest run
 */
import {
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { orElse } from '../base/orElse.ts';
import type { RunConfig } from '../contract/config.ts';
import { HarnessError, messageOf, UsageError } from '../contract/exit.ts';
import { describeTarget, type TargetConfig } from '../contract/target.ts';
import type { NodeState } from '../contract/trace.ts';
import { HistoryWriter } from '../history/historyWriter.ts';
import { shellQuote } from '../text/shellQuote.ts';
import { makeFolder } from './makeFolder.ts';
import type { MessageCoverage } from '../contract/messageRecord.ts';
import type { Results } from '../contract/results.ts';
import { schemaProblems } from '../contract/schemas/validate.ts';
import { storedJson, storedPath, storedText } from './storedFile.ts';
import { upgradeConfig, upgradeResults } from './upgrade.ts';
import { message, type Phrase } from '../contract/messages/index.ts';

/** In UTF-16 units, of up to three bytes each. A file name may have 255 bytes. */
const labelLengthMax = 60;

/** The absolute paths in a run folder. */
export interface RunPaths {
  readonly folder: string;
  readonly config: string;
  readonly history: string;
  readonly messages: string;
  readonly coverage: string;
  readonly states: string;
  readonly events: string;
  readonly recorded: string;
  readonly results: string;
  readonly report: string;
  readonly nodes: string;
}

export function runPaths(folder: string): RunPaths {
  const root = resolve(folder);
  return {
    folder: root,
    config: join(root, 'config.json'),
    history: join(root, 'history.jsonl'),
    messages: join(root, 'messages.jsonl'),
    coverage: join(root, 'coverage.json'),
    states: join(root, 'states.jsonl'),
    events: join(root, 'events.txt'),
    recorded: join(root, 'recorded.json'),
    results: join(root, 'results.json'),
    report: join(root, 'report.html'),
    nodes: join(root, 'nodes'),
  };
}

/** Only a simulated run has this file. */
export function scenarioPath(folder: string): string {
  return join(folder, 'scenario.json');
}

/** The command that plays a simulated run again, from its folder or its scenario. */
export function replayLine(path: string): string {
  return `npm run sim -- --replay ${shellQuote(path)}`;
}

/** The folder of a run in progress. */
export class RunFolder {
  readonly paths: RunPaths;

  constructor(folder: string) {
    this.paths = runPaths(folder);
  }

  openHistory(): HistoryWriter {
    return writing(this.paths.history, () => new HistoryWriter(this.paths.history));
  }

  writeConfig(config: RunConfig): void {
    writeAtomically(this.paths.config, `${JSON.stringify(config, null, 2)}\n`);
  }

  writeResults(results: Results): void {
    writeAtomically(this.paths.results, `${JSON.stringify(results, null, 2)}\n`);
  }

  /** Writes no file if there are none. */
  writeStates(states: readonly NodeState[]): void {
    if (states.length === 0) return;
    const lines = states.map((state) => `${JSON.stringify(state)}\n`);
    writeAtomically(this.paths.states, lines.join(''));
  }

  /** The coverage comes first, because a log without one is taken to have no gaps. */
  writeMessages(lines: string, coverage: MessageCoverage): void {
    writeAtomically(this.paths.coverage, `${JSON.stringify(coverage)}\n`);
    writeAtomically(this.paths.messages, lines);
  }

  writeReport(html: string): void {
    writeAtomically(this.paths.report, html);
  }
}

/**
 * Creates a unique folder for a new run and points `latest` to it. Call it before starting anything. Throws
 * HarnessError if the folder cannot be written, and UsageError if a file is in the way.
 */
export function createRunFolder(
  config: TargetConfig & Pick<RunConfig, 'workload' | 'seed'>,
  options: { readonly out?: string; readonly startedAt: Date },
): RunFolder {
  const { model, workload, seed } = config;
  // A test's name is only a label, and may contain anything.
  const label = model.replaceAll(/[\p{Cc}/\\]/gu, '-').slice(0, labelLengthMax);
  const name = [label, workload, ...(describeTarget(config).hidesSeed ? [] : [seed])].join('-');
  const run = new RunFolder(newFolder(name, 'latest', options));
  writing(run.paths.nodes, () => mkdirSync(run.paths.nodes));
  return run;
}

/** Creates a unique folder named after the time and `name`, and points the sibling link `latest` to it. */
export function newFolder(
  name: string,
  latest: string,
  { out: given = 'runs', startedAt }: { readonly out?: string; readonly startedAt: Date },
): string {
  const out = resolve(given);
  makeFolder(out, cannotWrite);
  const folder = makeUnique(out, `${timeName(startedAt)}-${name}`);
  pointTo(folder, join(out, latest));
  return folder;
}

/** Reads a run's configuration, or returns undefined if this is not a run folder. Throws UsageError. */
export function readConfig(folder: string): RunConfig | undefined {
  const { config: file, recorded } = runPaths(folder);
  let config: unknown;
  try {
    config = JSON.parse(storedText(file));
  } catch (error) {
    if (codeOf(error) === 'ENOENT' && storedJson(recorded, 'recorded') === undefined) return undefined;
    throw new UsageError(`${file} cannot be read: ${messageOf(error)}`);
  }
  const problems = schemaProblems('config', config);
  if (problems.length > 0) throw new UsageError(`${file} is malformed: ${problems.join('; ')}`);
  return upgradeConfig(config as RunConfig);
}

/** Undefined if the run has no results, or malformed ones. */
export function readResults(folder: string): Results | undefined {
  const stored = storedJson(runPaths(folder).results, 'results') as Results | undefined;
  return stored && upgradeResults(stored);
}

/** Undefined if the run has none. A malformed one covers nothing. */
export function readCoverage(folder: string): MessageCoverage | undefined {
  const { coverage: file } = runPaths(folder);
  if (storedPath(file) === undefined) return undefined;
  return (storedJson(file, 'coverage') as MessageCoverage | undefined) ?? { complete: [] };
}

/** Empty if the run has none. Malformed lines are skipped. */
export function readStates(folder: string): readonly NodeState[] {
  return orElse(() => storedText(runPaths(folder).states), '')
    .split('\n')
    .map((line) => orElse((): unknown => JSON.parse(line), undefined))
    .filter((state) => state !== undefined && schemaProblems('nodeState', state).length === 0) as NodeState[];
}

/** `2026-11-21T11-26-53`, in UTC. It sorts chronologically and is a valid file name on every platform. */
function timeName(time: Date): string {
  return time.toISOString().slice(0, 19).replaceAll(':', '-');
}

/** The inverse of `timeName`; undefined for a folder that was renamed. */
export function startTimeOf(name: string): Date | undefined {
  const time = new Date(name.replace(/^(.{10}T\d\d)-(\d\d)-(\d\d)-.*/s, '$1:$2:$3Z'));
  return !Number.isNaN(time.getTime()) && name.startsWith(timeName(time)) ? time : undefined;
}

/** Creates the folder, appending -2, -3 and so on if it exists. In a race, mkdir succeeds for only one process. */
function makeUnique(out: string, name: string): string {
  for (let copy = 1; ; copy++) {
    const folder = join(out, copy === 1 ? name : `${name}-${copy}`);
    try {
      mkdirSync(folder);
      return folder;
    } catch (error) {
      if (codeOf(error) !== 'EEXIST') throw unwritable(folder, error);
    }
  }
}

/** Replaces the link atomically, so readers see either the old run or the new one. */
function pointTo(folder: string, latest: string): void {
  const temporary = `${folder}.latest`;
  writing(latest, () => {
    try {
      symlinkSync(basename(folder), temporary);
    } catch (error) {
      // Windows and some file systems do not allow symlinks, and this one is only a convenience.
      if (codeOf(error) === 'EPERM') return;
      throw error;
    }
    try {
      renameSync(temporary, latest);
    } catch (error) {
      rmSync(temporary, { force: true });
      throw error;
    }
  });
}

/** Writes a file atomically. */
export function writeAtomically(file: string, text: string | Buffer): void {
  const temporary = `${file}.partial`;
  writing(file, () => {
    writeFileSync(temporary, text);
    renameSync(temporary, file);
  });
}

/** The lines of an append-only file. Truncates a partial last line, left by a crash, so that appending can continue. */
export function recoverLines(file: string): readonly string[] {
  const text = readFileSync(file, 'utf8');
  const complete = text.slice(0, text.lastIndexOf('\n') + 1);
  if (complete.length < text.length) truncateSync(file, Buffer.byteLength(complete));
  return complete.split('\n').slice(0, -1);
}

function writing<T>(path: string, write: () => T): T {
  try {
    return write();
  } catch (error) {
    throw unwritable(path, error);
  }
}

function unwritable(path: string, error: unknown): HarnessError {
  return new HarnessError(cannotWrite(path, messageOf(error)));
}

function cannotWrite(path: string, why: Phrase): Phrase {
  return message('machine.run-unwritable', { path, why });
}

function codeOf(error: unknown): string | undefined {
  return (error as NodeJS.ErrnoException).code;
}
