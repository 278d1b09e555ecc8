/** The status, permissions, owners and times of files. */
import { has, longAt, longs, padded, timespec } from '../bytes.ts';
import { DiskFile, installedAt, statsAt, statsOfDescriptor } from '../disk/disk.ts';
import { descriptorAt } from '../disk/paths.ts';
import { errno, fail } from '../errors.ts';
import type { Outcome } from '../kernel/tasks.ts';
import { encodeStat, pageBytes } from '../x64/layouts.ts';
import {
  absent,
  answer,
  anyFile,
  call,
  declined,
  int,
  pointer,
  text,
  type Caller,
  type Calls,
} from './call.ts';
import { AT, inCurrentFolder, locate, locateDescriptor, performWithPaths, requireOwn } from './locations.ts';

const UTIME = { NOW: 2 ** 30 - 1, OMIT: 2 ** 30 - 2 } as const;

/** The fields of `struct statfs`, in order, for an ext4 of 64 GiB that is half empty. */
const fileSystem = {
  type: 0xef53,
  blockBytes: pageBytes,
  blocks: 2 ** 24,
  freeBlocks: 2 ** 23,
  availableBlocks: 2 ** 23,
  inodes: 2 ** 20,
  freeInodes: 2 ** 19,
  id: 0,
  nameBytesMax: 255,
  fragmentBytes: pageBytes,
};
const statfs = padded(longs(...Object.values(fileSystem)), 120);

function statDescriptor(caller: Caller, fd: number, address: number): Outcome {
  const { descriptors, pid } = caller.process;
  const file = descriptors.get(fd);
  if (file instanceof DiskFile)
    return answer(
      caller,
      address,
      encodeStat(caller.kernel.disk.statusOf(statsOfDescriptor(pid, fd), file.location.origin)),
    );
  // Programs such as `cat` compare the inodes of their input and output.
  const inode = 1 + descriptors.numbers().find((other) => descriptors.get(other) === file)!;
  const owner = { uid: process.getuid!(), gid: process.getgid!() };
  return answer(
    caller,
    address,
    encodeStat({
      device: 1,
      inode,
      links: 1,
      mode: file.mode,
      ...owner,
      rdev: file.deviceNumber,
      size: 0,
      modified: installedAt,
    }),
  );
}

function stat(caller: Caller, folder: number, path: string, address: number, flags = 0): Outcome {
  if (path === '' && has(flags, AT.EMPTY_PATH) && folder !== AT.FDCWD)
    return statDescriptor(caller, folder, address);
  const location = locate(caller, folder, path, flags);
  const fd = descriptorAt(location.path);
  if (fd !== undefined)
    return caller.process.descriptors.find(fd) ? statDescriptor(caller, fd, address) : -errno.ENOENT;
  const stats = statsAt(location.real);
  return stats
    ? answer(caller, address, encodeStat(caller.kernel.disk.statusOf(stats, location.origin)))
    : -errno.ENOENT;
}

function access(caller: Caller, folder: number, path: string, mode: number): Outcome {
  const location = locate(caller, folder, path);
  const fd = descriptorAt(location.path);
  if (fd !== undefined) return caller.process.descriptors.find(fd) === undefined ? -errno.ENOENT : 0;
  return performWithPaths(caller, 'faccessat', AT.FDCWD, location.real, mode);
}

function changeMode(caller: Caller, folder: number, path: string, mode: number): Outcome {
  const location = locate(caller, folder, path);
  requireOwn(location);
  return performWithPaths(caller, 'fchmodat', AT.FDCWD, location.real, mode);
}

function changeOwner(
  caller: Caller,
  folder: number,
  path: string,
  uid: number,
  gid: number,
  flags = 0,
): Outcome {
  const location = locate(caller, folder, path, flags);
  requireOwn(location);
  return performWithPaths(caller, 'fchownat', AT.FDCWD, location.real, uid, gid, AT.SYMLINK_NOFOLLOW);
}

/** The mode and owner of a pipe or a socket have no effect. */
const changeByDescriptor = call([anyFile], (_, file) => {
  if (!(file instanceof DiskFile)) return 0;
  requireOwn(file.location);
  return 'proceed';
});

/** The file system is one without extended attributes. */
const noAttributes = declined('ENOTSUP');

export const metadataCalls: Calls = {
  newfstatat: call([int, text, pointer, int], stat),
  stat: call([text, pointer], inCurrentFolder(stat)),
  lstat: call([text, pointer], (caller, path, address) =>
    stat(caller, AT.FDCWD, path, address, AT.SYMLINK_NOFOLLOW),
  ),
  fstat: call([int, pointer], statDescriptor),
  statx: absent,
  statfs: call([text, pointer], (caller, path, address) =>
    statsAt(locate(caller, AT.FDCWD, path).real) ? answer(caller, address, statfs) : -errno.ENOENT,
  ),
  fstatfs: call([anyFile, pointer], (caller, _file, address) => answer(caller, address, statfs)),
  faccessat: call([int, text, int], access),
  access: call([text, int], inCurrentFolder(access)),
  faccessat2: absent,

  fchmodat: call([int, text, int], changeMode),
  chmod: call([text, int], inCurrentFolder(changeMode)),
  fchmod: changeByDescriptor,
  fchmodat2: absent,
  fchownat: call([int, text, int, int, int], changeOwner),
  chown: call([text, int, int], inCurrentFolder(changeOwner)),
  lchown: call([text, int, int], (caller, path, uid, gid) =>
    changeOwner(caller, AT.FDCWD, path, uid, gid, AT.SYMLINK_NOFOLLOW),
  ),
  fchown: changeByDescriptor,
  utimensat: call([int, pointer, pointer, int], (caller, folder, path, times, flags) => {
    const { kernel, memory } = caller;
    const location =
      path === 0 ? locateDescriptor(caller, folder) : locate(caller, folder, memory.path(path), flags);
    // An open file may have been deleted.
    const isOpen = path === 0 && folder !== AT.FDCWD;
    const stats = isOpen ? statsOfDescriptor(caller.process.pid, folder) : statsAt(location.real);
    const inode = kernel.disk.inodeOf(stats ?? fail(errno.ENOENT));
    requireOwn(location);
    const modified = times === 0 ? longs(0, UTIME.NOW) : memory.read(times + 16, 16);
    const ns = longAt(modified, 8);
    if (ns === UTIME.NOW) inode.modified = kernel.clock.wallTime(timespec);
    else if (ns >= 0 && ns < 1e9) inode.modified = modified;
    else if (ns !== UTIME.OMIT) return -errno.EINVAL;
    return 0;
  }),

  getxattr: noAttributes,
  lgetxattr: noAttributes,
  fgetxattr: noAttributes,
  listxattr: noAttributes,
  llistxattr: noAttributes,
  flistxattr: noAttributes,
  setxattr: noAttributes,
  lsetxattr: noAttributes,
  fsetxattr: noAttributes,
  removexattr: noAttributes,
  lremovexattr: noAttributes,
  fremovexattr: noAttributes,
};
