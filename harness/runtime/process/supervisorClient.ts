/**
 * The harness's end of the pipe to its supervisor. If the supervisor dies first, this kills the remaining
 * processes, which it finds by their marker variable.
 */
import { spawn, type ChildProcessByStdio } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import type { Readable, Writable } from 'node:stream';
import { assertNever } from '../../base/assert.ts';
import type { ObservedMessage } from '../../contract/breakpoint.ts';
import { Disturbed, workerKilled } from '../../contract/disturbance.ts';
import { HarnessError } from '../../contract/exit.ts';
import type { NetworkLatency } from '../../contract/latency.ts';
import { message, phrase, type Phrase } from '../../contract/messages/index.ts';
import type { CaptureFile } from './capture/captureFile.ts';
import {
  lineReader,
  lineWriter,
  type Exit,
  type SupervisorMessage,
  type Order,
  type OrderLine,
  type OrderResult,
} from './supervisor/control.ts';
import { requirePosix } from '../platform.ts';
import { afterRunningFor } from '../watch/deadlines.ts';
import { MarkedProcesses } from './supervisor/marked.ts';
import { within } from './supervisor/processGroup.ts';
import { tailOf } from './tailOf.ts';

export interface SupervisorOptions {
  /** The bundled supervisor.ts. */
  readonly program: string;
  readonly seed: string;
  readonly latency?: NetworkLatency;
  readonly capture?: CaptureFile | undefined;
  /** Unique among all clusters on this machine. */
  readonly mark: string;
  /** Receives the supervisor's stderr, which is empty unless it crashes. */
  readonly logFile: string;
  readonly onExit: (exit: Exit) => void;
  /** Called if the supervisor dies unexpectedly, after its nodes have been killed. */
  readonly onDeath: (error: HarnessError) => void;
}

/** The timeout of every order, in addition to the order's own grace period or timeout. */
const orderTimeoutMs = 10_000;
const startTimeoutMs = 10_000;
const exitTimeoutMs = 5_000;
const sweepMs = 3_000;

interface PendingOrder {
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Error) => void;
  readonly cancelTimeout: () => void;
}

export class SupervisorClient {
  /** Receives the messages that a breakpoint observes. */
  onMessage: ((message: ObservedMessage) => void) | undefined;
  private readonly options: SupervisorOptions;
  private readonly child: ChildProcessByStdio<Writable, Readable, null>;
  private readonly waiting = new Map<number, PendingOrder>();
  private readonly started: Promise<void>;
  private readonly write: (line: string) => void;
  private onReady: () => void = () => undefined;
  private lastId = 0;
  private isClosing = false;
  private hasEnded = false;

  private constructor(options: SupervisorOptions) {
    this.options = options;
    const log = openSync(options.logFile, 'a');
    const { program, seed, mark, latency = null, capture } = options;
    const args = [program, seed, mark, JSON.stringify(latency), ...(capture ? [capture.folder] : [])];
    this.child = spawn(process.execPath, args, {
      detached: true,
      env: { PATH: process.env['PATH'] ?? '' },
      stdio: ['pipe', 'pipe', log, ...(capture ? [capture.descriptor] : [])],
    }) as ChildProcessByStdio<Writable, Readable, null>;
    closeSync(log);
    this.started = new Promise((resolve) => (this.onReady = resolve));
    const { stdin, stdout } = this.child;
    stdin.on('error', () => undefined);
    this.write = lineWriter(stdin);
    stdout.setEncoding('utf8').on(
      'data',
      lineReader((line) => this.onLine(JSON.parse(line) as SupervisorMessage)),
    );
    this.child.on('error', (error) => this.onEnd(error.message));
    this.child.on('exit', (code, signal) => this.onEnd(signal ?? `exit code ${code}`));
  }

  /** Starts the supervisor and waits until it is ready. */
  static async start(options: SupervisorOptions): Promise<SupervisorClient> {
    requirePosix('running a cluster');
    const client = new SupervisorClient(options);
    const cancelTimeout = afterRunningFor(startTimeoutMs, () => client.child.kill('SIGKILL'));
    const ended = new Promise<never>((_, reject) => {
      client.child.once('exit', () => reject(client.deathError('during startup')));
      client.child.once('error', (error) => reject(client.deathError(error.message)));
    });
    try {
      await Promise.race([client.started, ended]);
    } finally {
      cancelTimeout();
    }
    return client;
  }

  /** Resolves with the order's result. Rejects if it fails or times out. */
  order<Kind extends Order['kind']>(order: Extract<Order, { kind: Kind }>): Promise<OrderResult[Kind]> {
    if (this.hasEnded) return Promise.reject(this.deathError(message('machine.earlier')));
    const id = ++this.lastId;
    const line: OrderLine = { id, order };
    const deadlineMs =
      orderTimeoutMs +
      ('graceMs' in order ? order.graceMs : 0) +
      ('timeoutMs' in order ? order.timeoutMs : 0);
    return new Promise((resolve, reject) => {
      const cancelTimeout = afterRunningFor(deadlineMs, () => {
        this.waiting.delete(id);
        reject(new HarnessError(message('machine.supervisor-late', { order: order.kind, ms: deadlineMs })));
      });
      this.waiting.set(id, { resolve: resolve as (result: unknown) => void, reject, cancelTimeout });
      this.write(JSON.stringify(line));
    });
  }

  /** Stops the supervisor and every node. Resolves when all have exited. */
  async close(): Promise<void> {
    if (this.isClosing) return;
    this.isClosing = true;
    await this.order({ kind: 'close' }).catch(() => undefined);
    this.child.stdin.end();
    if (!(await within(exitTimeoutMs, () => this.hasEnded))) this.child.kill('SIGKILL');
    await this.sweep();
  }

  private onLine(message: SupervisorMessage): void {
    switch (message.kind) {
      case 'ready':
        return this.onReady();
      case 'exited':
        return this.options.onExit(message.exit);
      case 'message':
        return this.onMessage?.(message.message);
      case 'done':
        return this.settle(message.id)?.resolve(message.result);
      case 'failed':
        return this.settle(message.id)?.reject(new Error(message.why));
      default:
        assertNever(message);
    }
  }

  private settle(id: number): PendingOrder | undefined {
    const waiting = this.waiting.get(id);
    waiting?.cancelTimeout();
    this.waiting.delete(id);
    return waiting;
  }

  private onEnd(why: string): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    const error = this.deathError(why);
    for (const id of [...this.waiting.keys()]) this.settle(id)?.reject(error);
    if (this.isClosing) return;
    void this.sweep().finally(() => this.options.onDeath(error));
  }

  /** Kills processes that carry this cluster's mark until none remain. */
  private async sweep(): Promise<void> {
    const marked = new MarkedProcesses(this.options.mark);
    await within(sweepMs, () => marked.kill());
  }

  private deathError(why: Phrase): HarnessError {
    const log = tailOf(this.options.logFile).trim();
    const died = message('machine.supervisor-died', { why });
    const text = log === '' ? died : phrase`${died}:\n${log}`;
    const { killed: wasGivenUp, exitCode, signalCode } = this.child;
    const killed = wasGivenUp ? undefined : workerKilled(exitCode, signalCode);
    return killed === undefined ? new HarnessError(text) : new Disturbed([killed], text);
  }
}
