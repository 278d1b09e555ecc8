/** Listing folders, and adding, moving and removing their entries. */
import { readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { orElse } from '../../../base/orElse.ts';
import { has, longs, padded } from '../bytes.ts';
import { DiskFile, statsAt } from '../disk/disk.ts';
import type { Location } from '../disk/paths.ts';
import { ownDescriptors } from '../disk/systemFiles.ts';
import { errno, fail, requireFlags } from '../errors.ts';
import type { Outcome } from '../kernel/tasks.ts';
import { answer, call, int, long, pointer, text, unsigned, type Caller, type Calls } from './call.ts';
import {
  AT,
  inCurrentFolder,
  locate,
  locateDescriptor,
  locateEntry,
  noteCreated,
  noteModified,
  performWithPaths,
  requireOwn,
  untilPowerFails,
} from './locations.ts';

/** Offsets in `struct linux_dirent64`. */
const entryField = { length: 16, type: 18, name: 19 } as const;

/** `perform` creates the entry. `mkdir -p` also tries those that exist, which need not be the node's own. */
export function create(caller: Caller, location: Location, perform: (real: string) => number): number {
  if (statsAt(resolve(location.real)) !== undefined) return -errno.EEXIST;
  requireOwn(location);
  const result = perform(location.real);
  if (result === 0) noteCreated(caller, location);
  return result;
}

/** `perform` changes these entries, of which the first must exist. */
function rearrange(
  caller: Caller,
  entries: readonly [Location, ...Location[]],
  perform: () => number,
): Outcome {
  if (statsAt(entries[0].real) === undefined) return -errno.ENOENT;
  entries.forEach(requireOwn);
  const result = perform();
  if (result === 0) for (const { real } of entries) noteModified(caller, dirname(real));
  return result;
}

function makeFolder(caller: Caller, folder: number, path: string, mode: number): Outcome {
  return create(caller, locateEntry(caller, folder, path), (real) =>
    performWithPaths(caller, 'mkdirat', AT.FDCWD, real, mode),
  );
}

function makeSymbolicLink(caller: Caller, target: string, folder: number, path: string): Outcome {
  return create(caller, locateEntry(caller, folder, path), (real) =>
    performWithPaths(caller, 'symlinkat', target, AT.FDCWD, real),
  );
}

function remove(caller: Caller, folder: number, path: string, flags = 0): Outcome {
  const entry = locateEntry(caller, folder, path);
  return rearrange(caller, [entry], () => performWithPaths(caller, 'unlinkat', AT.FDCWD, entry.real, flags));
}

function rename(
  caller: Caller,
  oldFolder: number,
  oldPath: string,
  folder: number,
  path: string,
  flags = 0,
): Outcome {
  if (caller.kernel.machine.losesPowerAtCall()) return untilPowerFails;
  const [from, to] = [locateEntry(caller, oldFolder, oldPath), locateEntry(caller, folder, path)];
  return rearrange(caller, [from, to], () =>
    performWithPaths(caller, 'renameat2', AT.FDCWD, from.real, AT.FDCWD, to.real, flags),
  );
}

function link(
  caller: Caller,
  oldFolder: number,
  oldPath: string,
  folder: number,
  path: string,
  flags = 0,
): Outcome {
  requireFlags('linkat', flags, AT.SYMLINK_FOLLOW);
  const from = locate(caller, oldFolder, oldPath, has(flags, AT.SYMLINK_FOLLOW) ? 0 : AT.SYMLINK_NOFOLLOW);
  const to = locateEntry(caller, folder, path);
  return rearrange(caller, [from, to], () =>
    performWithPaths(caller, 'linkat', AT.FDCWD, from.real, AT.FDCWD, to.real, 0),
  );
}

function readLink(caller: Caller, folder: number, path: string, address: number, size: number): Outcome {
  const entry = locate(caller, folder, path, AT.SYMLINK_NOFOLLOW);
  const target = caller.kernel.disk.paths.linkAt(entry.path, caller.process);
  if (target === undefined || size <= 0)
    return statsAt(entry.real) === undefined ? -errno.ENOENT : -errno.EINVAL;
  const bytes = Buffer.from(target).subarray(0, size);
  return answer(caller, address, bytes, bytes.length);
}

/** Sorted by name, because the real order depends on the file system. */
function entriesOf({ kernel, process }: Caller, { path, real }: Location): readonly Buffer[] {
  const { disk } = kernel;
  const names =
    path === ownDescriptors ? process.descriptors.numbers().map(String) : orElse(() => readdirSync(real), []);
  return ['.', '..', ...names.sort()].map((name, at) => {
    const stats = orElse(() => statsAt(disk.paths.locate(join(path, name)).real), undefined);
    const length = 8 * Math.ceil((entryField.name + Buffer.byteLength(name) + 1) / 8);
    const entry = padded(longs(stats ? disk.inodeOf(stats).number : 1, at + 1), length);
    entry.writeUInt16LE(length, entryField.length);
    entry.writeUInt8(Number(stats?.mode ?? 0) >> 12, entryField.type);
    entry.write(name, entryField.name);
    return entry;
  });
}

function list(caller: Caller, fd: number, address: number, size: number): Outcome {
  const file = caller.process.descriptors.get(fd);
  const listing = (file instanceof DiskFile ? file.listing : undefined) ?? fail(errno.ENOTDIR);
  if (listing.position === 0) listing.entries = entriesOf(caller, locateDescriptor(caller, fd));
  let length = 0;
  for (const entry of listing.entries.slice(listing.position)) {
    if (length + entry.length > size) return length === 0 ? -errno.EINVAL : length;
    caller.memory.write(address + length, entry);
    length += entry.length;
    listing.position++;
  }
  return length;
}

export const folderCalls: Calls = {
  getdents64: call([int, pointer, unsigned], list),
  chdir: call([text], (caller, path) =>
    performWithPaths(caller, 'chdir', locate(caller, AT.FDCWD, path).real),
  ),
  fchdir: 'unobserved',
  getcwd: call([pointer, long], (caller, address, size) => {
    const { path, real } = locateDescriptor(caller, AT.FDCWD);
    if (statsAt(real) === undefined) return -errno.ENOENT;
    const bytes = Buffer.from(`${path}\0`);
    return bytes.length > size ? -errno.ERANGE : answer(caller, address, bytes, bytes.length);
  }),

  mkdirat: call([int, text, int], makeFolder),
  mkdir: call([text, int], inCurrentFolder(makeFolder)),
  unlinkat: call([int, text, int], remove),
  unlink: call([text], inCurrentFolder(remove)),
  rmdir: call([text], (caller, path) => remove(caller, AT.FDCWD, path, AT.REMOVEDIR)),
  renameat2: call([int, text, int, text, int], rename),
  renameat: call([int, text, int, text], rename),
  rename: call([text, text], (caller, from, to) => rename(caller, AT.FDCWD, from, AT.FDCWD, to)),
  linkat: call([int, text, int, text, int], link),
  link: call([text, text], (caller, from, to) => link(caller, AT.FDCWD, from, AT.FDCWD, to)),
  symlinkat: call([text, int, text], makeSymbolicLink),
  symlink: call([text, text], (caller, target, path) => makeSymbolicLink(caller, target, AT.FDCWD, path)),
  readlinkat: call([int, text, pointer, int], readLink),
  readlink: call([text, pointer, int], inCurrentFolder(readLink)),
};
