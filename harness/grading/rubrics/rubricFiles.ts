/**
 * Reads the files that a rubric refers to, and keeps those that students get apart from those that they must not see:
 * the hidden functions, what only they import, and the solution.
 */
import { readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join, normalize, resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { functionNamed } from '../../contract/functionName.ts';
import type { Rubric } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import { isFile } from '../../targets/submission/manifestFile.ts';
import { readOverlay, type FileCopies } from '../../targets/submission/overlay.ts';
import { isFolder } from '../submissions/folders.ts';
import { isSource } from '../submissions/sourceFiles.ts';
import { programsOf } from '../trials/plan.ts';
import { functionsOf, hiddenFunctions, publicFunctions } from './functions.ts';
import { followImports, requireInside, type Imports } from './imports.ts';

export interface RubricFiles {
  /** The adapters, the .proto files and the public functions. */
  readonly published: Imports;
  /** The hidden functions. They may import published files too. */
  readonly hidden: Imports;
  /** Relative to the overlay's folder. Empty if the rubric has none. */
  readonly overlay: FileCopies;
  /** The real path of the solution's folder. */
  readonly solution: string | undefined;
  /** The real paths that students must not see. */
  readonly secrets: readonly string[];
}

/** `folder` holds the rubric. Runs none of the files. Throws UsageError. */
export function readRubricFiles(rubric: Rubric, folder: string): RubricFiles {
  for (const test of functionsOf(rubric)) {
    const file = resolve(folder, fileOf(test));
    if (!isFile(file)) throw new UsageError(message('rubric.no-function-file', { test, file }));
  }
  const entries = [...clientFiles(rubric, folder), ...publicFunctions(rubric).map(fileOf)];
  const published = followImports(entries, folder);
  const hidden = followImports(hiddenFunctions(rubric).map(fileOf), folder);
  const realPathOf = (path: string): string => realpathSync(join(folder, path));
  const publishedPaths = [...published.files.keys()].map(realPathOf);
  const hiddenPaths = [...hidden.files.keys()]
    .map(realPathOf)
    .filter((path) => !publishedPaths.includes(path));

  const exposed = hiddenFunctions(rubric).find((test) => publishedPaths.includes(realPathOf(fileOf(test))));
  if (exposed !== undefined)
    throw new UsageError(message('rubric.mixed-file', { test: exposed, file: fileOf(exposed) }));

  const solution = solutionOf(rubric, folder, [...publishedPaths, ...hiddenPaths]);
  const secrets = solution === undefined ? hiddenPaths : [...hiddenPaths, solution];
  const overlay = overlayOf(rubric, folder, secrets);
  requireNoCopy(overlay, rubric, hidden.files);
  if (solution !== undefined) requireUnsolved(overlay, rubric, solution);
  return { published, hidden, overlay, solution, secrets };
}

/** Throws UsageError if one of these files, which students get, is secret or links to a secret. */
export function requireNoSecrets(files: readonly string[], secrets: readonly string[]): void {
  const file = files.find((path) => secrets.some((secret) => contains(secret, realpathSync(path))));
  if (file !== undefined) throw new UsageError(message('rubric.secret-handed-out', { file }));
}

/** The adapters and .proto files. Throws UsageError. */
function clientFiles(rubric: Rubric, folder: string): readonly string[] {
  const files: string[] = [];
  for (const { client, proto } of programsOf(rubric).values()) {
    if (client !== undefined && !isFile(resolve(folder, client)))
      throw new UsageError(message('rubric.no-adapter', { file: resolve(folder, client) }));
    if (client !== undefined) files.push(normalize(client));
    // A .proto file that is not in the rubric's folder comes from the submission.
    if (proto !== undefined && isFile(join(folder, proto))) files.push(normalize(proto));
  }
  return files;
}

/** `exported` are the real paths of the files that an export holds. */
function solutionOf({ solution }: Rubric, folder: string, exported: readonly string[]): string | undefined {
  if (solution === undefined) return undefined;
  const found = realFolder('solution', resolve(folder, solution));
  const file = exported.find((path) => contains(found, path));
  if (file !== undefined) throw new UsageError(message('rubric.file-in-solution', { file }));
  return found;
}

function overlayOf({ overlay }: Rubric, folder: string, secrets: readonly string[]): FileCopies {
  if (overlay === undefined) return new Map();
  requireInside(normalize(overlay), folder);
  const found = realFolder('overlay', resolve(folder, overlay));
  if (contains(found, realpathSync(folder))) throw new UsageError(message('rubric.overlay-has-rubric'));
  const files = readOverlay(found);
  // An export would have no folder for it.
  if (files.size === 0) throw new UsageError(message('rubric.overlay-empty', { folder: found }));
  const paths = [...files.keys()].map((path) => join(folder, overlay, path));
  requireNoSecrets(paths, secrets);
  return files;
}

/** A copy of a file of hidden functions gives away as much as the file. */
function requireNoCopy(overlay: FileCopies, rubric: Rubric, hidden: FileCopies): void {
  const contents = hiddenFunctions(rubric).map((test) => hidden.get(fileOf(test))!.content);
  for (const [path, { content }] of overlay)
    if (contents.some((secret) => secret.equals(content)))
      throw new UsageError(message('rubric.secret-handed-out', { file: join(rubric.overlay!, path) }));
}

/** A solution may share some files with the overlay, such as the course's library, but not all of its code. */
function requireUnsolved(overlay: FileCopies, rubric: Rubric, solution: string): void {
  if (overlay.size === 0) return;
  const sources = readdirSync(solution, { recursive: true, encoding: 'utf8' })
    .map((path) => join(solution, path))
    .filter((file) => isSource(file) && isFile(file));
  let copy: string | undefined;
  for (const source of sources) {
    const code = readFileSync(source);
    copy = [...overlay.keys()].find((path) => overlay.get(path)!.content.equals(code));
    if (copy === undefined) return;
  }
  if (copy !== undefined)
    throw new UsageError(message('rubric.secret-handed-out', { file: join(rubric.overlay!, copy) }));
}

function realFolder(field: keyof Rubric, folder: string): string {
  if (!isFolder(folder)) throw new UsageError(message('rubric.no-folder', { field, folder }));
  return realpathSync(folder);
}

/** A function's file, relative to the rubric. */
export function fileOf(test: string): string {
  return normalize(functionNamed(test)!.file);
}
