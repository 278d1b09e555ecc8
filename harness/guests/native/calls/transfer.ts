/** Reading and writing. This is where a descriptor that is not ready blocks a thread. */
import { closeSync, openSync, readSync } from 'node:fs';
import { has, longAt, longs } from '../bytes.ts';
import { broken, POLL, type OpenFile } from '../descriptors/openFile.ts';
import { DiskFile, SEEK, statsOfDescriptor } from '../disk/disk.ts';
import { errno, fail } from '../errors.ts';
import { SI, signals } from '../kernel/signals.ts';
import { restartable, type Outcome } from '../kernel/tasks.ts';
import { absent, anyFile, call, declined, int, long, pointer, type Caller, type Calls } from './call.ts';
import { changeFile, readFile } from './files.ts';

export const MSG = {
  PEEK: 0x2,
  TRUNC: 0x20,
  DONTWAIT: 0x40,
  EOR: 0x80,
  WAITALL: 0x100,
  CONFIRM: 0x800,
  ERRQUEUE: 0x2000,
  NOSIGNAL: 0x4000,
  MORE: 0x8000,
  CMSG_CLOEXEC: 0x40000000,
} as const;
const IOV_MAX = 1024;
const sendfileBytesMax = 2 ** 24;

/** A buffer of the program. */
export interface Span {
  readonly address: number;
  readonly length: number;
}

export function spansAt({ memory }: Caller, address: number, count: number): readonly Span[] {
  const bytes = count > IOV_MAX ? fail(errno.EINVAL) : memory.read(address, 16 * count);
  return Array.from({ length: count }, (_, at) => ({
    address: longAt(bytes, 16 * at),
    length: longAt(bytes, 16 * at + 8),
  }));
}

export function gather({ memory }: Caller, spans: readonly Span[]): Buffer {
  return Buffer.concat(spans.map(({ address, length }) => memory.read(address, length)));
}

/** Stores `bytes` after the first `skipped` bytes of the spans. */
function scatter({ memory }: Caller, spans: readonly Span[], skipped: number, bytes: Buffer): void {
  let start = -skipped;
  for (const { address, length } of spans) {
    if (start + length > 0)
      memory.write(address + Math.max(0, -start), bytes.subarray(Math.max(0, start), start + length));
    start += length;
  }
}

/** An operation on a descriptor that may have to wait. */
interface Operation {
  readonly event: typeof POLL.IN | typeof POLL.OUT;
  /** Returns -EAGAIN if it is not complete. */
  readonly attempt: () => number;
  /** Its result if it ends early, unless it has achieved nothing. */
  readonly partial?: () => number | undefined;
}

export function blocking(
  { kernel, thread }: Caller,
  file: OpenFile,
  flags: number,
  { event, attempt, partial }: Operation,
): Outcome {
  const untilNs = kernel.clock.nowNs + (event === POLL.IN ? file.readTimeoutNs : file.writeTimeoutNs);
  const first = attempt();
  if (first !== -errno.EAGAIN) return first;
  if (file.isNonBlocking || has(flags, MSG.DONTWAIT)) return partial?.() ?? kernel.polled(thread, first);
  thread.progressed();
  thread.hold(file);
  const wait: Outcome = {
    untilNs,
    isReady: () => has(file.events(), event | broken),
    finish: (isReady) => {
      if (!isReady) return partial?.() ?? -errno.EAGAIN;
      const result = attempt();
      return result === -errno.EAGAIN ? wait : result;
    },
    interrupt: (restarts) => partial?.() ?? restartable(restarts && untilNs === Infinity),
  };
  return wait;
}

/** `report` turns the number of bytes into the result of the call. */
export function receive(
  caller: Caller,
  file: OpenFile,
  spans: readonly Span[],
  flags = 0,
  report = (count: number): number => count,
): Outcome {
  const wanted = spans.reduce((sum, { length }) => (length < 0 ? fail(errno.EINVAL) : sum + length), 0);
  let count = 0;
  const partial = (): number | undefined => (count > 0 ? report(count) : undefined);
  const attempt = (): number => {
    // An error is kept for the next call.
    if (count > 0 && file.unreadBytes() === 0 && has(file.events(), POLL.ERR)) return report(count);
    const bytes = file.read(wanted - count, has(flags, MSG.PEEK));
    if (typeof bytes === 'number') return bytes === -errno.EAGAIN ? bytes : (partial() ?? bytes);
    if (bytes.length === 0) return report(count);
    scatter(caller, spans, count, bytes);
    count += bytes.length;
    if (!has(flags, MSG.PEEK)) caller.thread.progressed();
    return has(flags, MSG.WAITALL) && count < wanted ? -errno.EAGAIN : report(count);
  };
  return blocking(caller, file, flags, { event: POLL.IN, attempt, partial });
}

export function transmit(
  caller: Caller,
  file: OpenFile,
  bytes: Buffer,
  flags = 0,
  write = (rest: Buffer): number => file.write(rest),
): Outcome {
  const { kernel, thread, process } = caller;
  let count = 0;
  const partial = (): number | undefined => (count > 0 ? count : undefined);
  const attempt = (): number => {
    const result = write(count === 0 ? bytes : bytes.subarray(count));
    if (result === -errno.EPIPE && !has(flags, MSG.NOSIGNAL))
      kernel.signal(process, { number: signals.SIGPIPE, code: SI.USER, sender: process.id }, thread);
    if (result < 0) return result === -errno.EAGAIN ? result : (partial() ?? result);
    count += result;
    return count < bytes.length ? -errno.EAGAIN : count;
  };
  return blocking(caller, file, flags, { event: POLL.OUT, attempt, partial });
}

function sendFile(caller: Caller, target: OpenFile, fd: number, offsetAt: number, length: number): Outcome {
  const { process, tracee, memory } = caller;
  if (!(process.descriptors.get(fd) instanceof DiskFile)) return -errno.EINVAL;
  if (target instanceof DiskFile) return changeFile(caller, target);
  const stats = statsOfDescriptor(process.pid, fd);
  let offset = offsetAt === 0 ? tracee.perform([fd, 0, SEEK.CUR], 'lseek') : memory.long(offsetAt);
  if (!stats.isFile() || offset < 0 || length < 0) return -errno.EINVAL;
  if (offset >= stats.size) return 0;
  const bytes = Buffer.alloc(Math.min(length, Number(stats.size) - offset, sendfileBytesMax));
  const source = openSync(`/proc/${process.pid}/fd/${fd}`, 'r');
  readSync(source, bytes, 0, bytes.length, offset);
  closeSync(source);
  return transmit(caller, target, bytes, 0, (rest) => {
    const result = target.write(rest);
    offset += Math.max(0, result);
    if (offsetAt === 0) tracee.perform([fd, offset, SEEK.SET], 'lseek');
    else memory.write(offsetAt, longs(offset));
    return result;
  });
}

export const transferCalls: Calls = {
  read: call([anyFile, pointer, long], (caller, file, address, length) => {
    if (file instanceof DiskFile) return readFile(caller, file);
    return length === 0 ? 0 : receive(caller, file, [{ address, length }]);
  }),
  readv: call([anyFile, pointer, int], (caller, file, address, count) => {
    if (file instanceof DiskFile) return readFile(caller, file);
    const spans = spansAt(caller, address, count);
    return spans.every(({ length }) => length === 0) ? 0 : receive(caller, file, spans);
  }),
  write: call([anyFile, pointer, long], (caller, file, address, length) =>
    file instanceof DiskFile
      ? changeFile(caller, file)
      : transmit(caller, file, caller.memory.read(address, length)),
  ),
  writev: call([anyFile, pointer, int], (caller, file, address, count) =>
    file instanceof DiskFile
      ? changeFile(caller, file)
      : transmit(caller, file, gather(caller, spansAt(caller, address, count))),
  ),
  sendfile: call([anyFile, int, pointer, long], sendFile),
  copy_file_range: absent,
  // As for descriptors that cannot be spliced. It is the one error after which both Go and Rust copy the data themselves.
  splice: declined('EINVAL'),
};
