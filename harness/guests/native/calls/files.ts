/**
 * Opening, changing, syncing and locking real files. A sync that was missed would blame a correct program after a power loss,
 * so in doubt a call counts as one, as in ../../../runtime/power/README.md.
 */
import { message } from '../../../contract/messages/index.ts';
import type { DurableFiles } from '../../durableFiles.ts';
import { deletedFilesOf, filesBelow } from '../../fileLimits.ts';
import { Unsupported } from '../../machine.ts';
import { has, timespec } from '../bytes.ts';
import { RandomDevice } from '../descriptors/devices.ts';
import { DiskFile, SEEK, statsAt, statsOfDescriptor } from '../disk/disk.ts';
import { descriptorAt, type Location } from '../disk/paths.ts';
import { errno, fail, refuseCall, requireFlags } from '../errors.ts';
import { Timer } from '../kernel/clock.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { restartable, type Outcome } from '../kernel/tasks.ts';
import { O } from '../x64/layouts.ts';
import type { Arguments } from '../x64/tracee.ts';
import {
  absent,
  anyFile,
  call,
  fileOfKind,
  install,
  int,
  long,
  pointer,
  text,
  type Caller,
  type Calls,
} from './call.ts';
import {
  AT,
  inCurrentFolder,
  locate,
  noteCreated,
  noteModified,
  performWithPaths,
  requireOwn,
  unlessFull,
  untilPowerFails,
} from './locations.ts';
import { failedRead, failsSync, performWrite } from './failingCalls.ts';

export const RWF = { HIPRI: 1, DSYNC: 2, SYNC: 4, NOWAIT: 8, APPEND: 16 } as const;
const MS_SYNC = 4;
const LOCK_NB = 4;
const FALLOC_FL_KEEP_SIZE = 1;
const changingFlags = O.WRONLY | O.RDWR | O.CREAT | O.TRUNC;

/**
 * What a call waits for at the disk. Both take the same time, but only a sync makes data durable. A transfer is a write with
 * O_DIRECT alone: it bypasses the page cache, but flushes neither the file's size nor the disk's own cache (open(2)).
 */
export type DiskWork = 'sync' | 'transfer';

const usualSyncNs = { shortest: 100_000, longest: 2_000_000 } as const;
const lockRetryNs = 1_000_000;

export const diskFile = fileOfKind(DiskFile, errno.EINVAL);
const seekableFile = fileOfKind(DiskFile, errno.ESPIPE);

function open(caller: Caller, folder: number, path: string, flags: number, mode: number): Outcome {
  const { kernel, process } = caller;
  const followsLink = !has(flags, O.NOFOLLOW) && !(has(flags, O.CREAT) && has(flags, O.EXCL));
  const location = locate(caller, folder, path, followsLink ? 0 : AT.SYMLINK_NOFOLLOW);
  // As on file systems that lack it. A file without a name could not be synced.
  if (has(flags, O.TMPFILE)) return kernel.omissions.decline('openat (O_TMPFILE)', 'ENOTSUP');
  if (location.path === '/dev/tty') return -errno.ENXIO;
  if (/^\/dev\/u?random$/.test(location.path))
    return install(caller, new RandomDevice((length) => kernel.randomBytes(length)), flags);
  const fd = descriptorAt(location.path);
  if (fd === undefined) return openOnDisk(caller, location, flags, mode);
  const file = process.descriptors.find(fd) ?? fail(errno.ENOENT);
  if (file instanceof DiskFile) return reopen(caller, fd, file, flags);
  return install(caller, file, flags & O.CLOEXEC);
}

/** Through /proc/self/fd, which also reaches a file that has been deleted. */
function reopen(caller: Caller, fd: number, { location, inode, listing }: DiskFile, flags: number): Outcome {
  if (has(flags, changingFlags) && !isSink(location)) requireOwn(location);
  const file = new DiskFile(location, inode);
  file.isSynchronous = has(flags, O.DSYNC);
  file.isDirect = has(flags, O.DIRECT);
  file.listing = listing && { entries: [], position: 0 };
  const result = performWithPaths(caller, 'openat', AT.FDCWD, `/proc/self/fd/${fd}`, flags & ~O.DIRECT, 0);
  if (result >= 0 && has(flags, O.TRUNC)) noteSize(caller, file, 0);
  return caller.process.descriptors.set(result, file);
}

/** The only real devices that a node may open. */
export function isSink({ path }: Location): boolean {
  return path === '/dev/null' || path === '/dev/zero';
}

function openOnDisk(caller: Caller, location: Location, flags: number, mode: number): Outcome {
  const { kernel, process } = caller;
  const { path, real } = location;
  const before = statsAt(real);
  if (before === undefined && !has(flags, O.CREAT)) return -errno.ENOENT;
  if (before?.isSocket() === true) return -errno.ENXIO;
  if (!isSink(location)) {
    if (before && (before.isFIFO() || before.isCharacterDevice() || before.isBlockDevice()))
      throw new Unsupported(message('special-file', { path }));
    if (has(flags, changingFlags)) requireOwn(location);
  }
  const fd = performWithPaths(caller, 'openat', AT.FDCWD, real, flags & ~O.DIRECT, mode);
  if (fd < 0) return fd;
  if (before === undefined) noteCreated(caller, location);
  else if (has(flags, O.TRUNC)) noteModified(caller, real);
  const file = new DiskFile(location, kernel.disk.inodeOf(before ?? statsOfDescriptor(process.pid, fd)));
  file.isSynchronous = has(flags, O.DSYNC);
  file.isDirect = has(flags, O.DIRECT);
  if (has(flags, O.TRUNC)) noteSize(caller, file, 0);
  if (before?.isDirectory() === true) file.listing = { entries: [], position: 0 };
  return process.descriptors.set(fd, file);
}

function noteSize({ kernel }: Caller, { location, inode }: DiskFile, size: number): void {
  if (location.origin === 'own') kernel.disk.files.durable?.resized(inode.realNumber, size);
}

/** Draws the time that a sync takes on a disk that has not stalled. */
function syncNs({ machine }: Kernel): number {
  return machine.prng.int(usualSyncNs.shortest, usualSyncNs.longest);
}

/** How long a sync waits before it asks again. 0 lets it go on. */
function stallNs({ machine }: Kernel, isNew: boolean): number {
  return 1000 * (machine.syncDelayUs?.(isNew) ?? 0);
}

/** What a write to this file waits for, if anything. `syncs` tells whether the call itself asks for a sync. */
export function diskWorkOf(file: DiskFile, syncs: boolean): DiskWork | undefined {
  if (syncs || file.isSynchronous) return 'sync';
  return file.isDirect ? 'transfer' : undefined;
}

/** Undefined if the work makes nothing durable. Null stands for all files. */
function durableOf({ disk }: Kernel, file: DiskFile | null, work: DiskWork): DurableFiles | undefined {
  const { durable } = disk.files;
  return work === 'sync' && (file?.listing === undefined || durable?.names) ? durable : undefined;
}

/** The work goes on without its thread, and even if its process is killed. */
export function startDiskWork(
  kernel: Kernel,
  file: DiskFile | null,
  work: DiskWork,
  done: () => void,
  firstNs = stallNs(kernel, true),
): void {
  const end = durableOf(kernel, file, work)?.beginFsync(file && file.inode.realNumber);
  const after = (ns: number, next: () => void): void =>
    new Timer(kernel.clock, next).set(kernel.clock.nowNs + ns);
  const wait = (ns: number): void => {
    if (ns > 0) return after(ns, () => wait(stallNs(kernel, false)));
    after(syncNs(kernel), () => {
      end?.();
      done();
    });
  };
  wait(firstNs);
}

/** Takes time, so that other threads run and the power can fail before it is done. */
function awaitDisk({ kernel }: Caller, file: DiskFile | null, work: DiskWork, result: number): Outcome {
  if (file !== null && isSink(file.location)) return -errno.EINVAL;
  if (kernel.machine.losesPowerAtCall()) return untilPowerFails;
  const firstNs = stallNs(kernel, true);
  if (firstNs === 0)
    return kernel.after(syncNs(kernel), () => {
      const durable = durableOf(kernel, file, work);
      const hasFailed = durable?.fsync(file && file.inode.realNumber, failsSync(kernel, file)) === false;
      return hasFailed ? -errno.EIO : result;
    });
  let isDone = false;
  startDiskWork(kernel, file, work, () => (isDone = true), firstNs);
  return { untilNs: Infinity, isReady: () => isDone, finish: () => result };
}

function sync(caller: Caller, file: DiskFile | null): Outcome {
  return awaitDisk(caller, file, 'sync', 0);
}

/** Follows a call that may have added this much to the node's files. */
function requireRoom({ kernel, process }: Caller, bytes: number): void {
  const { root, folder } = kernel.disk.files;
  const folders = kernel.machine.sharedFolder === undefined ? [root] : [root, folder];
  const excess = kernel.disk.meter.excessAfter(bytes, () =>
    folders.flatMap((one) => [...filesBelow(one), ...deletedFilesOf(process.pid, one)]),
  );
  if (excess !== undefined) throw new Unsupported(excess);
}

/** Has Linux perform the current call, which changes the file. */
export function changeFile(caller: Caller, file: DiskFile, syncs = false, args: Arguments = []): Outcome {
  const result = performWrite(caller, file) ?? unlessFull(caller, caller.tracee.perform(args));
  if (!noteChange(caller, file, result)) return result;
  const work = diskWorkOf(file, syncs);
  return work === undefined ? result : awaitDisk(caller, file, work, result);
}

/** Follows a call with this result. Returns whether it has changed one of the node's own files. */
export function noteChange(caller: Caller, file: DiskFile, result: number): boolean {
  if (result < 0 || file.location.origin !== 'own') return false;
  requireRoom(caller, result);
  if (result > 0) caller.kernel.disk.files.durable?.wrote(file.inode.realNumber, result);
  caller.thread.progressed();
  file.inode.modified = caller.kernel.clock.wallTime(timespec);
  return true;
}

/** Reserving only the last byte gives the same size, content and errors, and saves the memory of the rest. */
function allocate(caller: Caller, file: DiskFile, mode: number, offset: number, length: number): Outcome {
  if (has(mode, ~FALLOC_FL_KEEP_SIZE)) return changeFile(caller, file, true);
  const isValid = offset >= 0 && length > 0 && Number.isSafeInteger(offset + length);
  const outcome = changeFile(caller, file, false, isValid ? [undefined, mode, offset + length - 1, 1] : []);
  if (isValid) requireRoom(caller, length);
  return outcome;
}

/** Has Linux perform the current call, which reads a file. */
export function readFile({ kernel, thread, tracee }: Caller, file: DiskFile): Outcome {
  const result = failedRead(kernel, file) ?? tracee.perform();
  if (result > 0) thread.progressed();
  return result;
}

/** A thread must never block for real, so it tries again and again. */
export function awaitLock(caller: Caller, tryLock: () => number): Outcome {
  const result = tryLock();
  if (result !== -errno.EAGAIN) return result;
  return { ...caller.kernel.after(lockRetryNs, () => awaitLock(caller, tryLock)), interrupt: restartable };
}

export const fileCalls: Calls = {
  openat: call([int, text, int, int], open),
  open: call([text, int, int], inCurrentFolder(open)),
  creat: call([text, int], (caller, path, mode) =>
    open(caller, AT.FDCWD, path, O.WRONLY | O.CREAT | O.TRUNC, mode),
  ),
  openat2: absent,
  umask: 'unobserved',

  lseek: call([seekableFile, long, int], (_, { listing }, offset, whence) => {
    if (listing === undefined) return 'proceed';
    if (whence !== SEEK.SET && whence !== SEEK.CUR) refuseCall('lseek', whence);
    listing.position = offset + (whence === SEEK.CUR ? listing.position : 0);
    return listing.position;
  }),
  pread64: call([seekableFile], readFile),
  preadv: call([seekableFile], readFile),
  pwrite64: call([seekableFile], changeFile),
  pwritev: call([seekableFile], changeFile),
  preadv2: absent,
  pwritev2: call(
    [anyFile, pointer, int, long, long, int],
    (caller, file, _spans, _count, _low, _high, flags) => {
      requireFlags('pwritev2', flags, RWF.DSYNC | RWF.SYNC | RWF.APPEND);
      return file instanceof DiskFile
        ? changeFile(caller, file, has(flags, RWF.DSYNC | RWF.SYNC))
        : refuseCall('pwritev2');
    },
  ),
  ftruncate: call([diskFile, long], (caller, file, length) => {
    const outcome = changeFile(caller, file);
    const hasFailed = typeof outcome === 'number' && outcome < 0;
    if (hasFailed) return outcome;
    noteSize(caller, file, length);
    requireRoom(caller, length);
    return outcome;
  }),
  fallocate: call([diskFile, int, long, long], allocate),
  truncate: call([text, long], (caller, path, length) => {
    const location = locate(caller, AT.FDCWD, path);
    requireOwn(location);
    noteModified(caller, location.real);
    const result = performWithPaths(caller, 'truncate', location.real, length);
    if (result < 0) return result;
    caller.kernel.disk.files.durable?.resized(String(statsAt(location.real)?.ino), length);
    requireRoom(caller, length);
    return result;
  }),
  fadvise64: 'unobserved',
  readahead: 'unobserved',

  fsync: call([diskFile], sync),
  fdatasync: call([diskFile], sync),
  sync: (caller) => sync(caller, null),
  syncfs: call([anyFile], (caller) => sync(caller, null)),
  msync: call([pointer, long, int], (caller, _address, _length, flags) => {
    const result = caller.tracee.perform();
    return result === 0 && has(flags, MS_SYNC) ? sync(caller, null) : result;
  }),
  // It makes no data durable.
  sync_file_range: call([seekableFile], () => 0),

  flock: call([anyFile, int], (caller, file, operation) => {
    if (!(file instanceof DiskFile)) refuseCall('flock', 'S_IFIFO, S_IFSOCK');
    if (has(operation, LOCK_NB)) return 'proceed';
    return awaitLock(caller, () => caller.tracee.perform([undefined, operation | LOCK_NB]));
  }),
};
