/**
 * Working copies: every node runs in a folder of its own, so that nodes cannot meet in files, and a submission is the
 * same after a run as before.
 */
import {
  chmodSync,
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
import type { SharedPackages } from './sharedPackages.ts';

/** What no program needs to run. */
const leftOut = new Set(['.git']);
const filesMax = 100_000;
const bytesMax = 2 * 1024 ** 3;

interface Copying {
  readonly root: string;
  /** Hold the copies, and may lie inside of what is copied. */
  readonly except: readonly string[];
  readonly packages: SharedPackages | undefined;
  files: number;
  bytes: number;
}

/** Copies a folder with modes, times and links, but for `except`. Sockets and their like are left out. */
export function copyFolder(
  from: string,
  to: string,
  except: readonly string[],
  packages?: SharedPackages,
): void {
  try {
    mkdirSync(to, { recursive: true });
    // By their real names: a folder may be known by several, and would be copied into its own copy for ever.
    const [root = '', ...rest] = [from, ...except].map((path) =>
      existsSync(path) ? realpathSync(path) : resolve(path),
    );
    copyInto(root, to, { root, except: rest, packages, files: 0, bytes: 0 });
  } catch (error) {
    if (error instanceof HarnessError) throw error;
    throw new HarnessError(`the submission could not be copied: ${(error as Error).message}`);
  }
}

/** Archives of Windows know of no right to run a file: the program that is started has it. */
export function makeRunnable(copy: string, [program = '']: readonly string[]): void {
  const file = resolve(copy, program);
  // A name alone is looked for on the path.
  const isOwn = program.includes('/') && relative(copy, file).split(sep, 1)[0] !== '..';
  const found = isOwn ? lstatSync(file, { throwIfNoEntry: false }) : undefined;
  if (found?.isFile() === true && (found.mode & 0o100) === 0) chmodSync(file, found.mode | 0o111);
}

function copyInto(from: string, to: string, copying: Copying): void {
  mkdirSync(to, { recursive: true });
  for (const name of readdirSync(from)) {
    const [source, target] = [join(from, name), join(to, name)];
    if (leftOut.has(name) || copying.except.includes(source)) continue;
    const found = lstatSync(source);
    if (found.isDirectory()) copyInto(source, target, copying);
    else if (found.isSymbolicLink()) copyLink(source, target, copying);
    else if (found.isFile()) copyOne(source, target, found, copying);
  }
}

/** A link inside of the folder leads to the copy. What a link out of it leads to is copied if it is a file. */
function copyLink(link: string, to: string, copying: Copying): void {
  const found = statSync(link, { throwIfNoEntry: false });
  const target = found === undefined ? resolve(dirname(link), readlinkSync(link)) : realpathSync(link);
  const leadsOut = relative(copying.root, target).split(sep, 1)[0] === '..';
  if (leadsOut && found?.isFile() === true) copyOne(target, to, found, copying);
  // One inside may have said the whole path, which is that of the original.
  else symlinkSync(leadsOut ? target : relative(dirname(link), target) || '.', to);
}

function copyOne(from: string, to: string, found: Stats, copying: Copying): void {
  copying.files += 1;
  copying.bytes += found.size;
  if (copying.files > filesMax || copying.bytes > bytesMax)
    throw new HarnessError(
      `${copying.root} is too large to be copied for every node: more than ${filesMax} files, or 2 GiB; ` +
        'a submission is the folder of one program',
    );
  if (copying.packages?.share(from, found, relative(copying.root, from), to) === true) return;
  copyFileSync(from, to, constants.COPYFILE_FICLONE);
  // What was made of a file, such as bytecode, is newer than it, or names its time.
  utimesSync(to, found.atimeMs / 1000, found.mtimeMs / 1000);
}
