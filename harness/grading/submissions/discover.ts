/**
 * Finds the submissions among paths: folders, archives, or folders that contain them. A submission is named after
 * its folder or archive, not by its submission.json, which students copy from the hand-out.
 */
import { readdirSync, statSync, type Stats } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { orElse } from '../../contract/orElse.ts';

export interface SubmissionSource {
  readonly name: string;
  /** Absolute. */
  readonly path: string;
  readonly isArchive: boolean;
}

/** Includes formats that cannot be unpacked, so that the student gets an error instead of being left out. */
const archive = /\.(zip|tgz|tar(\.(gz|bz2|xz|zst))?|rar|7z)$/i;
const manifest = 'submission.json';

/**
 * `programs` names the subfolders that together form one submission. With `single`, every folder is one submission
 * whatever it contains. Throws UsageError for a missing path.
 */
export function discoverSubmissions(
  paths: readonly string[],
  programs: readonly string[],
  single: boolean = false,
): { readonly submissions: readonly SubmissionSource[]; readonly skipped: readonly string[] } {
  const skipped: string[] = [];
  const found = paths.flatMap((given) => {
    const path = resolve(given);
    const state = statSync(path, { throwIfNoEntry: false });
    if (state === undefined) throw new UsageError(`no such file or folder: ${path}`);
    const own = submissionAt(path, state);
    if (own === null) {
      skipped.push(path);
      return [];
    }
    const inside = own.isArchive || single ? [] : submissionsInside(own.path, programs, paths.length === 1);
    return inside.length > 0 ? inside : [unwrapArchive(own)];
  });
  return { submissions: withUniqueNames(distinct(found)), skipped };
}

function submissionAt(path: string, state: Stats): SubmissionSource | null {
  const name = basename(path);
  if (state.isDirectory()) return isOutputFolder(path) ? null : { name, path, isArchive: false };
  if (name.toLowerCase() === manifest) return submissionAt(dirname(path), statSync(dirname(path)));
  return archive.test(name) ? { name: name.replace(archive, ''), path, isArchive: true } : null;
}

/** Whether `grade` or `jepsen` wrote this folder. */
function isOutputFolder(folder: string): boolean {
  const names = namesIn(folder);
  const holdsRuns = names.includes('latest') && names.some((name) => /^\d{4}-\d\d-\d\dT/.test(name));
  return (holdsRuns || names.includes('gradebook.json')) && !holdsManifest(folder);
}

/** Never submissions. macOS adds `__MACOSX` to its archives. */
const ignored = /^(\..*|__MACOSX|__pycache__|node_modules)$/;

/**
 * The submissions in a folder that holds a class. Among several paths, a folder with one submission inside is
 * probably a student who nested their work, so it takes two to make a class. For the only path, one is enough.
 */
function submissionsInside(
  folder: string,
  programs: readonly string[],
  isOnlyPath: boolean,
): readonly SubmissionSource[] {
  const names = namesIn(folder);
  if (names.some((name) => name.toLowerCase() === manifest)) return [];
  const folders = foldersOf(folder, names);
  if (folders.some((name) => programs.includes(name.toLowerCase()))) return [];
  const archives = archivesIn(folder);
  const holding = folders.filter((name) => isSubmission(join(folder, name), programs, isOnlyPath));
  if (holding.length + archives.length < (isOnlyPath ? 1 : 2)) return [];
  return [...folders, ...archives].flatMap((name) => {
    const path = join(folder, name);
    const found = submissionAt(path, statSync(path));
    return found === null ? [] : unwrapArchive(found);
  });
}

/** Learning platforms put each archive in a folder named after the student. Keep that name. */
function unwrapArchive(found: SubmissionSource): SubmissionSource {
  if (found.isArchive || holdsManifest(found.path)) return found;
  const [only, other] = archivesIn(found.path);
  return only === undefined || other !== undefined
    ? found
    : { ...found, path: join(found.path, only), isArchive: true };
}

/** In a submission with several programs, the manifests are one level down. */
function isSubmission(folder: string, programs: readonly string[], isOnlyPath: boolean): boolean {
  if (isOnlyPath && archivesIn(folder).length === 1) return true;
  return programs.length > 0 || isOnlyPath ? holdsManifest(folder) : hasManifest(folder);
}

function holdsManifest(folder: string): boolean {
  return hasManifest(folder) || namesIn(folder).some((name) => hasManifest(join(folder, name)));
}

function archivesIn(folder: string): readonly string[] {
  return namesIn(folder).filter((name) => archive.test(name));
}

function foldersOf(folder: string, names: readonly string[]): readonly string[] {
  return names.filter((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.isDirectory());
}

function hasManifest(folder: string): boolean {
  return namesIn(folder).some((name) => name.toLowerCase() === manifest);
}

/** Empty for a file or an unreadable folder. */
function namesIn(folder: string): readonly string[] {
  return orElse(() => readdirSync(folder).filter((name) => !ignored.test(name)), []);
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
