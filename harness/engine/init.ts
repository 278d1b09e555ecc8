/** Writes a submission.json for a program, tries a write and a read, and applies the fixes that the trial suggests. */
import { existsSync, statSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { models } from '../../nodes/index.ts';
import type { JsonObject } from '../base/json.ts';
import { UsageError } from '../contract/exit.ts';
import type { RunResult } from '../contract/runOptions.ts';
import type { Manifest } from '../contract/submission.ts';
import { formatJson } from '../run/preflight/problem.ts';
import { parseCommand } from '../targets/submission/commandText.ts';
import { manifestSchemaProblems, manifestProblems } from '../targets/submission/manifest.ts';
import { manifestName } from '../targets/submission/manifestFile.ts';
import { runTest } from './runTest.ts';

export interface InitSettings extends Pick<Manifest, 'model' | 'nodes' | 'ports' | 'hosts'> {
  /** Command lines, as typed in a shell. */
  readonly run: string;
  readonly build?: string;
  readonly inMemory?: boolean;
}

export interface InitTrialOptions {
  readonly signal?: AbortSignal;
  /** Called with the fields that the next trial will change. */
  readonly onFix?: (fields: JsonObject) => void;
}

/** Each trial reveals the first mistake of each operation: its route, then its body or its result. */
const trialsMax = 6;

/** The path of the file to write. Throws UsageError. */
export function manifestToCreate(folder: string, isForced: boolean): string {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new UsageError(`${resolve(folder)} is not a folder`);
  const file = resolve(folder, manifestName);
  if (existsSync(file) && !isForced)
    throw new UsageError(`${file} exists already. Use --force to replace it`);
  return file;
}

/** Throws UsageError. */
export function draftManifest(folder: string, settings: InitSettings): Manifest {
  const { model, ports, hosts, nodes = ports?.length, build, inMemory } = settings;
  const { command, env } = parseCommand(settings.run);
  const manifest: Manifest = {
    ...{ name: basename(resolve(folder)), model, ...(nodes !== undefined && { nodes }) },
    ...(inMemory === true && { durable: false }),
    ...(build !== undefined && { build: buildCommand(build) }),
    run: command,
    ...(Object.keys(env).length > 0 && { env }),
    ...(hosts && { hosts }),
    ...(ports && { ports }),
  };
  const malformed = manifestSchemaProblems(manifest as unknown as JsonObject);
  const problems = malformed.length > 0 ? malformed : manifestProblems(manifest, models);
  if (problems.length > 0) throw new UsageError(problems.join('\n  '));
  return manifest;
}

/** `env` in submission.json applies only to the nodes. */
function buildCommand(text: string): readonly string[] {
  const { command, env } = parseCommand(text);
  return Object.keys(env).length === 0 ? command : ['sh', '-c', text];
}

/** Writes the manifest into the folder and tries it. Resolves to the last trial, whose manifest stays in the file. */
export async function writeAndTry(
  folder: string,
  draft: Manifest,
  { signal, onFix }: InitTrialOptions = {},
): Promise<RunResult> {
  const test = draft.model === 'crdt' ? 'count-and-read' : 'write-and-read';
  const settings = { submission: folder, test, out: join(folder, 'runs'), signal };
  let manifest = draft as unknown as JsonObject;
  const tried = new Set<string>();
  for (;;) {
    const text = formatJson(manifest);
    tried.add(text);
    writeFileSync(join(folder, manifestName), `${text}\n`);
    const result = await runTest(settings);
    const suggestion = result.problem?.suggestion;
    manifest = { ...manifest, ...suggestion };
    if (suggestion === undefined || tried.has(formatJson(manifest)) || tried.size === trialsMax)
      return result;
    onFix?.(suggestion);
  }
}
