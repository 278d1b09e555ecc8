/**
 * Every node runs in its own copy of the submission, so nodes cannot communicate through files and the
 * original stays unchanged.
 */
import {
  constants,
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  statSync,
  symlinkSync,
  utimesSync,
  type Stats,
} from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { HarnessError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import type { SharedPackages } from './sharedPackages.ts';

/** Names that are never copied. */
const excludedNames = new Set(['.git']);
const filesMax = 100_000;
const bytesMax = 2 * 1024 ** 3;

interface CopyState {
  readonly root: string;
  /** The folders that receive the copies; they may be inside the source. */
  readonly except: readonly string[];
  readonly packages: SharedPackages | undefined;
  readonly keepsLinks: boolean;
  files: number;
  bytes: number;
}

/**
 * Copies a folder, preserving modes, times and symlinks. Skips special files and the paths in `except`. `keepsLinks`: the copy
 * is for a sandbox, which must not get an outside file by linking to it.
 */
export function copyFolder(
  from: string,
  to: string,
  except: readonly string[],
  packages?: SharedPackages,
  { keepsLinks = false } = {},
): void {
  try {
    mkdirSync(to, { recursive: true });
    // Compare real paths. Otherwise a folder that is reachable by two paths could be copied into its own copy
    // forever.
    const [root = '', ...rest] = [from, ...except].map((path) =>
      existsSync(path) ? realpathSync(path) : resolve(path),
    );
    copyInto(root, to, { root, except: rest, packages, keepsLinks, files: 0, bytes: 0 });
  } catch (error) {
    if (error instanceof HarnessError) throw error;
    throw new HarnessError(message('copy-failed', { error: (error as Error).message }));
  }
}

function copyInto(from: string, to: string, state: CopyState): void {
  mkdirSync(to, { recursive: true });
  for (const name of readdirSync(from)) {
    const [source, target] = [join(from, name), join(to, name)];
    if (excludedNames.has(name) || state.except.includes(source)) continue;
    const found = lstatSync(source);
    if (found.isDirectory()) copyInto(source, target, state);
    else if (found.isSymbolicLink()) copyLink(source, target, state);
    else if (found.isFile()) copyOne(source, target, found, state);
  }
}

/** A symlink within the folder points into the copy. A symlink to a file outside it is replaced by that file. */
function copyLink(link: string, to: string, state: CopyState): void {
  const found = statSync(link, { throwIfNoEntry: false });
  const target = found === undefined ? resolve(dirname(link), readlinkSync(link)) : realpathSync(link);
  const isExternal = relative(state.root, target).split(sep, 1)[0] === '..';
  if (isExternal && !state.keepsLinks && found?.isFile() === true) copyOne(target, to, found, state);
  // Make it relative: an absolute target would point to the original.
  else symlinkSync(isExternal ? target : relative(dirname(link), target) || '.', to);
}

function copyOne(from: string, to: string, found: Stats, state: CopyState): void {
  state.files += 1;
  state.bytes += found.size;
  if (state.files > filesMax || state.bytes > bytesMax)
    throw new HarnessError(message('too-large-to-copy', { root: state.root, filesMax }));
  if (state.packages?.share(from, found, relative(state.root, from), to) === true) return;
  copyFileSync(from, to, constants.COPYFILE_FICLONE);
  // Caches such as Python bytecode depend on modification times.
  utimesSync(to, found.atimeMs / 1000, found.mtimeMs / 1000);
}

/** The working copy of a node in a run folder. */
export function copyOf(runFolder: string, node: string): string {
  return join(runFolder, 'nodes', node, 'copy');
}
