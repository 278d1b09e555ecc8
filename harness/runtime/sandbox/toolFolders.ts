/**
 * Finds tools outside the system folders: version managers, virtual environments and `pip install --user`
 * packages. A sandbox exposes them read-only, without the rest of the home folder.
 */
import { existsSync, readFileSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { basename, delimiter, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { isInOrdeal } from './ownPackage.ts';
import { isToolchainPrefix } from './toolchainPrefix.ts';
import { userPackages } from './userPackages.ts';

/** The user's environment. */
export interface Machine {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly home: string;
  /** Private paths. A folder that contains a private path is never exposed in full. */
  readonly hidden: readonly string[];
}

/** The installations on the PATH, and the user's packages. */
export function toolFolders(machine: Machine): readonly string[] {
  const { env, home } = machine;
  const onPath = (env['PATH'] ?? '')
    .split(delimiter)
    .flatMap((folder) => prefixOf(folder, machine) ?? [folder]);
  const packages = Object.values(userPackages(env, home))
    .flatMap((value) => value.split(delimiter))
    .flatMap((folder) => partsOf(folder, machine) ?? [folder]);
  return exposable([...onPath, ...packages], machine);
}

/** What a script or a build may start, and version managers install as links. */
const linkedCommands = ['python3', 'python', 'node', 'go', 'java', 'mvn', 'ruby'];

/** All that a sandbox shows for a command that starts with `program`. A linked folder is listed under both of its paths. */
export function installationsFor(program: string, machine: Machine): readonly string[] {
  const linked = [program, ...linkedCommands].flatMap((name) => programFolders(name, machine));
  const folders = [...new Set([...toolFolders(machine), ...linked])];
  return [...new Set([...folders, ...folders.map(realPathOf)])];
}

/**
 * The installations that a program needs: that of each link on the way to it, and the base of a virtual environment. A
 * submission can name any path, so of a program that is neither on the PATH nor in a toolchain, only the file is shown.
 */
export function programFolders(program: string, machine: Machine): readonly string[] {
  const path = (machine.env['PATH'] ?? '').split(delimiter);
  const candidates = program.includes('/') ? [program] : path.map((folder) => join(folder, program));
  const found = candidates.find((place) => isAbsolute(place) && isFile(place));
  if (found === undefined) return [];
  const isOnPath = path.some((folder) => resolve(folder) === dirname(found));
  const files = [...new Set([found, ...basePythonOf(found)].flatMap((one) => linksFrom(one)))];
  const shown = files.flatMap(
    (file) => prefixOf(dirname(file), machine) ?? [isOnPath ? dirname(file) : file],
  );
  return exposable(shown, machine).filter((place) => !isInOrdeal(place) || isToolchainPrefix(place));
}

function isFile(path: string): boolean {
  return orElse(() => statSync(path).isFile(), false);
}

/** Every path by which an existing file is reached, from this one to the real one. */
function linksFrom(path: string, earlier: readonly string[] = []): readonly string[] {
  const folder = realPathOf(dirname(path));
  const target = orElse(() => resolve(folder, readlinkSync(path)), undefined);
  const paths = [...earlier, path, join(folder, basename(path))];
  return target === undefined || paths.includes(target) ? paths : linksFrom(target, paths);
}

/** A virtual environment has no standard library, and its interpreter may be a copy. Empty for other programs. */
function basePythonOf(program: string): readonly string[] {
  const file = join(dirname(program), '..', 'pyvenv.cfg');
  const settings = orElse(() => (isFile(file) ? readFileSync(file, 'utf8') : ''), '');
  const [, home] = /^home *= *(.+)/m.exec(settings) ?? [];
  if (home === undefined) return [];
  const [, version = '3'] = /^version\w* *= *(\d+\.\d+)/m.exec(settings) ?? [];
  return ['python3', `python${version}`].map((name) => join(home, name)).filter((path) => existsSync(path));
}

function realPathOf(path: string): string {
  return orElse(() => realpathSync.native(path), path);
}

/** The existing node_modules folders that Node searches in the ancestors of `folder`. */
export function packagesAbove(folder: string): readonly string[] {
  const parent = dirname(folder);
  const packages = join(parent, 'node_modules');
  return [...(existsSync(packages) ? [packages] : []), ...(parent === folder ? [] : packagesAbove(parent))];
}

/** `~/.nvm/versions/node/v20/bin` needs its sibling folders; `~/bin` and `teaching/bin` do not, and get undefined. */
function prefixOf(folder: string, machine: Machine): readonly string[] | undefined {
  const prefix = dirname(folder);
  if (!/^(s?bin|shims)$/.test(basename(folder)) || isPrivate(prefix, machine)) return undefined;
  return partsOf(prefix, machine) ?? (isToolchainPrefix(prefix) ? [prefix] : undefined);
}

/** `~/.local` and GOPATH also contain private data, so only parts are exposed. Undefined for other folders. */
function partsOf(folder: string, { env, home }: Machine): readonly string[] | undefined {
  const parts: Readonly<Record<string, readonly string[]>> = {
    [join(home, '.local')]: ['bin', 'lib'],
    [env['GOPATH'] ?? join(home, 'go')]: ['bin', 'pkg'],
  };
  return parts[folder]?.map((part) => join(folder, part));
}

function exposable(folders: readonly string[], machine: Machine): readonly string[] {
  const isExposable = (folder: string): boolean =>
    isAbsolute(folder) && !isPrivate(folder, machine) && existsSync(folder);
  return [...new Set(folders.filter(isExposable).map((folder) => resolve(folder)))];
}

function isPrivate(folder: string, { hidden }: Machine): boolean {
  const real = realPathOf(folder);
  return hidden.some((place) => contains(folder, place) || contains(real, realPathOf(place)));
}

/** Whether `place` is `folder` or is inside it. */
export function contains(folder: string, place: string): boolean {
  const [first] = relative(folder, place).split('/', 1);
  return first !== '..';
}
