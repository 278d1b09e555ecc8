/**
 * The search for programs among a user's files, at any depth. A program is a folder that contains a marker, such as
 * submission.json. Everything inside it belongs to it, including other markers and archives.
 */
import { readdirSync, realpathSync, statSync } from 'node:fs';
import { extname, join } from 'node:path';
import { orElse } from '../../base/orElse.ts';

/** What tools and operating systems add. macOS puts `__MACOSX` in its archives. */
export const ignoredName = /^(\..*|__MACOSX|__pycache__|node_modules)$/;

/** A folder that may not be read is reported when it is used, so it need not stop the search for the others. */
const unlistable: readonly string[] = ['ENOENT', 'ENOTDIR', 'ELOOP', 'EACCES', 'EPERM'];

/** The file at the top of a Python virtual environment, whose packages are not the user's programs. */
const environmentMarker = 'pyvenv.cfg';

/** As many as a submission may have. Ends the search of a home folder or a whole disk. */
const entriesMax = 100_000;

export interface SearchResult {
  /** The folders that are programs, outermost first, then by name. */
  readonly programs: readonly string[];
  /** The regular files outside those folders. */
  readonly otherFiles: readonly string[];
}

interface Entry {
  readonly name: string;
  readonly kind: 'file' | 'folder' | 'other';
}

/** A marker is a lower-case name, or an ending such as `*.py`. */
export function matchesMarker(name: string, markers: readonly string[]): boolean {
  const lowerCase = name.toLowerCase();
  const ending = extname(lowerCase);
  return markers.includes(lowerCase) || (ending !== '' && markers.includes(`*${ending}`));
}

/** A link to a program counts as one, but the search goes no further through a link. */
export function searchFolder(root: string, markers: readonly string[]): SearchResult {
  const isLinkedProgram = (path: string): boolean =>
    orElse(() => statSync(path).isDirectory(), false) &&
    listed(() => readdirSync(path)).some((name) => matchesMarker(name, markers));
  const entriesOf = (folder: string): readonly Entry[] =>
    listed(() => readdirSync(folder, { withFileTypes: true })).map((entry) => {
      const { name } = entry;
      if (entry.isFile()) return { name, kind: 'file' };
      return { name, kind: entry.isDirectory() || isLinkedProgram(join(folder, name)) ? 'folder' : 'other' };
    });
  const { programs, otherFiles } = search(root, markers, entriesOf);
  const targets = programs.map((folder) => realpathSync(folder));
  return { programs: programs.filter((_, at) => targets.indexOf(targets[at]!) === at), otherFiles };
}

/** Searches the list of an archive's paths, in which those of folders end with a slash. The root is `.`. */
export function searchPaths(paths: readonly string[], markers: readonly string[]): SearchResult {
  const folders = new Map<string, Map<string, Entry>>();
  for (const path of paths) {
    const names = path.split('/').filter((name) => !['', '.', '..'].includes(name));
    let folder = '.';
    for (const [at, name] of names.entries()) {
      const kind = at < names.length - 1 || path.endsWith('/') ? 'folder' : 'file';
      folders.set(folder, (folders.get(folder) ?? new Map<string, Entry>()).set(name, { name, kind }));
      folder = join(folder, name);
    }
  }
  return search('.', markers, (folder) => [...(folders.get(folder)?.values() ?? [])]);
}

function search(
  root: string,
  markers: readonly string[],
  entriesOf: (folder: string) => readonly Entry[],
): SearchResult {
  const programs: string[] = [];
  const otherFiles: string[] = [];
  const queue = [root];
  let seen = 0;
  for (const folder of queue) {
    if (seen > entriesMax) break;
    const entries = entriesOf(folder).filter(({ name }) => !ignoredName.test(name));
    seen += entries.length;
    if (entries.some(({ name }) => matchesMarker(name, markers))) {
      programs.push(folder);
      continue;
    }
    if (folder !== root && entries.some(({ name }) => name === environmentMarker)) continue;
    for (const { name, kind } of entries.sort((one, other) => (one.name < other.name ? -1 : 1))) {
      if (kind === 'folder') queue.push(join(folder, name));
      if (kind === 'file') otherFiles.push(join(folder, name));
    }
  }
  return { programs, otherFiles };
}

/** Returns an empty list for a file or a forbidden folder. Other failures must not pass for an empty folder. */
export function listed<T>(list: () => T[]): T[] {
  try {
    return list();
  } catch (error) {
    if (unlistable.includes((error as NodeJS.ErrnoException).code ?? '')) return [];
    throw error;
  }
}
