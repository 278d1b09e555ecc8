/** Which signals are pending, and which thread takes them. Linux learns of one only at the moment of its delivery. */
import { constants } from 'node:os';
import { ints, padded } from '../bytes.ts';
import type { Process, Signal, Thread } from './tasks.ts';

export const { signals } = constants;
export const signalMax = 64;
export const SI = { USER: 0, KERNEL: 0x80, TIMER: -2, TKILL: -6 } as const;
export const SA = { NOCLDWAIT: 2, RESTART: 0x10000000, RESETHAND: 0x80000000 } as const;
export const SIG_IGN = 1;
const SIG_DFL = 0;
const CLD = { EXITED: 1, KILLED: 2 } as const;
/** From here on, several signals with one number can be pending. */
const realTimeMin = 32;

const ignoredByDefault = [signals.SIGCHLD, signals.SIGCONT, signals.SIGURG, signals.SIGWINCH];
const stopping = [signals.SIGSTOP, signals.SIGTSTP, signals.SIGTTIN, signals.SIGTTOU];

export function nameOfSignal(number: number): string {
  return Object.entries(signals).find(([, other]) => other === number)?.[0] ?? `SIG${number}`;
}

export function bitOf(number: number): bigint {
  return 1n << BigInt(number - 1);
}

export function encodeSignalSet(set: bigint): Buffer {
  return Buffer.from(BigUint64Array.of(set).buffer);
}

export function encodeSignal({ number, code, sender, status = 0, expiry }: Signal): Buffer {
  if (expiry) return Buffer.concat([ints(number, 0, code, 0, sender, expiry.overruns), expiry.value], 128);
  return padded(ints(number, 0, code, 0, sender, process.getuid!(), status), 128);
}

/** The SIGCHLD for a process that has ended. */
export function signalOfEnd({ id, status = 0 }: Process): Signal {
  const killer = status & 0x7f;
  const cause =
    killer === 0 ? { code: CLD.EXITED, status: status >> 8 } : { code: CLD.KILLED, status: killer };
  return { number: signals.SIGCHLD, sender: id, ...cause };
}

export function effectOf({ actions }: Process, number: number): 'handle' | 'ignore' | 'stop' | 'end' {
  const handler = actions.get(number)?.handler ?? SIG_DFL;
  if (handler !== SIG_DFL) return handler === SIG_IGN ? 'ignore' : 'handle';
  if (ignoredByDefault.includes(number)) return 'ignore';
  return stopping.includes(number) ? 'stop' : 'end';
}

/** Makes a signal pending for a living process, or for one of its threads. */
export function enqueue(process: Process, signal: Signal, thread?: Thread): void {
  const { number } = signal;
  const { pending } = thread ?? process;
  // A blocked signal is kept even so, for `sigwait` or for a later handler.
  if (effectOf(process, number) === 'ignore' && !blocks(thread ?? process.threads[0]!, number)) return;
  const isQueued = number >= realTimeMin || signal.expiry !== undefined;
  if (isQueued || !pending.some((other) => other.number === number)) pending.push(signal);
  pending.sort((left, right) => left.number - right.number);
}

export function hasPending(thread: Thread): boolean {
  return thread.pending.length > 0 || thread.process.pending.length > 0;
}

/** What the thread must act on now. A signal for the process goes to its oldest thread that does not block it. */
export function deliverableTo(thread: Thread): Signal | undefined {
  if (!hasPending(thread)) return undefined;
  const { process } = thread;
  const signal =
    thread.pending.find(({ number }) => !blocks(thread, number)) ??
    process.pending.find(({ number }) => process.threads.find((one) => !blocks(one, number)) === thread);
  if (signal === undefined || effectOf(process, signal.number) !== 'ignore') return signal;
  dequeue(thread, signal);
  return deliverableTo(thread);
}

/** The first pending signal of a set, blocked or not. */
export function pendingIn(thread: Thread, set: bigint): Signal | undefined {
  if (!hasPending(thread)) return undefined;
  return [...thread.pending, ...thread.process.pending].find(({ number }) => (set & bitOf(number)) !== 0n);
}

export function dequeue(thread: Thread, signal: Signal): void {
  const { pending } = thread.pending.includes(signal) ? thread : thread.process;
  pending.splice(pending.indexOf(signal), 1);
}

function blocks({ wait, tracee }: Thread, number: number): boolean {
  return ((wait?.mask ?? tracee.blockedSignals) & bitOf(number)) !== 0n;
}
