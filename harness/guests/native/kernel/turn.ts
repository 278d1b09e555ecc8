/** One turn of a thread: its own code runs, from where it stopped to its next system call. */
import { message } from '../../../contract/messages/index.ts';
import { Unsupported } from '../../machine.ts';
import { guestLimits } from '../../watchdog.ts';
import { has } from '../bytes.ts';
import { hostCall, turnCpuMs } from '../tracer.ts';
import { breakpointsMax } from '../x64/debugRegisters.ts';
import { stops } from '../x64/tracee.ts';
import type { Kernel } from './kernel.ts';
import { dequeue, effectOf, encodeSignal, encodeSignalSet, SA, SI, signals } from './signals.ts';
import { findSpin, isSpinningAgain } from './spins.ts';
import type { Process, Signal, Thread } from './tasks.ts';

/** After this many reads of the cycle counter, a thread yields. */
const counterReadsMax = 100;
const counterReadNs = 20;
/** A thread that passes breakpoints this often without spinning runs the rest of its turn without them. */
const passesMax = 32;

/**
 * `busy`: the thread is waiting in a loop for time to pass. `spinning`: it is waiting in a loop for memory to change. `lock`: it is
 * about to take a lock, and has stopped at one of its tracee's barriers. `ended`: a signal or a limit has ended its process.
 */
export type TurnEnd = 'call' | 'busy' | 'spinning' | 'lock' | 'ended';

/** `raised` is the signal that has just been passed to `raise`. */
export function runTurn(kernel: Kernel, thread: Thread, raised?: Signal): TurnEnd {
  const { tracee, process } = thread;
  const { clock } = kernel;
  let counterReads = 0;
  let expected = raised;
  let delivered = 0;
  let cpuMs = 0;
  let passes = 0;
  clock.publish();
  while (!thread.hasEnded) {
    tracee.setBreakpoints([...(passes < passesMax ? process.spins : []), ...tracee.barriers]);
    const stop = tracee.run(delivered);
    clock.collect();
    delivered = 0;
    if (stop === stops.call) return 'call';
    if (stop === signals.SIGTRAP && tracee.isAtBarrier) return 'lock';
    const spin = process.spins.find(({ address }) => address === tracee.instructionAddress);
    if (stop === expected?.number) {
      tracee.signalInfo = encodeSignal(expected);
      expected = undefined;
      delivered = enterHandler(process, stop);
    } else if (stop === signals.SIGSTOP) {
      // When this stop comes is a matter of chance, so it must leave no trace.
      if (expected === undefined && parkIfSpinning(thread)) return 'spinning';
      // A debugger also reports this stop for a thread that has used no CPU time.
      if (tracee.supervisor === undefined) cpuMs += turnCpuMs;
      enforceLimits(kernel, process, cpuMs);
    } else if (stop === signals.SIGTRAP && spin !== undefined) {
      if (isSpinningAgain(tracee, spin)) return 'spinning';
      passes++;
    } else if (stop === signals.SIGSEGV && tracee.completeCounterRead(clock.nowNs)) {
      clock.nowNs += counterReadNs;
      if (++counterReads > counterReadsMax) return 'busy';
      clock.publish();
    } else delivered = onFault(kernel, thread, stop);
  }
  return 'ended';
}

/**
 * Acts on a pending signal: ends the process, or has Linux run the handler in the thread's next turn. `mask` is that of
 * the wait which the signal interrupts.
 */
export function raise(kernel: Kernel, thread: Thread, signal: Signal, mask?: bigint): void {
  const { tracee, process } = thread;
  dequeue(thread, signal);
  if (effectOf(process, signal.number) !== 'handle') return kernel.endBySignal(thread, signal.number);
  hostCall('tgkill', tracee.pid, tracee.tid, signal.number);
  // This returns at once, and makes Linux restore the usual mask after the handler.
  if (mask !== undefined) tracee.perform([kernel.page.pass(encodeSignalSet(mask)), 8], 'rt_sigsuspend');
}

export function enforceLimits({ machine }: Kernel, process: Process, turnMs = 0): void {
  const { memoryBytes, stepCpuMs } = guestLimits;
  if (process.leader.memory.usedBytes() > memoryBytes)
    machine.exceeded('out-of-memory', message('python-memory', { limit: memoryBytes / 2 ** 30, where: '' }));
  // For real, another thread or a signal might have ended the loop, so the program is not blamed.
  else if (turnMs > stepCpuMs)
    throw new Unsupported(message('computes-without-calls', { seconds: stepCpuMs / 1000 }));
}

function parkIfSpinning({ tracee, process }: Thread): boolean {
  const spin = findSpin(tracee);
  if (spin === undefined) return false;
  const others = process.spins.filter(({ address }) => address !== spin.address);
  process.spins = [...others, spin].slice(-breakpointsMax);
  return true;
}

/** Returns the signal to deliver, or 0. */
function onFault(kernel: Kernel, thread: Thread, number: number): number {
  const { tracee, process } = thread;
  const isFromOutside = tracee.signalInfo.readInt32LE(8) <= SI.USER;
  if (isFromOutside) return 0;
  if (effectOf(process, number) === 'handle') {
    thread.faultStackAddress = tracee.stackAddress;
    return enterHandler(process, number);
  }
  kernel.endBySignal(thread, number);
  return 0;
}

function enterHandler({ actions }: Process, number: number): number {
  if (has(actions.get(number)?.flags ?? 0, SA.RESETHAND)) actions.delete(number);
  return number;
}
