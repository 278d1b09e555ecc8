/**
 * Reads the files that a rubric refers to, and keeps those that students get apart from those that they must not see:
 * the hidden functions, what only they import, the solution and the descriptions.
 */
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join, normalize, resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { functionNamed } from '../../contract/functionName.ts';
import type { Rubric } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import { isFile } from '../../targets/submission/manifestFile.ts';
import { readOverlay, under, type FileCopies } from '../../targets/submission/overlay.ts';
import { isFolder } from '../submissions/folders.ts';
import { overlayInPlace } from '../submissions/overlaid.ts';
import { isSource } from '../submissions/sourceFiles.ts';
import { programsOf } from '../trials/plan.ts';
import { functionsOf, hiddenFunctions, publicFunctions } from './functions.ts';
import { definesHidden } from './hiddenCopies.ts';
import { followImports, requireInside, type Imports } from './imports.ts';

export interface RubricFiles {
  /** The adapters, the .proto files and the public functions. */
  readonly published: Imports;
  /** The hidden functions. They may import published files too. */
  readonly hidden: Imports;
  /** Relative to the overlay's folder. Empty if the rubric has none. */
  readonly overlay: FileCopies;
  /** Relative to the starter's folder. Empty if the rubric names none. */
  readonly starter: FileCopies;
  /** The real path of the solution's folder. */
  readonly solution: string | undefined;
  /** The real path of the folder of descriptions, which need not exist yet. */
  readonly descriptions: string | undefined;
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
  const descriptions = descriptionsOf(rubric, folder);
  const secrets = [...hiddenPaths, solution, descriptions].filter((path) => path !== undefined);
  const overlay = overlayOf(rubric, folder);
  const starter = starterOf(rubric, folder);
  const files = { published, hidden, overlay, starter, solution, descriptions, secrets };
  const given = [
    { subfolder: rubric.overlay ?? '', copies: overlay },
    { subfolder: rubric.starter ?? '', copies: starter },
  ];
  for (const part of given) requireNoSecrets({ ...part, folder }, rubric, files);
  const inPlace = overlayInPlace(overlay, rubric);
  if (solution !== undefined && !isWorkOutsideSource(solution, starter, inPlace))
    requireUnsolved(
      new Map(given.flatMap(({ subfolder, copies }) => [...under(subfolder, copies)])),
      solution,
    );
  requireApart(starter, inPlace);
  return files;
}

/** Files that students get, from a subfolder of the rubric's folder. */
interface GivenFiles {
  readonly folder: string;
  readonly subfolder: string;
  readonly copies: ReadonlyMap<string, { readonly content: Buffer }>;
}

/** Throws UsageError if one of the files is secret, links to a secret, or defines a hidden function. */
export function requireNoSecrets(
  { folder, subfolder, copies }: GivenFiles,
  rubric: Rubric,
  { secrets, hidden, published }: RubricFiles,
): void {
  const tests = hiddenFunctions(rubric);
  for (const [path, { content }] of copies) {
    const file = join(folder, subfolder, path);
    if (secrets.some((secret) => contains(secret, realpathSync(file))))
      throw new UsageError(message('rubric.secret-handed-out', { file }));
    // A public function may have the name of a hidden one.
    if ([...published.files.values()].some((copy) => copy.content.equals(content))) continue;
    const test = tests.find((one) => {
      const original = { path: fileOf(one), content: hidden.files.get(fileOf(one))!.content };
      return definesHidden({ path, content }, original, functionNamed(one)!.name);
    });
    if (test !== undefined)
      throw new UsageError(message('rubric.defines-hidden', { file: join(subfolder, path), test }));
  }
}

/** The adapters and .proto files. Throws UsageError. */
export function clientFiles(rubric: Rubric, folder: string): readonly string[] {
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

function descriptionsOf({ descriptions }: Rubric, folder: string): string | undefined {
  if (descriptions === undefined) return undefined;
  const path = resolve(realpathSync(folder), descriptions);
  const found = existsSync(path) ? realFolder('descriptions', path) : path;
  if (contains(found, realpathSync(folder))) throw new UsageError(message('description.has-rubric'));
  return found;
}

function overlayOf({ overlay }: Rubric, folder: string): FileCopies {
  if (overlay === undefined) return new Map();
  requireInside(normalize(overlay), folder);
  const found = realFolder('overlay', resolve(folder, overlay));
  if (contains(found, realpathSync(folder))) throw new UsageError(message('rubric.overlay-has-rubric'));
  const files = readOverlay(found);
  // An export would have no folder for it.
  if (files.size === 0) throw new UsageError(message('rubric.overlay-empty', { folder: found }));
  return files;
}

function starterOf({ starter }: Rubric, folder: string): FileCopies {
  if (starter === undefined) return new Map();
  requireInside(normalize(starter), folder);
  const found = realFolder('starter', resolve(folder, starter));
  if (contains(found, realpathSync(folder))) throw new UsageError(message('rubric.starter-has-rubric'));
  return readStarter(found);
}

/** Leaves out what trying a starter leaves in it. Its runs may show hidden tests. Throws UsageError. */
export function readStarter(folder: string): FileCopies {
  return readOverlay(folder, ['runs', 'grades', 'node_modules', '.venv']);
}

/** The two may share a library. Any other file in both would undo what students write in it. */
function requireApart(starter: FileCopies, overlay: FileCopies): void {
  const paths = [...starter.keys()];
  const path = paths.every((one) => overlay.has(one))
    ? paths[0]
    : paths.find((one) => overlay.get(one)?.content.equals(starter.get(one)!.content) === false);
  if (path !== undefined) throw new UsageError(message('rubric.starter-in-overlay', { path }));
}

/**
 * A solution may share some files with what is `given`, such as the course's library, but not all of its code. This finds
 * a copy that grading the hand-out would never run, such as one under another name.
 */
function requireUnsolved(given: FileCopies, solution: string): void {
  if (given.size === 0) return;
  let copy: string | undefined;
  for (const source of sourcesIn(solution)) {
    const code = readFileSync(join(solution, source));
    copy = [...given.keys()].find((path) => given.get(path)!.content.equals(code));
    if (copy === undefined) return;
  }
  if (copy !== undefined) throw new UsageError(message('rubric.secret-handed-out', { file: copy }));
}

/**
 * Whether the solution differs from the starter only in other files than source, such as a header or a configuration.
 * All its source then runs when the hand-out is graded, which shows whether work is left.
 */
function isWorkOutsideSource(solution: string, starter: FileCopies, overlay: FileCopies): boolean {
  const isUnchanged = (path: string): boolean =>
    (overlay.get(path) ?? starter.get(path))?.content.equals(readFileSync(join(solution, path))) === true;
  const completesFile = [...starter.keys()].some(
    (path) => isFile(join(solution, path)) && !isUnchanged(path),
  );
  return completesFile && sourcesIn(solution).every(isUnchanged);
}

/** Relative to the folder. */
function sourcesIn(folder: string): readonly string[] {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return paths.filter((path) => isSource(path) && isFile(join(folder, path)));
}

function realFolder(field: keyof Rubric, folder: string): string {
  if (!isFolder(folder)) throw new UsageError(message('rubric.no-folder', { field, folder }));
  return realpathSync(folder);
}

/** A function's file, relative to the rubric. */
export function fileOf(test: string): string {
  return normalize(functionNamed(test)!.file);
}
