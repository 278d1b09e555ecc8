/**
 * Kills this process if a guest never returns or uses too much memory. A second thread watches, since the main thread
 * is blocked.
 */
import { writeSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import type { NodeId } from '../base/ids.ts';
import { projectFile } from '../build/projectFile.ts';
import { message, phrase, withCoded, type Coded, type Phrase } from '../contract/messages/index.ts';

/**
 * Steps are limited by CPU time, so that a busy machine does not trigger the watchdog. The wall-clock limit is for a
 * guest that blocks. Memory is the growth during one run, so that a program is not blamed for the checkers or for the
 * garbage of earlier seeds.
 */
export const guestLimits = {
  stepCpuMs: 3_000,
  stepWallMs: 60_000,
  memoryBytes: 2 ** 30,
  /**
   * An endless step that has retained this much counts as out of memory. Which limit it reaches first depends on the
   * machine's speed.
   */
  stepBytes: 2 ** 27,
} as const;

export interface WatchdogReport extends Coded {
  readonly kind: 'endless-loop' | 'out-of-memory';
  readonly explanation: string;
  /** A test function is at fault, and not the program. */
  readonly isOfTest?: true;
}

/** The process of a test function. Nodes are numbered from 1, and an adapter has 0. */
export const testProcess = 'n-1' as NodeId;

export class Watchdog {
  /**
   * The number of the current step, 0 outside guests; the number of the node that ran last; the KiB in use before the run; 1 if
   * the step runs in another process; 1 once the line of a test function has been written; 1 while a host waits for its worker;
   * and the milliseconds of CPU time that a step may take.
   */
  private readonly shared = new Int32Array(new SharedArrayBuffer(28));
  private steps = 0;
  private place: (() => string) | undefined;

  /** The report is written to `descriptor`. */
  constructor(descriptor = 2) {
    // The thread calls this through the inspector, on top of the stack of a test function.
    const writePlace = (): void => {
      writeSync(descriptor, `\nwatchdog: at ${this.place?.()}\n`);
      Atomics.store(this.shared, 4, 1);
      Atomics.notify(this.shared, 4);
    };
    Object.defineProperty(globalThis, Symbol.for('ordeal.writePlace'), {
      value: writePlace,
      configurable: true,
    });
    this.shared[6] = guestLimits.stepCpuMs;
    const workerData = { shared: this.shared, limits: guestLimits, descriptor };
    new Worker(projectFile('harness/guests/watchdogThread.cjs'), { workerData, execArgv: [] }).unref();
  }

  startRun(stepCpuMs: number = guestLimits.stepCpuMs): void {
    this.shared[6] = stepCpuMs;
    this.shared[2] = process.memoryUsage.rss() / 1024;
  }

  /** While a remote guest is awaited, the CPU time of this process is that of the thread that watches the guest. */
  enter(node: NodeId, isRemote = false, place?: () => string): void {
    this.place = place;
    this.shared[3] = Number(isRemote);
    this.steps = (this.steps % 2 ** 30) + 1;
    this.shared[0] = this.steps;
    this.shared[1] = Number(node.slice(1));
  }

  /** Ctrl-Z stops a worker but not its hosts, so the time that a host waits for it does not count. */
  setWaiting(isWaiting: boolean): void {
    this.shared[5] = Number(isWaiting);
  }

  leave(): void {
    this.shared[0] = 0;
  }
}

/** Finds the watchdog's report in the stderr of a dead process. */
export function watchdogReportIn(stderr: string): WatchdogReport | undefined {
  const overrun = overrunIn(stderr);
  if (overrun === undefined) return undefined;
  const { kind, node, why } = overrun;
  if (node === testProcess) {
    const [, place = '?'] = /^watchdog: at (.*)$/m.exec(stderr) ?? [];
    return withCoded({ kind, isOfTest: true, explanation: message(`function.${kind}`, { place }) });
  }
  if (kind === 'endless-loop') return withCoded({ kind, explanation: phrase`${node} ${why}` });
  return withCoded({
    kind,
    explanation: message('memory-grew', { limit: memoryLimit, node, hint: memoryHint }),
  });
}

export interface Overrun {
  readonly kind: WatchdogReport['kind'];
  /** The node that ran last. */
  readonly node: string;
  /** Completes "n1 …". */
  readonly why: Phrase;
}

const memoryLimit = message('memory-limit', { limit: guestLimits.memoryBytes / 2 ** 30 });
const memoryHint = message('find-growth');

/** Finds the watchdog's line in what a process wrote last. */
export function overrunIn(text: string): Overrun | undefined {
  const [, kind, node = ''] = /^watchdog: (endless-loop|out-of-memory) (n-?\d+)$/m.exec(text) ?? [];
  if (kind === 'out-of-memory')
    return { kind, node, why: message('memory-unbounded', { limit: memoryLimit, hint: memoryHint }) };
  if (kind !== 'endless-loop') return undefined;
  const why = message('event-loop-blocked', { seconds: guestLimits.stepCpuMs / 1000 });
  return { kind, node, why };
}
