/** Waiting for any of several descriptors: `poll`, `select` and epoll. */
import { encodeDuration, has, timespec, timeval, type TimeFormat } from '../bytes.ts';
import { Epoll, Interest } from '../descriptors/epoll.ts';
import { broken, POLL } from '../descriptors/openFile.ts';
import { errno, fail } from '../errors.ts';
import { hasPending } from '../kernel/signals.ts';
import type { Outcome } from '../kernel/tasks.ts';
import { sharedLayout } from '../sharedPage.ts';
import { epollEvent, O } from '../x64/layouts.ts';
import {
  answer,
  call,
  fileOfKind,
  flagsAmong,
  install,
  int,
  pointer,
  unsigned,
  type Caller,
  type Calls,
  type Parameter,
} from './call.ts';
import { slackNs } from './time.ts';

const EPOLL_CTL = { ADD: 1, DEL: 2, MOD: 3 } as const;
const pollfd = { bytes: 8, eventsAt: 4, resultAt: 6 } as const;
/** For the three sets of `select`. */
const selectedEvents = [POLL.IN | broken, POLL.OUT | POLL.ERR, POLL.PRI] as const;

interface Timeout {
  readonly ns: number;
  /** Tells the program how much of it is left. */
  readonly update?: (leftNs: number) => void;
}

const milliseconds: Parameter<Timeout> = (caller, at) => {
  const ms = int(caller, at);
  return { ns: ms < 0 ? Infinity : ms * 1e6 };
};

/** Only `select` accepts more than a second of microseconds. */
function selectTimeoutNs({ memory }: Caller, address: number): number {
  const us = memory.long(address) * 1e6 + memory.long(address + 8);
  return us < 0 ? fail(errno.EINVAL) : us * 1000;
}

function updatedTimeout(format: TimeFormat): Parameter<Timeout> {
  return (caller, at) => {
    const address = pointer(caller, at);
    const ns =
      format === timeval && address !== 0
        ? selectTimeoutNs(caller, address)
        : caller.memory.timeNs(address, format);
    if (ns === 0 || ns === Infinity) return { ns };
    return { ns, update: (leftNs) => caller.memory.write(address, encodeDuration(leftNs, format)) };
  };
}

const fixedTimeout: Parameter<Timeout> = (caller, at) => ({
  ns: caller.memory.timeNs(pointer(caller, at), timespec),
});

type Mask = bigint | undefined;
const maskAt = ({ memory }: Caller, address: number): Mask =>
  address === 0 ? undefined : memory.signalSet(address);
const signalMask: Parameter<Mask> = (caller, at) => maskAt(caller, pointer(caller, at));
const indirectMask: Parameter<Mask> = (caller, at) =>
  pointer(caller, at) === 0 ? undefined : maskAt(caller, caller.memory.long(pointer(caller, at)));
const epollFile = fileOfKind(Epoll, errno.EINVAL);

/** `report` stores the events, and returns their number. */
function awaitEvents(
  { kernel, thread }: Caller,
  timeout: Timeout,
  mask: Mask,
  isReady: () => boolean,
  report: () => number,
): Outcome {
  if (isReady()) return report();
  if (timeout.ns === 0 && (mask === undefined || !hasPending(thread))) return kernel.polled(thread, report());
  thread.progressed();
  const endNs = kernel.clock.nowNs + timeout.ns;
  const end = (result: number): Outcome => {
    timeout.update?.(Math.max(0, endNs - kernel.clock.nowNs));
    return result;
  };
  return {
    untilNs: endNs + slackNs,
    isReady,
    finish: () => end(report()),
    interrupt: () => end(-errno.EINTR),
    mask,
  };
}

function poll(caller: Caller, address: number, count: number, timeout: Timeout, mask?: Mask): Outcome {
  if (count > sharedLayout.descriptor) return -errno.EINVAL;
  const bytes = caller.memory.read(address, count * pollfd.bytes);
  const entries = Array.from({ length: count }, (_, index) => {
    const at = index * pollfd.bytes;
    const fd = bytes.readInt32LE(at);
    const wanted = fd < 0 ? 0 : bytes.readUInt16LE(at + pollfd.eventsAt) | broken | POLL.NVAL;
    const file = caller.process.descriptors.find(fd);
    return { at, events: (): number => (file?.events() ?? POLL.NVAL) & wanted };
  });
  const readyCount = (): number => entries.filter(({ events }) => events() !== 0).length;
  const report = (): number => {
    for (const { at, events } of entries) bytes.writeUInt16LE(events(), at + pollfd.resultAt);
    return answer(caller, address, bytes, readyCount());
  };
  return awaitEvents(caller, timeout, mask, () => readyCount() > 0, report);
}

function select(
  caller: Caller,
  count: number,
  reads: number,
  writes: number,
  others: number,
  timeout: Timeout,
  mask?: Mask,
): Outcome {
  const { memory, process } = caller;
  if (count < 0) return -errno.EINVAL;
  const fds = [...Array(Math.min(count, sharedLayout.descriptor)).keys()];
  const sets = [reads, writes, others].flatMap((address, kind) =>
    address === 0
      ? []
      : [
          {
            address,
            events: selectedEvents[kind]!,
            bits: memory.read(address, 8 * Math.ceil(fds.length / 64)),
          },
        ],
  );
  const entries = sets.flatMap(({ events, bits }) =>
    fds
      .filter((fd) => has(bits[fd >> 3]!, 1 << (fd & 7)))
      .map((fd) => ({ fd, events, bits, file: process.descriptors.get(fd) })),
  );
  const ready = (): typeof entries => entries.filter(({ file, events }) => has(file.events(), events));
  const report = (): number => {
    for (const { bits } of sets) bits.fill(0);
    for (const { bits, fd } of ready()) bits[fd >> 3]! |= 1 << (fd & 7);
    for (const { address, bits } of sets) memory.write(address, bits);
    return ready().length;
  };
  return awaitEvents(caller, timeout, mask, () => ready().length > 0, report);
}

function controlEpoll(
  { process, memory }: Caller,
  epoll: Epoll,
  operation: number,
  fd: number,
  address: number,
): Outcome {
  const file = process.descriptors.get(fd);
  if (!file.isPollable) return -errno.EPERM;
  if (file === epoll || operation < EPOLL_CTL.ADD || operation > EPOLL_CTL.MOD) return -errno.EINVAL;
  if (operation === EPOLL_CTL.ADD && file instanceof Epoll && file.reaches(epoll)) return -errno.ELOOP;
  const interest = epoll.find(fd, file);
  if (operation === EPOLL_CTL.ADD && interest !== undefined) return -errno.EEXIST;
  if (operation !== EPOLL_CTL.ADD && interest === undefined) return -errno.ENOENT;
  if (operation === EPOLL_CTL.DEL) interest!.closed();
  else {
    const event = memory.read(address, epollEvent.bytes);
    (interest ?? new Interest(epoll, fd, file)).set(
      event.readInt32LE(),
      event.readBigUInt64LE(epollEvent.dataAt),
    );
  }
  return 0;
}

function awaitEpoll(
  caller: Caller,
  epoll: Epoll,
  address: number,
  countMax: number,
  timeout: Timeout,
  mask?: Mask,
): Outcome {
  if (countMax <= 0) return -errno.EINVAL;
  const isReady = (): boolean => epoll.events() !== 0;
  const outcome = awaitEvents(caller, timeout, mask, isReady, () => {
    if (!isReady()) return 0;
    const taken = epoll.take(countMax);
    const bytes = Buffer.allocUnsafe(taken.length * epollEvent.bytes).fill(0);
    taken.forEach(({ events, data }, index) => {
      bytes.writeInt32LE(events, index * epollEvent.bytes);
      bytes.writeBigUInt64LE(data, index * epollEvent.bytes + epollEvent.dataAt);
    });
    return answer(caller, address, bytes, taken.length);
  });
  return typeof outcome === 'object' && timeout.ns > 0 ? { ...outcome, isIdle: true } : outcome;
}

export const pollCalls: Calls = {
  poll: call([pointer, unsigned, milliseconds], poll),
  ppoll: call([pointer, unsigned, updatedTimeout(timespec), signalMask], poll),
  select: call([int, pointer, pointer, pointer, updatedTimeout(timeval)], select),
  pselect6: call([int, pointer, pointer, pointer, updatedTimeout(timespec), indirectMask], select),
  epoll_create: call([int], (caller, size) => (size > 0 ? install(caller, new Epoll()) : -errno.EINVAL)),
  epoll_create1: call([flagsAmong(O.CLOEXEC)], (caller, flags) => install(caller, new Epoll(), flags)),
  epoll_ctl: call([epollFile, int, int, pointer], controlEpoll),
  epoll_wait: call([epollFile, pointer, int, milliseconds], awaitEpoll),
  epoll_pwait: call([epollFile, pointer, int, milliseconds, signalMask], awaitEpoll),
  epoll_pwait2: call([epollFile, pointer, int, fixedTimeout, signalMask], awaitEpoll),
};
