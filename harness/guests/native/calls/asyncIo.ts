/**
 * Linux's own asynchronous I/O, as on ext4. The data moves when a request is submitted. A request that syncs ends only with its
 * sync, and until then a power loss can undo it.
 */
import { has, longAt, longs, timespec } from '../bytes.ts';
import { EventCounter } from '../descriptors/devices.ts';
import { DiskFile } from '../disk/disk.ts';
import { CallFailure, errno, fail, refuseCall, requireFlags } from '../errors.ts';
import { interrupted, type IoContext, type Outcome, type Wait } from '../kernel/tasks.ts';
import { pageBytes } from '../x64/layouts.ts';
import {
  absent,
  answer,
  call,
  long,
  pointer,
  unsigned,
  type Caller,
  type Calls,
  type Parameter,
} from './call.ts';
import { diskWorkOf, isSink, noteChange, RWF, startDiskWork, type DiskWork } from './files.ts';
import { unlessFull } from './locations.ts';

const IOCB_CMD = { PREAD: 0, PWRITE: 1, FSYNC: 2, FDSYNC: 3, POLL: 5, PREADV: 7, PWRITEV: 8 } as const;
const IOCB_FLAG_RESFD = 1;
const PROT_READ = 1;
const MAP_PRIVATE_ANONYMOUS = 0x22;
/** The default of /proc/sys/fs/aio-max-nr. */
const requestsMax = 65_536;
/** Linux doubles the size that is asked for, and fills whole pages with events. */
const capacityMin = 127;

/** The calls that move the data, by the command of a request. */
const reads = { [IOCB_CMD.PREAD]: 'pread64', [IOCB_CMD.PREADV]: 'preadv' } as const;
const writes = { [IOCB_CMD.PWRITE]: 'pwrite64', [IOCB_CMD.PWRITEV]: 'pwritev' } as const;

/** A `struct iocb`. */
interface Request {
  /** The first half of its `struct io_event`: the program's eight bytes, and the address of the request. */
  readonly tag: Buffer;
  readonly command: number;
  readonly flags: number;
  readonly file: DiskFile;
  /** The descriptor, the buffer, its length and the offset. */
  readonly args: readonly number[];
  /** Counts its end. */
  readonly counter: EventCounter | undefined;
}

const ioContext: Parameter<IoContext> = (caller, at) =>
  caller.process.ioContexts.get(long(caller, at)) ?? fail(errno.EINVAL);

function requestAt({ memory, process }: Caller, address: number): Request {
  const bytes = memory.read(address, 64);
  if (longAt(bytes, 48) !== 0) fail(errno.EINVAL);
  const [flags, command, fd] = [bytes.readInt32LE(12), bytes.readUInt16LE(16), bytes.readInt32LE(20)];
  const file = process.descriptors.get(fd);
  const notifies = has(bytes.readInt32LE(56), IOCB_FLAG_RESFD);
  const counter = notifies ? process.descriptors.get(bytes.readInt32LE(60)) : undefined;
  if (counter !== undefined && !(counter instanceof EventCounter)) fail(errno.EINVAL);
  if (command === IOCB_CMD.POLL) refuseCall('io_submit', 'IOCB_CMD_POLL');
  if (!(file instanceof DiskFile)) refuseCall('io_submit', 'S_IFIFO, S_IFSOCK');
  requireFlags('io_submit', flags, RWF.HIPRI | RWF.DSYNC | RWF.SYNC | RWF.NOWAIT);
  const tag = Buffer.concat([bytes.subarray(0, 8), longs(address)]);
  return {
    tag,
    command,
    flags,
    file,
    counter,
    args: [fd, ...[24, 32, 40].map((at) => longAt(bytes, at)), 0],
  };
}

/** Returns the request's result, and the disk's work that has to follow. A malformed request fails the call instead. */
function transfer(
  caller: Caller,
  { command, flags, file, args }: Request,
): [result: number, work?: DiskWork | undefined] {
  if (command === IOCB_CMD.FSYNC || command === IOCB_CMD.FDSYNC) {
    const isValid = flags === 0 && args.slice(1).every((value) => value === 0) && !isSink(file.location);
    return isValid ? [0, 'sync'] : fail(errno.EINVAL);
  }
  const isWrite = command in writes;
  const name = { ...reads, ...writes }[command] ?? fail(errno.EINVAL);
  if (args[3]! < 0) fail(errno.EINVAL);
  if (isWrite && has(flags, RWF.NOWAIT) && !file.isDirect) return [-errno.EOPNOTSUPP];
  const result = unlessFull(caller, caller.tracee.perform(args, name));
  if (result === -errno.EBADF) fail(errno.EBADF);
  const isChanged = isWrite && noteChange(caller, file, result);
  return isChanged ? [result, diskWorkOf(file, has(flags, RWF.DSYNC | RWF.SYNC))] : [result];
}

/** Returns the condition for which `io_submit` blocks, if it does. */
function start(caller: Caller, context: IoContext, request: Request): Wait['isReady'] {
  const { kernel } = caller;
  const { tag, command, file, counter } = request;
  if (context.running + context.events.length >= context.capacity) fail(errno.EAGAIN);
  const [result, work] = transfer(caller, request);
  if (work !== undefined && kernel.machine.losesPowerAtCall()) return () => false;
  let hasEnded = false;
  const end = (): void => {
    hasEnded = true;
    context.running--;
    context.events.push(Buffer.concat([tag, longs(result, 0)]));
    counter?.signal();
  };
  context.running++;
  if (work === undefined) end();
  else startDiskWork(kernel, file, work, end);
  // A write through the page cache is not asynchronous at all.
  return work === 'sync' && command in writes && !file.isDirect ? () => hasEnded : undefined;
}

function submit(caller: Caller, context: IoContext, count: number, list: number, started = 0): Outcome {
  if (count < 0) return -errno.EINVAL;
  for (let at = started; at < count; at++) {
    try {
      const isReady = start(caller, context, requestAt(caller, caller.memory.long(list + 8 * at)));
      if (isReady)
        return { untilNs: Infinity, isReady, finish: () => submit(caller, context, count, list, at + 1) };
    } catch (error) {
      // Only the failure of the first request is reported.
      if (at === 0 || !(error instanceof CallFailure)) throw error;
      return at;
    }
  }
  return count;
}

function getEvents(
  caller: Caller,
  context: IoContext,
  least: number,
  most: number,
  address: number,
  timeoutAt: number,
): Outcome {
  const { kernel, thread, process, memory } = caller;
  const timeoutNs = memory.timeNs(timeoutAt, timespec);
  if (least < 0 || least > most) return -errno.EINVAL;
  const { events } = context;
  const isDestroyed = (): boolean => process.ioContexts.get(context.id) !== context;
  const take = (): number => {
    const count = Math.min(most, events.length);
    memory.write(address, Buffer.concat(events.slice(0, count)));
    events.splice(0, count);
    if (count > 0) thread.progressed();
    return count;
  };
  if (events.length >= least || timeoutNs === 0) return take() || kernel.polled(thread, 0);
  thread.progressed();
  return {
    untilNs: kernel.clock.nowNs + timeoutNs,
    isReady: () => events.length >= least || isDestroyed(),
    finish: () => take() || (isDestroyed() ? -errno.EINVAL : 0),
    interrupt: () => take() || interrupted(),
  };
}

/** A context is named by the address of its ring of events, which libaio reads. In a page of zeros it finds none, and asks Linux. */
function setUp(caller: Caller, size: number, address: number): Outcome {
  const { process, memory, tracee } = caller;
  if (memory.long(address) !== 0 || size === 0) return -errno.EINVAL;
  const capacity = Math.max(capacityMin, 2 * size);
  const reserved = [...process.ioContexts.values()].reduce((sum, context) => sum + context.capacity, 0);
  if (reserved + capacity > 2 * requestsMax) return -errno.EAGAIN;
  const id = tracee.perform([0, pageBytes, PROT_READ, MAP_PRIVATE_ANONYMOUS, -1, 0], 'mmap');
  if (id < 0) return id;
  process.ioContexts.set(id, { id, capacity, events: [], running: 0 });
  return answer(caller, address, longs(id));
}

function destroy({ process, tracee }: Caller, context: IoContext): Outcome {
  process.ioContexts.delete(context.id);
  tracee.perform([context.id, pageBytes], 'munmap');
  return { untilNs: Infinity, isReady: () => context.running === 0, finish: () => 0 };
}

export const asyncIoCalls: Calls = {
  io_setup: call([unsigned, pointer], setUp),
  io_destroy: call([ioContext], destroy),
  io_submit: call([ioContext, long, pointer], submit),
  io_getevents: call([ioContext, long, long, pointer, pointer], getEvents),
  // No request on a file can be cancelled.
  io_cancel: () => -errno.EINVAL,
  io_pgetevents: absent,
  io_uring_setup: absent,
};
