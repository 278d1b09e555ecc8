/** Runs the threads of a node, one at a time and in an order that the seed picks, until all of them wait. */
import { has } from '../bytes.ts';
import { CallFailure } from '../errors.ts';
import { threadsMax, type Switching } from '../../machine.ts';
import { breakpointsMax, type HardwareBreakpoint } from '../x64/debugRegisters.ts';
import { goLocksOf } from '../x64/goLocks.ts';
import { simulatorUsOf } from './clock.ts';
import { outputOf, takeFreeCall } from './freeCalls.ts';
import type { Kernel } from './kernel.ts';
import { deliverableTo, hasPending, SA } from './signals.ts';
import type { Outcome, Process, Signal, Thread, Wait } from './tasks.ts';
import { enforceLimits, raise, runTurn } from './turn.ts';

/** The virtual time of a system call, with the code that leads to it. */
const callNs = 500;
/** How far a node's clock may run ahead of the simulator's. */
const leadNs = 100_000;
/** After this many calls in a row, other threads get a chance. */
const sliceCalls = 64;
/** A thread that makes this many calls without progress is taken to be polling. */
const idleCallsMax = 20_000;
/** Checking a busy loop takes single steps, which cost about as much as this many calls. */
const callsPerSpin = 50;
const callsPerMemoryCheck = 4096;

/** The share of the calls before which a thread is stalled. Lengths are log-uniform. */
interface Stalls {
  readonly share: number;
  readonly shortestNs: number;
  readonly longestNs: number;
}

/** Without stalls, a request would be handled in almost no time, and never overlap with another. */
const usualStalls: Stalls = { share: 0.02, shortestNs: 10_000, longestNs: 3_000_000 };
/** Long enough for another request to be handled meanwhile. */
const holds: Stalls = { share: 0.1, shortestNs: 300_000, longestNs: 20_000_000 };
/** Most calls belong to a library or the runtime, but a line is printed in the midst of the program's own code. */
const holdsAtOutput: Stalls = { ...holds, share: 0.6, shortestNs: 3_000_000 };
/**
 * Before a lock. No other goroutine can run until Go pre-empts the held one with a signal, which takes 10 to 30 ms. So there are
 * only a few such holds, until threads are switched as usual again.
 */
const holdsAtLocks = { share: 0.5, longestNs: 30_000_000, countMax: 8 } as const;

export class ThreadScheduler {
  switching: Switching = 'usual';
  /** The cost of the turns so far, in system calls. It is the same in every run of a seed. */
  cost = 0;
  private readonly kernel: Kernel;
  private readonly dispatch: (kernel: Kernel, thread: Thread) => Outcome;
  private calls = 0;
  private turns = 0;
  private lockHolds = 0;

  constructor(kernel: Kernel, dispatch: ThreadScheduler['dispatch']) {
    this.kernel = kernel;
    this.dispatch = dispatch;
  }

  /** Returns the simulator's time at which the node has more to do, if nothing arrives before. */
  step(): number {
    const { kernel } = this;
    const { clock, machine } = kernel;
    const endNs = clock.follow(machine) + leadNs;
    if (this.switching !== 'often') this.lockHolds = 0;
    for (;;) {
      for (const timer of clock.timers) timer.expireIfDue();
      const runnable = kernel.threads.filter(this.isRunnable);
      if (runnable.length === 0) return simulatorUsOf(this.nextDeadlineNs());
      if (clock.nowNs > endNs) return simulatorUsOf(clock.nowNs);
      this.run(runnable.length === 1 ? runnable[0]! : machine.prng.pick(runnable));
    }
  }

  private readonly isRunnable = (thread: Thread): boolean => {
    const { untilNs, isReady, interrupt } = thread.wait!;
    this.kernel.current = thread;
    if (untilNs <= this.kernel.clock.nowNs || isReady?.() === true) return true;
    return interrupt !== undefined && deliverableTo(thread) !== undefined;
  };

  private nextDeadlineNs(): number {
    let nextNs = Infinity;
    for (const { wait } of this.kernel.threads) nextNs = Math.min(nextNs, wait!.untilNs);
    for (const { dueNs } of this.kernel.clock.timers) nextNs = Math.min(nextNs, dueNs);
    return nextNs;
  }

  /** Ends the thread's wait, and runs it until its next one. */
  private run(thread: Thread): void {
    const { isReady, finish, interrupt, mask } = thread.wait!;
    this.kernel.current = thread;
    const isSatisfied = isReady?.() === true;
    const signal = isSatisfied || interrupt === undefined ? undefined : deliverableTo(thread);
    thread.wait = undefined;
    thread.isPreempted = false;
    let outcome: Outcome;
    if (signal === undefined) outcome = attempt(finish, isSatisfied);
    else {
      outcome = attempt(interrupt!, has(thread.process.actions.get(signal.number)?.flags ?? 0, SA.RESTART));
      outcome = this.resume(thread, outcome, signal, mask);
    }
    while (typeof outcome !== 'object' && !thread.hasEnded)
      outcome = this.resume(thread, outcome, deliverableTo(thread));
    if (typeof outcome === 'object') thread.wait = outcome;
  }

  /** Completes the thread's current call, and returns the outcome of its next one. */
  private resume(thread: Thread, outcome: Outcome, signal: Signal | undefined, mask?: bigint): Outcome {
    const { kernel } = this;
    thread.hold(undefined);
    if (signal !== undefined) raise(kernel, thread, signal, mask);
    if (typeof outcome === 'number') thread.tracee.setResult(outcome);
    else if (outcome === 'repeat') thread.tracee.rewind();
    thread.tracee.barriers = this.watchedLocks(thread.process);
    const end = runTurn(kernel, thread, signal);
    this.turns++;
    this.cost += end === 'spinning' ? callsPerSpin : 1;
    if (end === 'spinning') return this.spin(thread, this.turns);
    if (end === 'lock') return this.enterLock(thread);
    return end === 'call' ? this.enterCall(thread) : kernel.backOff(thread, 'proceed');
  }

  /** Checking a loop takes single steps, which are slow. Only another turn or a signal can have ended it. */
  private spin(thread: Thread, turns: number): Wait {
    const finish = (): Outcome =>
      turns === this.turns && !hasPending(thread) ? this.spin(thread, turns) : 'proceed';
    return { ...this.kernel.backOff(thread, 'proceed'), finish };
  }

  private watchedLocks(process: Process): readonly HardwareBreakpoint[] {
    if (this.switching !== 'often' || this.lockHolds >= holdsAtLocks.countMax) return [];
    process.locks ??= this.kernel.machine.prng.shuffle(goLocksOf(process.leader));
    return process.locks.slice(0, breakpointsMax - process.spins.length);
  }

  private enterLock(thread: Thread): Outcome {
    const { kernel } = this;
    const { prng } = kernel.machine;
    if (!prng.chance(holdsAtLocks.share)) return 'proceed';
    this.lockHolds++;
    // There may be more locks than breakpoints.
    thread.process.locks = prng.shuffle(thread.process.locks!);
    thread.isPreempted = true;
    const isReady = (): boolean => deliverableTo(thread) !== undefined;
    return { ...kernel.after(holdsAtLocks.longestNs, () => 'proceed'), isReady };
  }

  private enterCall(thread: Thread): Outcome {
    const { kernel } = this;
    const { prng } = kernel.machine;
    if (takeFreeCall(thread)) return attempt(this.perform, thread);
    kernel.clock.nowNs += callNs;
    thread.process.cpuNs += callNs;
    if (kernel.threads.length > threadsMax) kernel.machine.tooManyThreads();
    else if (++this.calls % callsPerMemoryCheck === 0) enforceLimits(kernel, thread.process);
    if (thread.hasEnded) return 'proceed';
    if (++thread.idleCalls > idleCallsMax) return kernel.backOff(thread, this.preempt(thread, 0));
    const stall = this.stallsOf(thread);
    if (stall !== undefined && prng.chance(stall.share))
      return this.preempt(thread, stall.shortestNs * (stall.longestNs / stall.shortestNs) ** prng.next());
    return this.calls % sliceCalls === 0 ? this.preempt(thread, 0) : attempt(this.perform, thread);
  }

  private stallsOf(thread: Thread): Stalls | undefined {
    if (this.switching === 'often') return outputOf(thread) === undefined ? holds : holdsAtOutput;
    return this.switching === 'usual' && this.kernel.machine.preempts ? usualStalls : undefined;
  }

  private preempt(thread: Thread, delayNs: number): Wait {
    thread.isPreempted = true;
    return this.kernel.after(delayNs, () => this.perform(thread));
  }

  private readonly perform = (thread: Thread): Outcome => this.dispatch(this.kernel, thread);
}

function attempt<Argument>(action: (argument: Argument) => Outcome, argument: Argument): Outcome {
  try {
    return action(argument);
  } catch (error) {
    if (error instanceof CallFailure) return error.result;
    throw error;
  }
}
