/**
 * Drives a run on real processes. It passes events to the run, timestamped by a single monotonic clock, and executes
 * the commands that the run returns. The simulator does the same in virtual time, through the same interface.
 */
import type { NodeId } from '../../base/ids.ts';
import { assertNever } from '../../base/assert.ts';
import { HarnessError } from '../../contract/exit.ts';
import type { Op } from '../../contract/event.ts';
import type { FromFunction, FunctionPort } from '../../contract/functionCalls.ts';
import type { ProcessFailure } from '../../contract/processFailure.ts';
import type {
  ClusterAction,
  Command,
  DiskWrites,
  Held,
  Report,
  Run,
  PowerLoss,
} from '../../contract/runtime.ts';
import { afterRunningFor } from '../watch/deadlines.ts';
import type { ClientCapture } from './capture/clientCapture.ts';
import { PreciseTimer } from './preciseTimer.ts';
import { awaitFirstWrite } from './firstWriteWait.ts';
import { HttpClient } from './httpClient.ts';
import type { Endpoint, NodeClient } from './nodeClient.ts';
import type { ReadyClock } from './readyClock.ts';
import type { Wiring } from './wiring.ts';
import type { DiskFailure } from '../../contract/diskTrouble.ts';

/** The cluster interface that the driver needs. ProcessCluster implements it. */
export interface DrivenCluster {
  endpoint(node: NodeId): Endpoint;
  /** Resolves when the actions have taken effect, with an error message for each failed action. */
  perform(actions: readonly ClusterAction[]): Promise<readonly string[]>;
  isDown(node: NodeId): boolean;
  readonly wiring?: Pick<Wiring, 'setBreakpoint'>;
  /** Absent if the cluster starts no nodes. */
  readonly readyClock?: ReadyClock | undefined;
  /** Subscribes to unexpected events. */
  watch(watcher: ClusterWatcher): void;
  close(): Promise<void>;
}

export interface ClusterWatcher {
  readonly onExited: (node: NodeId, why: string, failure?: ProcessFailure) => void;
  readonly onNotStarted?: (node: NodeId, failure: ProcessFailure) => void;
  /** Called when a kill has damaged unsynced data. */
  readonly onDamaged?: (node: NodeId, loss: PowerLoss) => void;
  readonly onDiskFailure?: (node: NodeId, failure: DiskFailure) => void;
  readonly onWrites?: (node: NodeId, writes: DiskWrites) => void;
  readonly onHeld?: (held: Held) => void;
  readonly onLeaseLost?: (node: NodeId, why: string) => void;
  readonly onFailed: (error: Error) => void;
}

export interface DriverOptions {
  readonly run: Run;
  readonly cluster: DrivenCluster;
  /** Closed with the run. Default: an HTTP client. */
  readonly client?: NodeClient;
  /** Receives the requests of the history's clients, and their outcomes. */
  readonly capture?: ClientCapture | undefined;
  /** For the run of a test function: loads it, and gives it the way to report. */
  readonly hostFunction?: ((report: (message: FromFunction) => void) => FunctionPort) | undefined;
  /** Receives every history event. An invocation is recorded before its request is sent. */
  readonly record: (op: Op) => void;
  /** The run is interrupted at this deadline, extended by its `followUpsMs`, and abandoned `interruptGraceMs` later. */
  readonly deadlineMs: number;
  readonly interruptGraceMs?: number;
  /** Interrupts the run when aborted: it heals and ends early. */
  readonly signal?: AbortSignal;
  /** If it resolves with true, the run is told that it has a violation. It must not reject. */
  readonly isViolated?: Promise<boolean> | undefined;
  /** Use sub-millisecond timers, for benchmarks. Costs a thread. */
  readonly usesPreciseTimer?: boolean;
  /** Called after the run has processed each report, for live views. */
  readonly onReport?: (report: Report, nowNs: number) => void;
}

export interface DriverResult {
  /** The start of the history, on the machine's monotonic clock. */
  readonly startedNs: number;
  readonly durationMs: number;
  readonly interrupted: boolean;
}

/**
 * Resolves when the run has finished. On failure (the run throws or gets stuck, the history cannot be written, or the
 * supervisor dies), closes the cluster and then rejects.
 */
export async function driveRun(options: DriverOptions): Promise<DriverResult> {
  const { run, cluster, signal, client = new HttpClient() } = options;
  let driver: ProcessDriver | undefined;
  try {
    const exits =
      run.firstWrite === undefined ? [] : await awaitFirstWrite(run.firstWrite, cluster, client, signal);
    const deadlineMs = options.deadlineMs + (run.followUpsMs ?? 0);
    driver = new ProcessDriver({ ...options, deadlineMs }, client, exits);
    return await driver.finished;
  } catch (error) {
    await cluster.close();
    throw error;
  } finally {
    driver?.close();
    client.close();
  }
}

const interruptGraceDefaultMs = 30_000;
/** Longer timers overflow and fire at once. */
const timerMsMax = 2 ** 31 - 1;

class ProcessDriver {
  readonly finished: Promise<DriverResult>;
  private readonly options: DriverOptions;
  private readonly client: NodeClient;
  private readonly startedNs = process.hrtime.bigint();
  private readonly preciseTimer: PreciseTimer | null;
  private readonly testFunction: FunctionPort | undefined;
  private readonly cancelDeadline: () => void;
  private readonly onAbort = (): void => this.interrupt('interrupted');
  private resolve: (result: DriverResult) => void = () => undefined;
  private reject: (error: unknown) => void = () => undefined;
  private wakeAtNs: number | null = null;
  private wakeTimer: NodeJS.Timeout | undefined;
  /** The number of `send` and `perform` commands in flight. */
  private openCount = 0;
  private isOver = false;
  private isInterrupted = false;

  /** `missed` are reports from before the start. */
  constructor(options: DriverOptions, client: NodeClient, missed: readonly Report[]) {
    this.options = options;
    this.client = client;
    this.preciseTimer =
      options.usesPreciseTimer === true ? new PreciseTimer(() => this.onPreciseTimer()) : null;
    this.finished = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
    this.cancelDeadline = afterRunningFor(options.deadlineMs, () =>
      this.interrupt(`not finished after ${options.deadlineMs} ms`),
    );
    options.cluster.watch({
      onExited: (node, why, failure) =>
        this.report({ kind: 'exited', node, why, ...(failure && { failure }) }),
      onNotStarted: (node, failure) => this.report({ kind: 'not-started', node, failure }),
      onDamaged: (node, loss) => this.report({ kind: 'damaged', node, ...loss }),
      onDiskFailure: (node, failure) => this.report({ kind: 'disk-failed', node, failure }),
      onWrites: (node, writes) => this.report({ kind: 'writes', node, writes }),
      onHeld: (held) => this.report({ kind: 'held', ...held }),
      onLeaseLost: (node, why) => this.report({ kind: 'lease-lost', node, why }),
      onFailed: (error) => this.fail(error),
    });
    options.signal?.addEventListener('abort', this.onAbort);
    this.client.start?.(this.startedNs);
    if (options.capture) options.capture.startedNs = Number(this.startedNs);
    this.testFunction = options.hostFunction?.((message) => this.report({ kind: 'from-function', message }));
    this.report({ kind: 'start' });
    for (const report of missed) this.report(report);
    if (options.signal?.aborted === true) this.onAbort();
    void options.isViolated?.then((isViolated) => isViolated && this.report({ kind: 'violated' }));
  }

  close(): void {
    this.isOver = true;
    this.cancelDeadline();
    clearTimeout(this.wakeTimer);
    this.preciseTimer?.close();
    this.options.signal?.removeEventListener('abort', this.onAbort);
  }

  private nowNs(): number {
    return Number(process.hrtime.bigint() - this.startedNs);
  }

  private interrupt(why: string): void {
    if (this.isOver || this.isInterrupted) return;
    this.isInterrupted = true;
    this.cancelDeadline();
    const graceMs = this.options.interruptGraceMs ?? interruptGraceDefaultMs;
    setTimeout(
      () =>
        this.fail(
          new HarnessError(`the run was cancelled (${why}), but was still running ${graceMs} ms later`),
        ),
      graceMs,
    ).unref();
    this.report({ kind: 'interrupt' });
  }

  private report(report: Report): void {
    if (this.isOver) return;
    try {
      const nowNs = this.nowNs();
      for (const command of this.options.run.on(report, nowNs)) this.execute(command);
      this.options.onReport?.(report, nowNs);
      if (!this.isOver && this.openCount === 0 && this.wakeAtNs === null)
        throw new HarnessError('the run is stuck: no request is pending and no timer is set');
    } catch (error) {
      this.fail(error);
    }
  }

  private execute(command: Command): void {
    switch (command.kind) {
      case 'record':
        return this.options.record(command.op);
      case 'send':
        return this.send(command);
      case 'perform': {
        const { id, actions } = command;
        const performed = this.options.cluster.perform(actions);
        return this.await(performed, (problems) => {
          const started = actions.flatMap((action) => (action.kind === 'start' ? [action.node] : []));
          const down = started.filter((node) => this.options.cluster.isDown(node));
          return { kind: 'performed', id, problems, ...(down.length > 0 && { down }) };
        });
      }
      case 'breakpoint': {
        const { breakpoint } = command;
        const set = this.options.cluster.wiring?.setBreakpoint?.(breakpoint, (message) =>
          this.report({ kind: 'message', message }),
        );
        if (breakpoint === null) return void set?.catch((error: unknown) => this.fail(error));
        return this.await(set ?? Promise.resolve(), () => ({ kind: 'breakpoint-set' }));
      }
      case 'traps':
        throw new HarnessError('faults that a message triggers exist only in the simulator');
      case 'ready-clock':
        return this.options.cluster.readyClock?.setStopped(command.isStopped);
      case 'to-function':
        return this.testFunction?.(command.message);
      case 'wake':
        return this.setWake(command.atNs);
      case 'finish':
        this.isOver = true;
        return this.resolve({
          startedNs: Number(this.startedNs),
          durationMs: this.nowNs() / 1e6,
          interrupted: this.isInterrupted,
        });
      default:
        return assertNever(command);
    }
  }

  private send({ id, node, request, timeoutMs, process }: Extract<Command, { kind: 'send' }>): void {
    const { cluster, capture } = this.options;
    const protocol = this.client.protocolOf?.(request);
    const note =
      protocol && process !== undefined ? capture?.request(process, node, protocol, request) : undefined;
    this.await(this.client.send(cluster.endpoint(node), request, timeoutMs), (outcome) => {
      note?.(outcome);
      return { kind: 'outcome', id, outcome };
    });
  }

  private await<T>(promise: Promise<T>, toReport: (value: T) => Report): void {
    this.openCount += 1;
    promise.then(
      (value) => {
        this.openCount -= 1;
        this.report(toReport(value));
      },
      (error: unknown) => this.fail(error),
    );
  }

  /** Timers may fire up to a millisecond early; `onTimer` waits out the rest with setImmediate. */
  private setWake(atNs: number): void {
    this.wakeAtNs = atNs;
    if (this.preciseTimer !== null) return this.preciseTimer.set(this.startedNs + BigInt(Math.ceil(atNs)));
    clearTimeout(this.wakeTimer);
    const leftMs = (atNs - this.nowNs()) / 1e6;
    if (leftMs <= 0) setImmediate(() => this.onTimer(atNs));
    else this.wakeTimer = setTimeout(() => this.onTimer(atNs), Math.min(leftMs, timerMsMax));
  }

  /** The alarm may have fired for an earlier deadline that has since been replaced. */
  private onPreciseTimer(): void {
    if (this.wakeAtNs !== null && this.nowNs() >= this.wakeAtNs) this.onTimer(this.wakeAtNs);
  }

  private onTimer(atNs: number): void {
    if (this.isOver || this.wakeAtNs !== atNs) return;
    if (this.nowNs() < atNs) {
      setImmediate(() => this.onTimer(atNs));
      return;
    }
    this.wakeAtNs = null;
    this.report({ kind: 'wake' });
  }

  private fail(error: unknown): void {
    this.isOver = true;
    this.reject(error);
  }
}
