/** The threads and processes of a node, with the numbers that the program sees, and what a thread can wait for. */
import { DescriptorTable } from '../descriptors/descriptorTable.ts';
import type { OpenFile } from '../descriptors/openFile.ts';
import { errno } from '../errors.ts';
import type { HardwareBreakpoint } from '../x64/debugRegisters.ts';
import type { SignalAction } from '../x64/layouts.ts';
import type { Tracee } from '../x64/tracee.ts';
import type { Timer } from './clock.ts';
import type { Spin } from './spins.ts';

/**
 * How a system call goes on. A number is its result, negated for an error. `proceed` resumes the thread as it is, so Linux
 * performs the call unless it has already. `repeat` makes the thread call again.
 */
export type Outcome = number | Wait | 'proceed' | 'repeat';

/** A blocked call is a stopped thread with a condition and a deadline. */
export interface Wait {
  readonly untilNs: number;
  readonly isReady?: () => boolean;
  /** Called once the condition holds or the deadline has passed. */
  readonly finish: (isReady: boolean) => Outcome;
  /** Called instead for a signal with a handler. `restarts` is SA_RESTART. If this is absent, the signal waits too. */
  readonly interrupt?: (restarts: boolean) => Outcome;
  /** Whether it is one of the ways in which Go's runtime waits for work. */
  readonly isIdle?: boolean;
  /** The signals that are blocked during the wait, if not the thread's usual ones. */
  readonly mask?: bigint | undefined;
}

export const interrupted = (): Outcome => -errno.EINTR;
export const restartable = (restarts: boolean): Outcome => (restarts ? 'repeat' : -errno.EINTR);

/** The fields of a `siginfo_t`. */
export interface Signal {
  readonly number: number;
  readonly code: number;
  readonly sender: number;
  /** For SIGCHLD. */
  readonly status?: number;
  /** For that of a timer, whose number is then the `sender`: the program's eight bytes, and the expiries that were merged. */
  readonly expiry?: { readonly value: Buffer; overruns: number };
}

/** One of `timer_create`. */
export interface SignalTimer {
  readonly timer: Timer;
  readonly clockId: number;
  /** Those of its latest signal that has been taken. */
  overruns(): number;
}

/** One of `io_setup`. */
export interface IoContext {
  readonly id: number;
  /** A `struct io_event` for each request that has ended and has not been collected. */
  readonly events: Buffer[];
  /** How many requests may be running or uncollected. */
  readonly capacity: number;
  /** How many requests have not ended. */
  running: number;
}

/** Stands for Ordeal, as the parent of a node's first process. With 1, a program would take itself for an orphan. */
export const supervisorId = 2;

export class Process {
  readonly id: number;
  /** The real number. */
  readonly pid: number;
  /** Its first thread. If that exits before the others, it really only stays stopped. */
  readonly leader: Tracee;
  readonly descriptors: DescriptorTable;
  /** By signal. */
  readonly actions: Map<number, SignalAction>;
  readonly pending: Signal[] = [];
  readonly timers = new Map<number, SignalTimer>();
  readonly ioContexts = new Map<number, IoContext>();
  threads: Thread[] = [];
  parent: Process | undefined;
  group: number;
  session: number;
  /** Its wait status, once it has ended. */
  status: number | undefined;
  hasExeced = false;
  cpuNs = 0;
  alarm: Timer | undefined;
  /** What it gets when its parent ends, or 0. */
  orphanSignal = 0;
  /** The busy loops that were found last. */
  spins: readonly Spin[] = [];
  /** Where it takes locks, once that has been looked up. The first few have breakpoints while threads are held. */
  locks: readonly HardwareBreakpoint[] | undefined;
  /** RLIMIT_NOFILE as the program sees it, once it has been set. */
  fileLimit: Buffer | undefined;

  constructor(id: number, leader: Tracee, parent?: Process) {
    this.id = id;
    this.pid = leader.pid;
    this.leader = leader;
    this.parent = parent;
    this.descriptors = new DescriptorTable(parent?.descriptors);
    this.actions = new Map(parent?.actions);
    this.fileLimit = parent?.fileLimit;
    this.group = parent?.group ?? id;
    this.session = parent?.session ?? id;
  }

  deleteTimers(): void {
    for (const { timer } of this.timers.values()) timer.set(Infinity);
    this.timers.clear();
  }
}

export class Thread {
  readonly id: number;
  readonly tracee: Tracee;
  readonly process: Process;
  readonly pending: Signal[] = [];
  /** Undefined while it runs. */
  wait: Wait | undefined = { untilNs: 0, finish: () => 'proceed' };
  /** The address of the futex on which others wait for its end. */
  exitFutex = 0;
  /** The address of the circular list of the robust mutexes that it holds. */
  robustList = 0;
  /** Since it last made progress: its calls, and those of them that found nothing to do. */
  idleCalls = 0;
  polls = 0;
  /** Its free calls since any other (freeCalls.ts). */
  freeCalls = 0;
  /** It was stopped where it would not have waited. */
  isPreempted = false;
  hasEnded = false;
  /** Its stack pointer at the last fault that had a handler, which may run on another stack. */
  faultStackAddress: number | undefined;
  private held: OpenFile | undefined;

  constructor(id: number, tracee: Tracee, process: Process) {
    this.id = id;
    this.tracee = tracee;
    this.process = process;
  }

  /** A file on which it blocks stays open until the call ends, even if another thread closes the descriptor. */
  hold(file: OpenFile | undefined): void {
    file?.retain();
    this.held?.release();
    this.held = file;
  }

  /** It has blocked, received data or changed a file, so it is not in a busy loop. */
  progressed(): void {
    this.idleCalls = 0;
    this.polls = 0;
  }
}
