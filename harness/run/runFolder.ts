/**
 * Where runs are kept: one folder a run, and everything in it a plain file.
 *
 *   runs/<time>-<model>-<workload>-<seed>/
 *     config.json     everything needed to repeat the run
 *     history.jsonl   what happened, written while it happens
 *     messages.jsonl  what became of the messages of a program written for Maelstrom
 *     results.json    the verdict
 *     report.html     the verdict, explained
 *     nodes/<id>/     output and data of each node
 *   runs/latest       → the newest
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
import type { RunConfig } from '../contract/config.ts';
import { textOf } from '../contract/encoding.ts';
import { HarnessError, messageOf, UsageError } from '../contract/exit.ts';
import { describeTarget, type TargetConfig } from '../contract/target.ts';
import { HistoryWriter } from '../history/historyWriter.ts';
import { makeFolder } from './makeFolder.ts';
import type { Results } from '../contract/results.ts';
import { schemaProblems } from '../contract/schemas/validate.ts';

/** Paths of a run folder, absolute. */
export interface RunPaths {
  readonly folder: string;
  readonly config: string;
  readonly history: string;
  readonly messages: string;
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
    results: join(root, 'results.json'),
    report: join(root, 'report.html'),
    nodes: join(root, 'nodes'),
  };
}

/** The folder of a run that is going on. */
export class RunFolder {
  readonly paths: RunPaths;

  constructor(folder: string) {
    this.paths = runPaths(folder);
  }

  openHistory(): HistoryWriter {
    return writing(this.paths.history, () => new HistoryWriter(this.paths.history));
  }

  writeConfig(config: RunConfig): void {
    writeWhole(this.paths.config, `${JSON.stringify(config, null, 2)}\n`);
  }

  writeResults(results: Results): void {
    writeWhole(this.paths.results, `${JSON.stringify(results, null, 2)}\n`);
  }

  writeReport(html: string): void {
    writeWhole(this.paths.report, html);
  }
}

/**
 * Makes the folder of a new run, which nobody else has, and points `latest` to it. To be called before anything is
 * started: a folder that cannot be written is a HarnessError, a file in its place a UsageError.
 */
export function createRunFolder(
  config: TargetConfig & Pick<RunConfig, 'workload' | 'seed'>,
  options: { readonly out?: string; readonly startedAt: Date },
): RunFolder {
  const { model, workload, seed } = config;
  const name = [model, workload, ...(describeTarget(config).hidesSeed ? [] : [seed])].join('-');
  const run = new RunFolder(newFolder(name, 'latest', options));
  writing(run.paths.nodes, () => mkdirSync(run.paths.nodes));
  return run;
}

/** Makes a folder that nobody else has, named after the time and `name`, and points the link `latest` beside it to it. */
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

/** How the run of this folder was configured; undefined where the folder is not that of a run. Throws UsageError. */
export function readConfig(folder: string): RunConfig | undefined {
  const { config: file } = runPaths(folder);
  let config: unknown;
  try {
    config = JSON.parse(textOf(readFileSync(file)));
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return undefined;
    throw new UsageError(`${file} cannot be read: ${messageOf(error)}`);
  }
  const problems = schemaProblems('config', config);
  if (problems.length > 0) throw new UsageError(`${file} is malformed: ${problems.join('; ')}`);
  return config as RunConfig;
}

/** What the results of a run say that its history does not. A history can be checked without them, so they may be missing. */
export function readFindings(folder: string): Pick<Results, 'problem' | 'internalFailure'> {
  const { problem, internalFailure } = readResults(folder) ?? {};
  return { ...(problem && { problem }), ...(internalFailure && { internalFailure }) };
}

/** Undefined if the run has no results, or malformed ones. */
export function readResults(folder: string): Results | undefined {
  try {
    const results: unknown = JSON.parse(textOf(readFileSync(runPaths(folder).results)));
    return schemaProblems('results', results).length === 0 ? (results as Results) : undefined;
  } catch {
    return undefined;
  }
}

/** `2026-11-21T11-26-53`, UTC: sorts by time, and is a file name everywhere. */
function timeName(time: Date): string {
  return time.toISOString().slice(0, 19).replaceAll(':', '-');
}

/** The inverse of `timeName`; undefined for a folder that was renamed. */
export function startTimeOf(name: string): Date | undefined {
  const time = new Date(name.replace(/^(.{10}T\d\d)-(\d\d)-(\d\d)-.*/s, '$1:$2:$3Z'));
  return !Number.isNaN(time.getTime()) && name.startsWith(timeName(time)) ? time : undefined;
}

/** Makes the folder, or the same with -2, -3 … : mkdir fails for all but one of those who try at the same time. */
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

/** Replaces the link atomically: whoever looks finds the old run or the new one. */
function pointTo(folder: string, latest: string): void {
  const temporary = `${folder}.latest`;
  writing(latest, () => {
    try {
      symlinkSync(basename(folder), temporary);
    } catch (error) {
      // Windows and some file systems allow no links, and this one is only a convenience.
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

/** Writes a file so that a reader finds all of it or none of it. */
export function writeWhole(file: string, text: string): void {
  const temporary = `${file}.partial`;
  writing(file, () => {
    writeFileSync(temporary, text);
    renameSync(temporary, file);
  });
}

/** The lines of an append-only file. Truncates a partial last line, left by a crash, so that appending can continue. */
export function recoverLines(file: string): readonly string[] {
  const text = readFileSync(file, 'utf8');
  const whole = text.slice(0, text.lastIndexOf('\n') + 1);
  if (whole.length < text.length) truncateSync(file, Buffer.byteLength(whole));
  return whole.split('\n').slice(0, -1);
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

function cannotWrite(path: string, why: string): string {
  return `the run folder cannot be written: ${path}: ${why}. Choose another folder with --out DIR.`;
}

function codeOf(error: unknown): string | undefined {
  return (error as NodeJS.ErrnoException).code;
}
