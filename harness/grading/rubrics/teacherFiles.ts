/**
 * The files that come with a rubric: the teacher's adapters, .proto files, functions and overlay, and a manifest for each
 * program whose `run` the rubric supplies. Grading, hand-outs and autograders all use these files, never an adapter or a
 * function from a submission.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Adapter } from '../../contract/adapter.ts';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import type { ProgramRules, Rubric } from '../../contract/grading.ts';
import { loadAdapter } from '../../targets/submission/adapter.ts';
import { layOver, under, type FileCopies } from '../../targets/submission/overlay.ts';
import { programsOf } from '../trials/plan.ts';
import { clientFiles, fileOf, readRubricFiles, type RubricFiles } from './rubricFiles.ts';
import { requireFunction } from '../../engine/functionPlan.ts';
import { functionsOf } from './functions.ts';
import { followImports, type Imports } from './imports.ts';

/** File contents by relative path. */
export type Files = Readonly<Record<string, string>>;

/** What another machine needs to grade by the rubric, relative to its `folder`. Hidden functions are among it. Throws UsageError. */
export function filesOfRubric(rubric: Rubric, folder: string): FileCopies {
  if (rubric.descriptions !== undefined) throw new UsageError(message('description.no-export'));
  const { published, hidden, overlay } = readRubricFiles(rubric, folder);
  return new Map([...published.files, ...hidden.files, ...under(rubric.overlay ?? '', overlay)]);
}

/** The rubric without the folders that `filesOfRubric` leaves out. */
export function exportedRubric({ solution: _, starter: __, ...rubric }: Rubric): Rubric {
  return rubric;
}

export function manifestFileName(program: string | undefined): string {
  return program === undefined ? 'submission.json' : `${encodeURIComponent(program)}.submission.json`;
}

/** A manifest for each program whose `run` the rubric supplies. `locate` gives the path of an adapter. */
export function manifestFiles(rubric: Rubric, locate = (client: string): string => client): Files {
  const textOf = ({ client, ...rules }: ProgramRules): string => {
    const manifest = {
      name: 'submission',
      ...rules,
      ...(client !== undefined && { client: locate(client) }),
    };
    return `${JSON.stringify(manifest, null, 2)}\n`;
  };
  const supplied = [...programsOf(rubric)].filter(([, { run }]) => run !== undefined);
  return Object.fromEntries(supplied.map(([program, rules]) => [manifestFileName(program), textOf(rules)]));
}

export function writeFiles(folder: string, files: Readonly<Record<string, string | Buffer>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

/** The teacher's files, staged for a grading run. */
export interface TeacherFiles extends RubricFiles {
  /** The rubric's folder. Adapters and functions are loaded from there, so that they find their packages. */
  readonly source: string;
  /** The staging folder, which holds the manifests. */
  readonly folder: string;
  /** Content hash, independent of where the two folders are. */
  readonly hash: string;
  /** The same for the files on which every trial depends: all but the functions. */
  readonly sharedHash: string;
  /** By function: the same for its file and all that it imports. */
  readonly functionHashes: ReadonlyMap<string, string>;
  /** Keyed by the value of `client`. */
  readonly adapters: ReadonlyMap<string, Adapter<unknown>>;
}

/**
 * Loads the adapters and functions up front, so that a broken one stops grading instead of costing students points.
 * Throws UsageError.
 */
export async function stageTeacherFiles(
  rubric: Rubric,
  rubricFolder: string,
  out: string,
): Promise<TeacherFiles> {
  const source = resolve(rubricFolder);
  // A hidden folder, so that grading the parent folder later does not mistake `out` for a submission.
  const folder = join(out, '.manifests');
  const files = readRubricFiles(rubric, source);
  const adapters = new Map<string, Adapter<unknown>>();
  for (const { client } of programsOf(rubric).values())
    if (client !== undefined) adapters.set(client, await loadAdapter(resolve(source, client)));
  for (const test of functionsOf(rubric)) await requireFunction({ test, testFolder: source });
  // A .proto file is looked for beside its manifest.
  layOver(folder, files.published.files);
  writeFiles(
    folder,
    manifestFiles(rubric, (client) => resolve(source, client)),
  );
  const { published, hidden, overlay } = files;
  const manifests = manifestFiles(rubric);
  const hash = hashOf([published, hidden], overlay, manifests);
  const sharedHash = hashOf([followImports(clientFiles(rubric, source), source)], overlay, manifests);
  const functionHashes = new Map(
    functionsOf(rubric).map((test) => [test, hashOf([followImports([fileOf(test)], source)])]),
  );
  return { ...files, source, folder, hash, sharedHash, functionHashes, adapters };
}

function hashOf(code: readonly Imports[], overlay: FileCopies = new Map(), manifests: Files = {}): string {
  const hash = createHash('sha256').update(JSON.stringify([manifests, ...code.map((one) => one.packages)]));
  for (const [part, files] of [...code.map((one) => one.files), overlay].entries())
    for (const [path, { content, mode }] of files)
      hash.update(JSON.stringify([part, path, mode, content.length])).update(content);
  return hash.digest('hex');
}
