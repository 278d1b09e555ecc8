/**
 * Finds the submissions among paths: folders, archives, or folders that contain them. A submission is named after
 * its folder or archive, not by its submission.json, which students copy from the hand-out.
 */
import { lstatSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import type { Submitter } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import { pointToPackagedExample } from '../../targets/packagedExample.ts';
import { archiveExtension, archivesIn, foldersIn, isFolder, namesIn } from './folders.ts';
import { isExported } from './gradescopeExport.ts';
import {
  entriesIn,
  holdsWork,
  isDownload,
  isNearProgram,
  isProgram,
  layoutOf,
  type Layout,
} from './layout.ts';
import { platformName } from './platformNames.ts';

export interface SubmissionSource {
  readonly name: string;
  /** Absolute path. */
  readonly path: string;
  readonly isArchive: boolean;
  /** If present, the submission is a folder that must be assembled from these, and `path` need not exist. */
  readonly parts?: readonly Part[];
  /** Who handed it in, if its platform says so. */
  readonly submitters?: readonly Submitter[];
  /** Set if it is assembled from single files of a Moodle download, since its name then does not show the platform. */
  readonly moodlePrefix?: string;
}

export interface Part {
  readonly path: string;
  /** Its name in the submission's folder. */
  readonly name: string;
  /** It is an archive, and `name` is the folder for its contents. */
  readonly isUnpacked?: boolean;
  /** Folders of the archive that commands name, so that they are not mere wrappers. */
  readonly kept?: readonly string[];
}

export interface DiscoveryOptions {
  /** Every folder is one submission, regardless of its contents. */
  readonly single?: boolean;
  readonly isOnlyPath?: boolean;
  /** The absolute path of the grading output folder. */
  readonly out?: string;
}

/** Throws UsageError. */
export function requirePaths(paths: readonly string[]): void {
  const absent = paths.find((path) => lstatSync(path, { throwIfNoEntry: false }) === undefined);
  if (absent === undefined) return;
  pointToPackagedExample(absent);
  throw new UsageError(message('no-such-path', { path: resolve(absent) }));
}

/** A platform's download is returned as if it were one submission. Throws UsageError for a missing path. */
export function discoverSubmissions(
  paths: readonly string[],
  layout: Layout,
  { single = false, isOnlyPath = paths.length === 1, out }: DiscoveryOptions = {},
): { readonly submissions: readonly SubmissionSource[]; readonly skipped: readonly string[] } {
  requirePaths(paths);
  // A class may be graded into its own folder.
  const own = isOnlyPath && resolve(paths[0] ?? '') === out ? undefined : out;
  const given = paths.map((path) => resolve(path));
  const areSingle = single || areStudents(given, layout, own);
  const candidates = given.flatMap((path) => {
    const isFromPlatform = platformName(basename(path)) !== undefined || isExported(path);
    const isSingle = areSingle || isFromPlatform || isOutputFolder(path, own);
    return !isSingle && isClassFolder(path, layout, isOnlyPath) ? entriesIn(path) : [path];
  });
  const found = candidates.map((path) => submissionAt(path, own));
  return {
    submissions: distinct(found.filter((source) => source !== null)),
    skipped: candidates.filter((path, at) => found[at] === null && path !== out),
  };
}

/** Whether the folder holds at least two submissions, or a download. */
export function isClass(folder: string, layout: Layout): boolean {
  if (!isClassFolder(folder, layout, true)) return false;
  const entries = entriesIn(folder);
  if (entries.some((path) => isDownload(entriesIn(path), layout))) return true;
  return entries.filter((path) => archiveExtension.test(path) || holdsWork(path, layout)).length > 1;
}

/**
 * Whether the paths are all the work in one folder, as in `class/*`, and at least half of them are single submissions.
 * A folder among them with two programs is then a student's, not another class.
 */
function areStudents(paths: readonly string[], layout: Layout, out: string | undefined): boolean {
  const [parent, other] = new Set(paths.map((path) => dirname(path)));
  if (parent === undefined || other !== undefined) return false;
  const work = entriesIn(parent).filter((path) => submissionAt(path, out)?.path === path);
  if (work.length < 2 || !work.every((path) => paths.includes(path))) return false;
  const classes = work.filter((path) => isClassFolder(path, layout, false));
  // A folder with more submissions than there are beside it, such as a class next to a late archive, is a class.
  const sizeOf = (folder: string): number => submissionsIn(folder, layout, false).length;
  return 2 * classes.length <= work.length && classes.every((folder) => sizeOf(folder) <= work.length);
}

function submissionAt(path: string, out: string | undefined): SubmissionSource | null {
  const name = basename(path);
  if (isFolder(path)) return isOutputFolder(path, out) ? null : { name, path, isArchive: false };
  if (name.toLowerCase() === 'submission.json') return submissionAt(dirname(path), out);
  return archiveExtension.test(name)
    ? { name: name.replace(archiveExtension, ''), path, isArchive: true }
    : null;
}

/** Whether `grade` or `jepsen` wrote this folder. */
function isOutputFolder(folder: string, out: string | undefined): boolean {
  const names = namesIn(folder);
  const containsRuns = names.includes('latest') && names.some((name) => /^\d{4}-\d\d-\d\dT/.test(name));
  return containsRuns || names.includes('gradebook.json')
    ? !isNearProgram(folder, layoutOf())
    : folder === out;
}

/**
 * If several paths were given, a folder with a single submission inside is probably a student who nested their work,
 * so a class needs at least two. If this is the only path, one is enough.
 */
function isClassFolder(folder: string, layout: Layout, isOnlyPath: boolean): boolean {
  if (isProgram(folder, layout) || isDownload(entriesIn(folder), layout)) return false;
  const folders = foldersIn(folder);
  if (folders.some((name) => layout.programs.includes(name.toLowerCase()))) return false;
  if (submissionsIn(folder, layout, isOnlyPath).length >= (isOnlyPath ? 1 : 2)) return true;
  // Every student may have put their program further down.
  return isOnlyPath && folders.filter((name) => holdsWork(join(folder, name), layout)).length > 1;
}

function submissionsIn(folder: string, layout: Layout, isOnlyPath: boolean): readonly string[] {
  const folders = foldersIn(folder).filter((name) => isSubmission(join(folder, name), layout, isOnlyPath));
  return [...folders, ...archivesIn(folder)];
}

/** In a submission with several programs, the manifests are one level down. */
function isSubmission(folder: string, layout: Layout, isOnlyPath: boolean): boolean {
  if (isOnlyPath && (archivesIn(folder).length === 1 || isDownload(entriesIn(folder), layout))) return true;
  return layout.programs.length > 0 || isOnlyPath ? isNearProgram(folder, layout) : isProgram(folder, layout);
}

function distinct(found: readonly SubmissionSource[]): readonly SubmissionSource[] {
  return [...new Map(found.map((one) => [one.path, one])).values()];
}

/**
 * Duplicate names get their parent folder as a prefix, then a number. Each name becomes a folder, and the usual disks of macOS and
 * Windows take `Ana` and `ana` for the same.
 */
export function withUniqueNames(
  found: readonly SubmissionSource[],
  ignoresCase = false,
): readonly SubmissionSource[] {
  const keyOf = (name: string): string => (ignoresCase ? name.normalize().toLowerCase() : name);
  const count = (name: string): number => found.filter((other) => keyOf(other.name) === keyOf(name)).length;
  // A prefix would hide whose file it is.
  const isKept = ({ name }: SubmissionSource): boolean =>
    count(name) === 1 || platformName(name) !== undefined;
  const named = found.map((one) =>
    isKept(one) ? one : { ...one, name: `${basename(dirname(one.path))}-${one.name}` },
  );
  const taken = new Set<string>();
  return named.map((one) => {
    let { name } = one;
    for (let copy = 2; taken.has(keyOf(name)); copy++) name = `${one.name}-${copy}`;
    taken.add(keyOf(name));
    return { ...one, name };
  });
}
