/** The last result of each unit, with the code that it ran on. It lets a run resume, also after edits. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { orElse } from '../../harness/base/orElse.ts';
import { changedSince } from '../suite/changed.ts';
import type { Outcome, Unit } from './unit.ts';

/** What a unit ran on. */
export interface Code {
  readonly commit: string;
  /** The hash of each file that differs from the commit. */
  readonly edits: Readonly<Record<string, string>>;
  /** The version of Node, and the values of `variables`. */
  readonly settings: string;
}

export interface Result {
  readonly outcome: Outcome;
  readonly seconds: number;
  /** Since the epoch. */
  readonly endedMs: number;
  /** Is missing once the result has been forgotten. Its time still serves for planning. */
  readonly code?: Code | undefined;
}

/** By the names of the units. */
export type Results = Readonly<Record<string, Result>>;

/** A pass that still stands. */
export interface Pass extends Result {
  readonly isOnThisCode: boolean;
}

/** The environment variables that change what a unit tests. */
const variables = ['ORDEAL_MUTANTS', 'ORDEAL_MUTANT_SEED', 'ORDEAL_NEWEST'];

function git(cwd: string, ...args: readonly string[]): string {
  return execFileSync('git', args, { cwd, encoding: 'utf8' }).trim();
}

/** In git's own folder, it survives `npm ci` and `git clean`, and all work trees share it. */
export function recordFile(cwd = '.'): string {
  return resolve(cwd, git(cwd, 'rev-parse', '--git-common-dir'), 'long-tests.json');
}

export function readResults(file: string): Results {
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Results) : {};
}

/** Reads the file again, since another work tree may have added to it. A kill leaves the old file or the new one. */
export function addResults(file: string, results: Results): void {
  const staging = `${file}.${process.pid}`;
  writeFileSync(staging, JSON.stringify({ ...readResults(file), ...results }));
  renameSync(staging, file);
}

export function forget(file: string, units: readonly Unit[]): void {
  const names = new Set(units.map(({ name }) => name));
  const known = Object.entries(readResults(file)).filter(([name]) => names.has(name));
  addResults(file, Object.fromEntries(known.map(([name, result]) => [name, { ...result, code: undefined }])));
}

export function currentCode(cwd = '.'): Code {
  return {
    commit: git(cwd, 'rev-parse', 'HEAD'),
    edits: Object.fromEntries(changedSince('HEAD', cwd).map((file) => [file, hashOf(join(cwd, file))])),
    settings: [process.version, ...variables.map((name) => process.env[name] ?? '')].join(' '),
  };
}

function hashOf(file: string): string {
  return orElse(() => createHash('sha256').update(readFileSync(file)).digest('hex').slice(0, 16), 'missing');
}

/** The files that are not as they were in `code`, or undefined if git no longer knows its commit. */
function changesSince({ commit, edits }: Code, cwd: string): readonly string[] | undefined {
  const differing = orElse(() => changedSince(commit, cwd), undefined);
  if (differing === undefined) return undefined;
  return [
    ...differing.filter((file) => !(file in edits)),
    ...Object.keys(edits).filter((file) => hashOf(join(cwd, file)) !== edits[file]),
  ];
}

/** By name, the passes with the current settings, of units that are not `near` anything that has changed since. */
export function standingPasses(
  results: Results,
  near: (changed: readonly string[]) => readonly Unit[],
  cwd = '.',
): ReadonlyMap<string, Pass> {
  const { settings } = currentCode(cwd);
  const byCode = new Map<string, [name: string, result: Result][]>();
  for (const [name, result] of Object.entries(results)) {
    if (!result.outcome.passed || result.code?.settings !== settings) continue;
    const key = JSON.stringify(result.code);
    byCode.set(key, [...(byCode.get(key) ?? []), [name, result]]);
  }

  const passes = new Map<string, Pass>();
  for (const [key, passed] of byCode) {
    const changed = changesSince(JSON.parse(key) as Code, cwd);
    if (changed === undefined) continue;
    const due = new Set(near(changed).map(({ name }) => name));
    for (const [name, result] of passed)
      if (!due.has(name)) passes.set(name, { ...result, isOnThisCode: changed.length === 0 });
  }
  return passes;
}
