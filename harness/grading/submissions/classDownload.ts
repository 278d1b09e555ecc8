/**
 * Finds the submissions of a class, opening downloads from Moodle, Canvas and Gradescope, packed or not. Every
 * file that it meets is either used or left over.
 */
import { createHash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { type as systemName } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { HarnessError, UsageError } from '../../contract/exit.ts';
import type { LeftOver } from '../../contract/grading.ts';
import { message, phraseOfError } from '../../contract/messages/index.ts';
import { compareNames } from '../../text/nameOrder.ts';
import { isMachineError } from '../machineFailure.ts';
import { indexOf, type ArchiveIndex } from './archiveIndex.ts';
import { listingOf, stemOf } from './archives.ts';
import { discoverSubmissions, isClass, withUniqueNames, type SubmissionSource } from './discover.ts';
import { archiveExtension, isFolder, withoutWrappers } from './folders.ts';
import { isExport, isInWrappedExport, metadataName, submittersByPath } from './gradescopeExport.ts';
import { entriesIn, isDownload, isEntry, type Layout } from './layout.ts';
import { BadFiles } from './limits.ts';
import { platformName } from './platformNames.ts';
import { unpack } from './unpack.ts';
import { holdsOneProgram, programsInFiles, programsInFolder, type Found } from './uploads.ts';

export interface FoundClass {
  readonly submissions: readonly SubmissionSource[];
  readonly leftOver: readonly LeftOver[];
  /** The files and folders that were used or left over. */
  readonly files: number;
}

export interface Search {
  readonly layout: Layout;
  /** The absolute path of the grading output folder. */
  readonly out: string;
  /** The only folder that is written to. Default: `out`. */
  readonly scratch?: string;
  /** Every path is one submission, regardless of its contents. */
  readonly single?: boolean;
  readonly signal?: AbortSignal | undefined;
}

/** Throws UsageError, Interrupted, or HarnessError if the machine cannot open an archive of the class. */
export async function findSubmissions(paths: readonly string[], search: Search): Promise<FoundClass> {
  const given = [...new Set(paths.map((path) => resolve(path)))];
  const [only, other] = given;
  const isOnlyPath = only !== undefined && other === undefined;
  const opened = isOnlyPath && search.single !== true ? [(await openIfClass(only, search)) ?? only] : given;
  const all = await findAmong(opened, search, isOnlyPath);
  const leftOver = all.flatMap((found) => found.leftOver);
  const submissions = all.flatMap((found) => found.submissions);
  const [sole, classmate] = submissions;
  // What cannot be read of the only archive may be the rest of a class.
  if (sole !== undefined && classmate === undefined && search.single !== true && mayBeClass(sole))
    requireWhole(sole.path, await indexOf(sole.path, search));
  return {
    submissions: withUniqueNames(submissions, systemName() !== 'Linux'),
    leftOver: leftOver.sort((one, next) => compareNames(one.name, next.name)),
    files: all.reduce((sum, { used }) => sum + used, leftOver.length),
  };
}

/** What a student uploaded to a platform never is. */
function mayBeClass({ name, isArchive, submitters }: SubmissionSource): boolean {
  return isArchive && submitters === undefined && platformName(name) === undefined;
}

/** Throws UsageError, or HarnessError if the machine is at fault. */
function requireWhole(path: string, { failure, isWhole }: ArchiveIndex): void {
  if (isWhole) return;
  const error = failure === undefined ? message('archive-cut-short') : phraseOfError(failure);
  throw isMachineError(failure)
    ? new HarnessError(message('cannot-unpack-class', { path, error }))
    : new UsageError(message('class-not-whole', { path, error }));
}

async function findAmong(paths: readonly string[], search: Search, isOnlyPath: boolean): Promise<Found[]> {
  const { layout, out, single = false, signal } = search;
  const named = !single && isDownload(paths, layout) ? paths.filter(isUpload) : [];
  const uploads = isCourseNumbering(named) ? [] : named;
  const metadata = isExport(paths) ? paths.filter((path) => basename(path) === metadataName) : [];
  const others = paths.filter((path) => !uploads.includes(path) && !metadata.includes(path));
  const { submissions, skipped } = discoverSubmissions(others, layout, { single, isOnlyPath, out });
  const all = [
    ...(await findByStudent(uploads, search)),
    { submissions: [], leftOver: skipped.map((path) => ({ name: basename(path) })), used: metadata.length },
  ];
  const exported = submittersByPath(submissions.map(({ path }) => path));
  for (const source of submissions) {
    const submitters = exported.get(source.path);
    const download = single || submitters !== undefined ? undefined : await downloadAt(source, search);
    if (download !== undefined) {
      all.push(...(await findAmong(entriesIn(download), search, false)));
      continue;
    }
    const found = await programsInFolder(
      submitters === undefined ? source : { ...source, submitters },
      layout,
      signal,
    );
    all.push(single ? firstOf(found) : found);
  }
  return all;
}

/**
 * Whether the names only look like Canvas's, as `cs_425_1001_lab.zip` and `cs_425_1002_lab.zip` do. A download has each
 * student's latest attempt, so it is rare for one student to have two archives of the same name.
 */
function isCourseNumbering(uploads: readonly string[]): boolean {
  const archives = uploads
    .flatMap((path) => platformName(basename(path)) ?? [])
    .filter(({ platform, upload }) => platform === 'canvas' && archiveExtension.test(upload));
  const keys = archives.map(({ prefix, upload }) => `${prefix}/${stemOf(upload)}`.toLowerCase());
  const repeating = new Set(
    archives.filter((_, at) => keys.indexOf(keys[at]!) < at).map(({ prefix }) => prefix),
  );
  return 2 * archives.filter(({ prefix }) => repeating.has(prefix)).length > archives.length;
}

function firstOf({ submissions, leftOver, used }: Found): Found {
  const others = submissions.slice(1).map(({ path }) => ({ name: basename(path) }));
  return {
    submissions: submissions.slice(0, 1),
    leftOver: [...leftOver, ...others],
    used: used - others.length,
  };
}

/** Canvas writes no folders, so a folder with such a name is a submission of its own. */
function isUpload(path: string): boolean {
  const platform = platformName(basename(path))?.platform;
  return platform === 'moodle' || (platform === 'canvas' && !isFolder(path));
}

async function findByStudent(
  uploads: readonly string[],
  { layout, signal }: Search,
): Promise<readonly Found[]> {
  const byStudent = new Map<string, string[]>();
  for (const path of uploads) {
    const key = join(dirname(path), platformName(basename(path))?.prefix ?? '');
    byStudent.set(key, [...(byStudent.get(key) ?? []), path]);
  }
  const all: Found[] = [];
  for (const [key, paths] of byStudent) {
    const owner = basename(key);
    const folder = paths.find((path) => /_assignsubmission_file_?$/.test(path) && isFolder(path));
    if (folder === undefined) {
      all.push(await programsInFiles(owner, paths, layout, signal));
      continue;
    }
    const leftOver = paths.filter((path) => path !== folder).map((path) => ({ name: basename(path), owner }));
    const found = await programsInFolder(
      { name: basename(folder), path: folder, isArchive: false },
      layout,
      signal,
    );
    all.push({ ...found, leftOver: [...found.leftOver, ...leftOver] });
  }
  return all;
}

/** The folder of the download, if the source is one. What a student uploaded to a platform never is. */
async function downloadAt(
  { name, path, isArchive }: SubmissionSource,
  search: Search,
): Promise<string | undefined> {
  const { layout, out, scratch = out } = search;
  if (platformName(name) !== undefined) return undefined;
  if (!isArchive) return isDownload(entriesIn(path), layout) ? path : undefined;
  // Bounds the nesting of archives.
  if (path.startsWith(join(scratch, 'downloads'))) return undefined;
  // An unreadable archive is reported later, as a problem with that submission, unless it starts like a download.
  const index = await indexOf(path, search);
  const inside = index.paths;
  const top = new Set(inside.map((inner) => /^(?:\.\/)?([^/]*\/?)/.exec(inner)?.[1] ?? ''));
  const entries = [...top].filter((entry) => entry !== '' && isEntry(basename(entry)));
  const paths = entries.map((entry) => join(path, entry));
  // Gradescope's archive has one folder around everything.
  const isWrappedExport =
    entries.length === 1 &&
    (index.isWhole ? inside.includes(`${entries[0]}${metadataName}`) : inside.some(isInWrappedExport));
  if (!isWrappedExport && !isDownload(paths, layout)) return undefined;
  requireWhole(path, index);
  return unpackClass(path, search).catch((error: unknown) => {
    if (!(error instanceof BadFiles)) throw error;
    throw new UsageError(message('unpack-yourself', { path, error: phraseOfError(error) }));
  });
}

/** An archive that is the only path may be a compressed folder of submissions. Returns that folder. */
async function openIfClass(path: string, search: Search): Promise<string | undefined> {
  const { layout, signal } = search;
  if (!archiveExtension.test(path) || isFolder(path) || platformName(basename(path)) !== undefined)
    return undefined;
  requireWhole(path, await indexOf(path, search));
  try {
    const folder = await unpackClass(path, search);
    const inner = withoutWrappers(folder);
    const found = [folder, inner].find((candidate) => isDownload(entriesIn(candidate), layout));
    if (found !== undefined || isClass(inner, layout)) return found ?? inner;
  } catch (error) {
    const listing = await listingOf(path, layout, signal);
    // A single program is withheld if unpacking fails again. A class must not be mistaken for one.
    if (!(error instanceof BadFiles) && !holdsOneProgram(listing)) throw error;
    const { programs, hasArchives } = listing;
    // One student hands in as many programs as the rubric names, or one.
    if (hasArchives || programs > Math.max(1, layout.programs.length))
      throw new UsageError(message('unpack-yourself', { path, error: phraseOfError(error) }));
  }
  rmSync(folderFor(path, search), { recursive: true, force: true });
  return undefined;
}

/** Throws BadFiles, UnsupportedArchive, Interrupted or HarnessError. */
async function unpackClass(path: string, search: Search): Promise<string> {
  const folder = folderFor(path, search);
  rmSync(folder, { recursive: true, force: true });
  await unpack(path, folder, search).catch((error: unknown) => {
    rmSync(folder, { recursive: true, force: true });
    throw isMachineError(error)
      ? new HarnessError(message('cannot-unpack-class', { path, error: phraseOfError(error) }))
      : error;
  });
  return folder;
}

function folderFor(archive: string, { out, scratch = out }: Search): string {
  return join(scratch, 'downloads', createHash('sha256').update(archive).digest('hex').slice(0, 8));
}
