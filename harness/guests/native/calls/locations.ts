/** Turns the path arguments of calls into real paths, and keeps a node's changes within its own folders. */
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { message } from '../../../contract/messages/index.ts';
import { Unsupported } from '../../machine.ts';
import { has, timespec } from '../bytes.ts';
import { DiskFile, statsAt } from '../disk/disk.ts';
import type { Location } from '../disk/paths.ts';
import { isChanging, type ChangingFile } from '../disk/systemFiles.ts';
import { errno, fail } from '../errors.ts';
import type { Outcome } from '../kernel/tasks.ts';
import { nameOfCall, type CallName } from '../x64/callNumbers.ts';
import type { Caller } from './call.ts';
import type { Wait } from '../kernel/tasks.ts';

export const AT = {
  FDCWD: -100,
  SYMLINK_NOFOLLOW: 0x100,
  REMOVEDIR: 0x200,
  SYMLINK_FOLLOW: 0x400,
  EMPTY_PATH: 0x1000,
} as const;

/** `folder` is the descriptor at which a relative path starts. */
export function locate(caller: Caller, folder: number, path: string, flags = 0): Location {
  const { kernel, process } = caller;
  if (path === '' && !has(flags, AT.EMPTY_PATH)) fail(errno.ENOENT);
  if (path === '') return locateDescriptor(caller, folder);
  const absolute = path.startsWith('/') ? path : `${locateDescriptor(caller, folder).path}/${path}`;
  const location = kernel.disk.paths.resolve(absolute, process, !has(flags, AT.SYMLINK_NOFOLLOW));
  kernel.omissions.lookedUp(location);
  if (isChanging(location.path))
    writeFileSync(kernel.disk.paths.locate(location.path).real, contentOf(caller, location.path));
  return location;
}

/** For a call that acts on an entry of a folder. A link is not followed, and a final `/` or `.` is left for Linux to judge. */
export function locateEntry(caller: Caller, folder: number, path: string): Location {
  if (basename(path) === '.') {
    const itself = locate(caller, folder, path);
    return { ...itself, real: `${itself.real}.` };
  }
  const name = path.replace(/(?<=[^/])\/+$/, '');
  const entry = locate(caller, folder, name, AT.SYMLINK_NOFOLLOW);
  return name === path ? entry : { ...entry, real: `${entry.real}/` };
}

export function locateDescriptor({ kernel, process }: Caller, fd: number): Location {
  if (fd === AT.FDCWD) return kernel.disk.paths.heldBy(process, 'cwd');
  if (!(process.descriptors.get(fd) instanceof DiskFile)) fail(errno.ENOTDIR);
  return kernel.disk.paths.heldBy(process, `fd/${fd}`);
}

/** Makes the older form of a call, which lacks the descriptor of a folder, from its `…at` form. */
export function inCurrentFolder<Rest extends unknown[]>(
  handle: (caller: Caller, folder: number, ...rest: Rest) => Outcome,
): (caller: Caller, ...rest: Rest) => Outcome {
  return (caller, ...rest) => handle(caller, AT.FDCWD, ...rest);
}

export function requireOwn({ path, origin }: Location): void {
  if (origin === 'invented') fail(errno.EACCES);
  if (origin === 'installed') throw new Unsupported(message('change-outside-node', { path }));
}

/** Has Linux perform a call with at most two paths. */
export function performWithPaths(
  caller: Caller,
  name: CallName,
  ...args: readonly (number | string)[]
): number {
  const first = args.findIndex((value) => typeof value === 'string');
  const values = args.map((value, at) =>
    typeof value === 'string' ? caller.kernel.page.pass(value, at === first ? 0 : 1) : value,
  );
  return unlessFull(caller, caller.tracee.perform(values, name));
}

/** A program is not blamed for a scratch folder that is full. */
export function unlessFull({ tracee }: Caller, result: number): number {
  if (result !== -errno.ENOSPC && result !== -errno.EDQUOT) return result;
  throw new Unsupported(message('machine-exhausted', { call: nameOfCall(tracee.callNumber) }));
}

export function noteModified({ kernel }: Caller, real: string, isNew = false): void {
  const stats = statsAt(real);
  if (stats !== undefined) kernel.disk.inodeOf(stats, isNew).modified = kernel.clock.wallTime(timespec);
}

export function noteCreated(caller: Caller, { real }: Location): void {
  noteModified(caller, real, true);
  noteModified(caller, dirname(real));
}

function contentOf({ kernel, process, memory }: Caller, path: ChangingFile): string | Buffer {
  switch (path) {
    case '/etc/hostname':
    case '/proc/sys/kernel/hostname':
      return `${kernel.machine.hostname}\n`;
    case '/proc/sys/kernel/random/uuid':
      return kernel
        .randomBytes(15)
        .toString('hex')
        .replace(/(.{8})(.{4})(.{3})(.{3})(.*)/, '$1-$2-4$3-8$4-$5\n');
    case '/proc/self/cmdline':
      return readFileSync(`/proc/${process.pid}/cmdline`);
    // glibc finds the stack of the first thread here.
    case '/proc/self/maps': {
      const hex = (value: number): string => value.toString(16).padStart(8, '0');
      const lines = memory
        .mappings()
        .map(
          ({ start, end, permissions, offset, name }) =>
            `${hex(start)}-${hex(end)} ${permissions} ${hex(offset)} 00:00 0 ${kernel.disk.paths.fromReal(name).path}\n`,
        );
      return lines.join('');
    }
  }
}

/** The outcome of a call at which the node loses power. It is killed after this step. */
export const untilPowerFails: Wait = { untilNs: Infinity, finish: () => -errno.EIO };
