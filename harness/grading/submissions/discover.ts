/**
 * Finds the submissions among paths: folders, archives, or folders that contain them. A submission is named after
 * its folder or archive, not by its submission.json, which students copy from the hand-out.
 */
import { statSync, type Stats } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { archiveExtension, archivesIn, foldersIn, namesIn } from './folders.ts';
import { platformName } from './platformNames.ts';

export interface SubmissionSource {
  readonly name: string;
  /** Absolute path. */
  readonly path: string;
  readonly isArchive: boolean;
}

const manifest = 'submission.json';

/** The submission layout that a rubric expects. */
interface Layout {
  readonly programs: readonly string[];
  /** Lower-case file names. A folder that contains any of them is a program. */
  readonly markers: readonly string[];
}

function layoutOf(programs: readonly string[], files: readonly string[]): Layout {
  return { programs, markers: [manifest, ...files.map((path) => path.toLowerCase().split('/', 1)[0] ?? '')] };
}

/**
 * `programs` names the subfolders that together form one submission. With `single`, every folder is one submission
 * regardless of its contents. `files` identifies a program that has no submission.json. Throws UsageError for a
 * missing path.
 */
export function discoverSubmissions(
  paths: readonly string[],
  programs: readonly string[],
  single: boolean = false,
  files: readonly string[] = [],
): { readonly submissions: readonly SubmissionSource[]; readonly skipped: readonly string[] } {
  const layout = layoutOf(programs, files);
  const skipped: string[] = [];
  const found = paths.flatMap((given) => {
    const path = resolve(given);
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) throw new UsageError(`no such file or folder: ${path}`);
    const source = submissionAt(path, stats);
    if (source === null) {
      skipped.push(path);
      return [];
    }
    const isSingle = source.isArchive || single || platformName(source.name) !== undefined;
    const inside = isSingle ? [] : submissionsInside(source.path, layout, paths.length === 1);
    return inside.length > 0 ? inside : [unwrapArchive(source, layout)];
  });
  return { submissions: withUniqueNames(distinct(found)), skipped };
}

/** Whether the folder holds at least two submissions. */
export function isClass(folder: string, programs: readonly string[], files: readonly string[]): boolean {
  const layout = layoutOf(programs, files);
  const inside = submissionsInside(folder, layout, true);
  return inside.filter(({ path, isArchive }) => isArchive || containsProgram(path, layout)).length > 1;
}

function submissionAt(path: string, stats: Stats): SubmissionSource | null {
  const name = basename(path);
  if (stats.isDirectory()) return isOutputFolder(path) ? null : { name, path, isArchive: false };
  if (name.toLowerCase() === manifest) return submissionAt(dirname(path), statSync(dirname(path)));
  return archiveExtension.test(name)
    ? { name: name.replace(archiveExtension, ''), path, isArchive: true }
    : null;
}

/** Whether `grade` or `jepsen` wrote this folder. */
function isOutputFolder(folder: string): boolean {
  const names = namesIn(folder);
  const containsRuns = names.includes('latest') && names.some((name) => /^\d{4}-\d\d-\d\dT/.test(name));
  return (containsRuns || names.includes('gradebook.json')) && !containsProgram(folder, layoutOf([], []));
}

/**
 * The submissions in a class folder. If several paths were given, a folder with a single submission inside is
 * probably a student who nested their work, so a class needs at least two. If this is the only path, one is enough.
 */
function submissionsInside(folder: string, layout: Layout, isOnlyPath: boolean): readonly SubmissionSource[] {
  if (isProgram(folder, layout)) return [];
  const folders = foldersIn(folder);
  if (folders.some((name) => layout.programs.includes(name.toLowerCase()))) return [];
  const archives = archivesIn(folder);
  const submissionFolders = folders.filter((name) => isSubmission(join(folder, name), layout, isOnlyPath));
  if (submissionFolders.length + archives.length < (isOnlyPath ? 1 : 2)) return [];
  return [...folders, ...archives].flatMap((name) => {
    const path = join(folder, name);
    const found = submissionAt(path, statSync(path));
    return found === null ? [] : unwrapArchive(found, layout);
  });
}

/** Learning platforms put each archive in a folder named after the student. Keep that name. */
function unwrapArchive(found: SubmissionSource, layout: Layout): SubmissionSource {
  if (found.isArchive || containsProgram(found.path, layout)) return found;
  const [only, other] = archivesIn(found.path);
  return only === undefined || other !== undefined
    ? found
    : { ...found, path: join(found.path, only), isArchive: true };
}

/** In a submission with several programs, the manifests are one level down. */
function isSubmission(folder: string, layout: Layout, isOnlyPath: boolean): boolean {
  if (isOnlyPath && archivesIn(folder).length === 1) return true;
  return layout.programs.length > 0 || isOnlyPath
    ? containsProgram(folder, layout)
    : isProgram(folder, layout);
}

function containsProgram(folder: string, layout: Layout): boolean {
  return isProgram(folder, layout) || namesIn(folder).some((name) => isProgram(join(folder, name), layout));
}

function isProgram(folder: string, { markers }: Layout): boolean {
  return namesIn(folder).some((name) => markers.includes(name.toLowerCase()));
}

function distinct(found: readonly SubmissionSource[]): readonly SubmissionSource[] {
  return [...new Map(found.map((one) => [one.path, one])).values()];
}

/** Duplicate names get their parent folder as a prefix, then a number. */
function withUniqueNames(found: readonly SubmissionSource[]): readonly SubmissionSource[] {
  const count = (name: string): number => found.filter((other) => other.name === name).length;
  const named = found.map((one) =>
    count(one.name) === 1 ? one : { ...one, name: `${basename(dirname(one.path))}-${one.name}` },
  );
  const seen = new Map<string, number>();
  return named.map((one) => {
    const copy = (seen.get(one.name) ?? 0) + 1;
    seen.set(one.name, copy);
    return copy === 1 ? one : { ...one, name: `${one.name}-${copy}` };
  });
}

/** Resolves a comma-separated list. Names may contain commas, so the longest match wins. Throws UsageError. */
export function selectByName(
  list: string,
  submissions: readonly SubmissionSource[],
): readonly SubmissionSource[] {
  const parts = list.split(',');
  const chosen: SubmissionSource[] = [];
  for (let from = 0; from < parts.length;) {
    let to = parts.length;
    let found: SubmissionSource | undefined;
    for (; to > from; to--) {
      const name = parts.slice(from, to).join(',').trim();
      found = submissions.find((one) => one.name === name);
      if (found !== undefined) break;
    }
    if (found === undefined)
      throw new UsageError(
        `--only ${parts[from]?.trim()}: no such submission. Available: ${submissions.map(({ name }) => name).join('; ')}`,
      );
    chosen.push(found);
    from = to;
  }
  return chosen;
}
