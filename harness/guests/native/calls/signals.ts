/** Sending, blocking and waiting for signals. Targets are looked up among the node's own processes, so no other can be hit. */
import { ints, padded } from '../bytes.ts';
import { OpenFile, readable } from '../descriptors/openFile.ts';
import { errno, fail, refuseCall } from '../errors.ts';
import type { Kernel } from '../kernel/kernel.ts';
import {
  bitOf,
  dequeue,
  effectOf,
  encodeSignal,
  encodeSignalSet,
  hasPending,
  pendingIn,
  SI,
  signalMax,
  signals,
} from '../kernel/signals.ts';
import { interrupted, supervisorId, type Outcome, type Process, type Signal } from '../kernel/tasks.ts';
import { decodeSigaction, sigactionBytes } from '../x64/layouts.ts';
import {
  answer,
  call,
  install,
  int,
  long,
  pointer,
  type Call,
  type Caller,
  type Calls,
  type Parameter,
} from './call.ts';
import { deadlineNs } from './time.ts';

const signalRecordBytes = 128;

export const signalNumber: Parameter<number> = (caller, at) => {
  const number = int(caller, at);
  return number >= 0 && number <= signalMax ? number : fail(errno.EINVAL);
};
const signalSet: Parameter<bigint> = (caller, at) => caller.memory.signalSet(pointer(caller, at));

/** A `signalfd`. Each thread that uses it finds its own signals there, and those of its process. */
class SignalFile extends OpenFile {
  set: bigint;
  private readonly kernel: Kernel;
  private readonly onSignal = (): void => this.notify(readable);

  constructor(kernel: Kernel, set: bigint) {
    super();
    this.kernel = kernel;
    this.set = set;
    kernel.signalWatchers.add(this.onSignal);
  }

  events(): number {
    return pendingIn(this.kernel.current!, this.set) === undefined ? 0 : readable;
  }

  override read(length: number): Buffer | number {
    if (length < signalRecordBytes) return -errno.EINVAL;
    const thread = this.kernel.current!;
    const records: Buffer[] = [];
    while ((records.length + 1) * signalRecordBytes <= length) {
      const signal = pendingIn(thread, this.set);
      if (signal === undefined) break;
      dequeue(thread, signal);
      records.push(padded(recordOf(signal), signalRecordBytes));
    }
    return records.length === 0 ? -errno.EAGAIN : Buffer.concat(records);
  }

  protected override close(): void {
    this.kernel.signalWatchers.delete(this.onSignal);
  }
}

/** The start of a `struct signalfd_siginfo`. */
function recordOf({ number, code, sender, status = 0, expiry }: Signal): Buffer {
  if (expiry === undefined) return ints(number, 0, code, sender, process.getuid!(), 0, 0, 0, 0, 0, status);
  const { overruns, value } = expiry;
  return Buffer.concat([
    ints(number, 0, code, 0, 0, 0, sender, 0, overruns, 0, 0, value.readInt32LE()),
    value,
  ]);
}

/** Whether the first argument of `kill` or `wait4` selects a process. */
export function selects(id: number, caller: Process, candidate: Process): boolean {
  if (id > 0) return candidate.id === id;
  if (id === -1) return candidate !== caller;
  return candidate.group === (id === 0 ? caller.group : -id);
}

function signalThread({ kernel, process }: Caller, id: number, number: number, processId?: number): Outcome {
  const target = kernel.threads.find((thread) => thread.id === id);
  if (target === undefined || target.process.id !== (processId ?? target.process.id)) return -errno.ESRCH;
  kernel.signal(target.process, { number, code: SI.TKILL, sender: process.id }, target);
  return 0;
}

/** Linux keeps the masks. If the call may unblock a pending signal, the thread must stop again right after it. */
const changeMask: Call = ({ thread, tracee }) => {
  if (hasPending(thread)) tracee.finishCall();
  return 'proceed';
};

export const signalCalls: Calls = {
  kill: call([int, signalNumber], ({ kernel, process }, id, number) => {
    if (id === supervisorId) return number === 0 ? 0 : refuseCall('kill', 'getppid()');
    const targets = kernel.processes.filter((candidate) => selects(id, process, candidate));
    for (const target of targets) kernel.signal(target, { number, code: SI.USER, sender: process.id });
    return targets.length === 0 ? -errno.ESRCH : 0;
  }),
  tkill: call([int, signalNumber], signalThread),
  tgkill: call([int, int, signalNumber], (caller, processId, id, number) =>
    signalThread(caller, id, number, processId),
  ),

  rt_sigaction: call([signalNumber, pointer], ({ process, memory }, number, action) => {
    if (action === 0 || number === 0 || number === signals.SIGKILL || number === signals.SIGSTOP)
      return 'proceed';
    process.actions.set(number, decodeSigaction(memory.read(action, sigactionBytes)));
    if (effectOf(process, number) !== 'ignore') return 'proceed';
    for (const thread of process.threads)
      for (const signal of [...thread.pending, ...process.pending])
        if (signal.number === number) dequeue(thread, signal);
    return 'proceed';
  }),
  rt_sigprocmask: changeMask,
  rt_sigreturn: changeMask,
  sigaltstack: 'unobserved',
  rt_sigpending: call([pointer], (caller, address) => {
    const pending = [...caller.thread.pending, ...caller.process.pending];
    const set = pending.reduce((bits, { number }) => bits | bitOf(number), 0n);
    return answer(caller, address, encodeSignalSet(set & caller.tracee.blockedSignals));
  }),

  pause: () => ({ untilNs: Infinity, finish: interrupted, interrupt: interrupted }),
  rt_sigsuspend: call([signalSet], (_, mask) => ({
    untilNs: Infinity,
    finish: interrupted,
    interrupt: interrupted,
    mask,
  })),
  rt_sigtimedwait: call([signalSet, pointer, pointer], (caller, set, info, timeout) => {
    const { kernel, thread, memory } = caller;
    const finish = (): Outcome => {
      const signal = pendingIn(thread, set);
      if (signal === undefined) return kernel.polled(thread, -errno.EAGAIN);
      dequeue(thread, signal);
      memory.writeOptional(info, encodeSignal(signal));
      return signal.number;
    };
    const isReady = (): boolean => pendingIn(thread, set) !== undefined;
    return { untilNs: deadlineNs(caller, timeout), isReady, finish, interrupt: interrupted };
  }),
  signalfd4: call([int, signalSet, long, int], (caller, fd, set, _size, flags) => {
    if (fd === -1) return install(caller, new SignalFile(caller.kernel, set), flags);
    const file = caller.process.descriptors.get(fd);
    if (!(file instanceof SignalFile)) return -errno.EINVAL;
    file.set = set;
    file.notify(readable);
    return fd;
  }),
};
