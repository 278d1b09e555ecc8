/** The state of one incarnation of a node, on which system calls act, and the beginning and end of its processes. */
import type { Machine } from '../../machine.ts';
import { has, ints, longAt } from '../bytes.ts';
import type { FatalSignal } from '../crashes/crashOf.ts';
import { dumpOf } from '../crashes/dump.ts';
import type { Disk } from '../disk/disk.ts';
import { refuseCall } from '../errors.ts';
import type { SharedPage } from '../sharedPage.ts';
import { Network } from '../sockets/network.ts';
import type { UnixSocket } from '../sockets/unixSocket.ts';
import { hostCall } from '../tracer.ts';
import { Tracee } from '../x64/tracee.ts';
import { Clock } from './clock.ts';
import { Futexes } from './futexes.ts';
import { Omissions } from './omissions.ts';
import { effectOf, enqueue, nameOfSignal, SA, SI, SIG_IGN, signalOfEnd, signals } from './signals.ts';
import { Process, Thread, type Outcome, type Signal, type Wait } from './tasks.ts';

export interface KernelEvents {
  /** Something has arrived from the network. */
  readonly onInput: () => void;
  /** The node has ended, with this wait status. */
  readonly onExit: (status: number) => void;
}

/** What a debugger is told. */
export interface TaskObserver {
  /** The thread has run no instruction yet. */
  onThread(kernel: Kernel, thread: Thread): void;
  /** The thread has loaded another executable. */
  onExec(kernel: Kernel, thread: Thread): void;
  onListen(process: Process): void;
  /** The process is about to end with this wait status, other than by `shutDown`. */
  onEnding(kernel: Kernel, process: Process, status: number): void;
}

/** A thread that keeps polling waits longer each time, or a virtual second would take millions of calls. */
const polling = { free: 8, firstNs: 1000, growth: 1.3, longestNs: 5e6 } as const;

export class Kernel {
  readonly machine: Machine;
  readonly disk: Disk;
  readonly page: SharedPage;
  readonly clock: Clock;
  readonly network: Network;
  readonly futexes = new Futexes();
  readonly omissions = new Omissions();
  /** By name, or by the inode of their file. */
  readonly unixSockets = new Map<string, UnixSocket>();
  /** Each is called when a signal becomes pending. */
  readonly signalWatchers = new Set<() => void>();
  threads: readonly Thread[] = [];
  /** The one that is running, or whose wait is being examined. */
  current: Thread | undefined;
  /** Oldest first, including those that have ended but have not been waited for. */
  processes: readonly Process[] = [];
  /** The process that the node was started as. */
  first: Process | undefined;
  /** The latest one. */
  fatalSignal: FatalSignal | undefined;
  /** The node has been asked to end. */
  isTerminating = false;
  observer: TaskObserver | undefined;
  private readonly events: KernelEvents;
  private nextId: number;

  constructor(machine: Machine, disk: Disk, page: SharedPage, events: KernelEvents) {
    this.machine = machine;
    this.disk = disk;
    this.page = page;
    this.events = events;
    this.clock = new Clock(page.clock);
    this.network = new Network(machine, events.onInput);
    this.nextId = machine.pid * 100;
  }

  /** Takes charge of a real process that has just been created. Returns its thread. */
  addProcess(pid: number, parent?: Process): Thread {
    const process = new Process(this.nextId, new Tracee(pid, pid), parent);
    this.first ??= process;
    this.processes = [...this.processes, process];
    return this.addThread(process.leader, process);
  }

  addThread(tracee: Tracee, process: Process): Thread {
    const thread = new Thread(this.nextId++, tracee, process);
    process.threads.push(thread);
    this.threads = [...this.threads, thread];
    this.observer?.onThread(this, thread);
    return thread;
  }

  /** For a thread in `exit` that is not the last of its process. */
  endThread(thread: Thread): void {
    const { process, exitFutex } = thread;
    requireNoRobustMutex(thread);
    this.remove(thread);
    if (exitFutex === 0) return;
    // Linux has done this for any other thread.
    if (thread.tracee === process.leader) process.leader.memory.write(exitFutex, ints(0));
    this.futexes.wake({ process, address: exitFutex, isPrivate: true }, 1);
  }

  /** Ends the process of a thread that has no handler for this signal. */
  endBySignal(thread: Thread, number: number): void {
    this.fatalSignal = { number, dump: this.machine.tracesLines ? dumpOf(thread) : undefined };
    this.endProcess(thread.process, number);
  }

  endProcess(process: Process, status: number): void {
    this.observer?.onEnding(this, process, status);
    const endsNode = this.endsNode(process);
    const { threads } = process;
    if (!endsNode) threads.forEach(requireNoRobustMutex);
    this.destroy(process, status);
    if (endsNode) return this.events.onExit(status);
    for (const thread of threads) thread.hold(undefined);
    process.descriptors.closeAll();
    for (const child of this.processes) if (child.parent === process) this.orphan(child);
    const { parent } = process;
    const action = parent?.actions.get(signals.SIGCHLD);
    if (parent === undefined || action?.handler === SIG_IGN || has(action?.flags ?? 0, SA.NOCLDWAIT))
      this.forget(process);
    if (parent !== undefined) this.signal(parent, signalOfEnd(process));
  }

  /** Nobody will wait for this process any more. */
  forget(process: Process): void {
    this.processes = this.processes.filter((other) => other !== process);
  }

  /** Kills every real process. The network closes the node's sockets by itself. */
  shutDown(): void {
    for (const process of this.processes) this.destroy(process, signals.SIGKILL);
    for (const window of this.network.windows) window.abandon();
  }

  signal(process: Process, signal: Signal, thread?: Thread): void {
    const { number } = signal;
    if (number === 0 || process.status !== undefined) return;
    if (number === signals.SIGKILL) return this.endProcess(process, number);
    if (effectOf(process, number) === 'stop') refuseCall('kill', nameOfSignal(number));
    enqueue(process, signal, thread);
    for (const notify of this.signalWatchers) notify();
  }

  /** Lets other threads run, and goes on later. */
  after(delayNs: number, finish: () => Outcome): Wait {
    return { untilNs: this.clock.nowNs + Math.round(delayNs), finish };
  }

  /** For a call that found nothing to do. */
  polled(thread: Thread, outcome: Outcome): Outcome {
    if (thread.polls >= polling.free) return this.backOff(thread, outcome);
    thread.polls++;
    return outcome;
  }

  /** For a thread that is waiting for another without blocking. */
  backOff(thread: Thread, outcome: Outcome): Wait {
    const grownNs = polling.firstNs * polling.growth ** Math.max(0, ++thread.polls - polling.free);
    const delayNs = Math.round(Math.min(polling.longestNs, grownNs));
    // For real it would have been running, and it may be waiting for `clock()` to advance.
    thread.process.cpuNs += delayNs;
    return this.after(delayNs, () => outcome);
  }

  randomBytes(length: number): Buffer {
    const words = Uint32Array.from({ length: Math.ceil(length / 4) }, () =>
      this.machine.prng.int(0, 2 ** 32),
    );
    return Buffer.from(words.buffer, 0, length);
  }

  /** A node ends with its first process. One that was asked to end may outlive its start script, and ends with its last. */
  private endsNode(process: Process): boolean {
    if (!this.isTerminating) return process === this.first;
    return this.processes.every((other) => other === process || other.status !== undefined);
  }

  private orphan(process: Process): void {
    process.parent = undefined;
    if (process.status !== undefined) this.forget(process);
    else this.signal(process, { number: process.orphanSignal, code: SI.USER, sender: 0 });
  }

  private destroy(process: Process, status: number): void {
    if (process.status !== undefined) return;
    process.status = status;
    process.alarm?.set(Infinity);
    process.deleteTimers();
    hostCall('kill', process.pid, signals.SIGKILL);
    for (const thread of process.threads) this.remove(thread);
    // Linux reports the end of the first thread only after that of all others.
    process.leader.reap();
  }

  private remove(thread: Thread): void {
    const { process, tracee } = thread;
    if (tracee !== process.leader) tracee.reap();
    thread.hasEnded = true;
    this.futexes.remove(thread);
    process.threads = process.threads.filter((other) => other !== thread);
    this.threads = this.threads.filter((other) => other !== thread);
  }
}

/** Linux would not release it, because it does not know its owner by the number that the program sees. */
function requireNoRobustMutex({ tracee, robustList }: Thread): void {
  const first = tracee.memory.readUpTo(robustList, 8);
  if (first.length === 8 && longAt(first) !== robustList) refuseCall('exit', 'PTHREAD_MUTEX_ROBUST');
}
