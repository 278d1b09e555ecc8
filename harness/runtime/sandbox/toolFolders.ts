/**
 * Programs and packages that are no part of the system: version managers of languages, virtual environments, what `pip install
 * --user` has installed. A sandbox shows them, read-only, and nothing else of the home folder that they lie in.
 */
import { existsSync, realpathSync } from 'node:fs';
import { basename, delimiter, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { userPackages } from './userPackages.ts';

/** Whose programs they are. */
export interface Machine {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly home: string;
  /** No folder that holds one of these is shown as a whole. */
  readonly hidden: readonly string[];
}

/** Where the programs on the path are, with what belongs to them, and the packages of the user. */
export function toolFolders(machine: Machine): readonly string[] {
  const { env, home } = machine;
  const onPath = (env['PATH'] ?? '').split(delimiter).flatMap((folder) => toolOf(folder, machine));
  const packages = Object.values(userPackages(env, home))
    .flatMap((value) => value.split(delimiter))
    .flatMap((folder) => partsOf(folder, machine));
  return shown([...onPath, ...packages], machine);
}

/** Where a program really is, with what belongs to it. */
export function programFolders(program: string, machine: Machine): readonly string[] {
  const path = (machine.env['PATH'] ?? '').split(delimiter);
  const places = isAbsolute(program) ? [program] : path.map((folder) => join(folder, program));
  const found = places.find((place) => existsSync(place));
  if (found === undefined) return [];
  const folders = [found, realpathSync(found)].map(dirname);
  return shown(
    folders.flatMap((folder) => toolOf(folder, machine)),
    machine,
  );
}

/** Where Node looks for packages on its way up from a folder. */
export function packagesAbove(folder: string): readonly string[] {
  const parent = dirname(folder);
  const packages = join(parent, 'node_modules');
  return [...(existsSync(packages) ? [packages] : []), ...(parent === folder ? [] : packagesAbove(parent))];
}

/** `~/.nvm/versions/node/v20/bin` needs what lies beside it; `~/bin` does not. */
function toolOf(folder: string, machine: Machine): readonly string[] {
  const whole = dirname(folder);
  const isTool = /^(s?bin|shims)$/.test(basename(folder)) && !isPrivate(whole, machine);
  return isTool ? partsOf(whole, machine) : [folder];
}

/** Two folders hold programs, and much else. */
function partsOf(folder: string, { env, home }: Machine): readonly string[] {
  const parts: Readonly<Record<string, readonly string[]>> = {
    [join(home, '.local')]: ['bin', 'lib'],
    [env['GOPATH'] ?? join(home, 'go')]: ['bin', 'pkg'],
  };
  return parts[folder]?.map((part) => join(folder, part)) ?? [folder];
}

function shown(folders: readonly string[], machine: Machine): readonly string[] {
  const isShown = (folder: string): boolean =>
    isAbsolute(folder) && !isPrivate(folder, machine) && existsSync(folder);
  return [...new Set(folders.filter(isShown).map((folder) => resolve(folder)))];
}

function isPrivate(folder: string, { hidden }: Machine): boolean {
  return hidden.some((place) => holds(folder, place));
}

/** Whether the place is in the folder, or the folder itself. */
export function holds(folder: string, place: string): boolean {
  const [first] = relative(folder, place).split('/', 1);
  return first !== '..';
}
