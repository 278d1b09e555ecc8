/**
 * The event loop of one protocol core: it takes an event, steps the core, journals the records, and releases the
 * output once they are durable. It implements the five host laws (nodes/kernel/protocol.ts). Sockets and files are
 * injected.
 *
 *   event ──▶ step ──▶ timers, immediately
 *                 ├──▶ journal.append ──(group commit)──▶ sync
 *                 └──▶ OutputCommit ◀───────────────────── endSync ──▶ release: status, sends, replies
 */
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import { requestId } from '../../harness/base/ids.ts';
import { OutputCommit } from '../kernel/outputCommit.ts';
import type { Effects, NodeEvent, Now, Protocol, ProtocolCore } from '../kernel/protocol.ts';
import { Timers } from './timers.ts';

/** The journal operations that the host needs. */
export interface HostJournal<Record> {
  append(records: readonly Record[]): void;
  replace(records: readonly Record[]): void;
  sync(): Promise<void>;
}

export interface HostParts<P extends Protocol> {
  readonly core: ProtocolCore<P>;
  readonly journal: HostJournal<P['record']>;
  /** Fire and forget (law 4). */
  readonly send: (to: NodeId, message: P['message']) => void;
  readonly clock: () => Now;
  /** Receives each released status, before the output of its step leaves. */
  readonly onStatus?: (status: P['status']) => void;
  /** Called after a failed assertion in the core, or a disk error. The host has already been dropped. */
  readonly onFatal: (error: Error) => void;
}

/** Shown in GET /status. */
export interface HostCounters {
  steps: number;
  requests: number;
  messages: number;
  timeouts: number;
  sends: number;
  replies: number;
  readonly probes: Record<string, number>;
}

/** The output of one step, held until it is released. */
interface StepBatch<P extends Protocol> {
  readonly sends: Effects<P>['sends'];
  readonly replies: Effects<P>['replies'];
  readonly status: P['status'];
}

/** A step's output, or a callback that runs once all earlier batches are released. */
type Batch<P extends Protocol> = StepBatch<P> | (() => void);

export class Host<P extends Protocol> {
  readonly counters: HostCounters = {
    steps: 0,
    requests: 0,
    messages: 0,
    timeouts: 0,
    sends: 0,
    replies: 0,
    probes: {},
  };

  /** Receives the core's decisions. */
  onDecision: ((decision: string) => void) | undefined;

  private readonly parts: HostParts<P>;
  private readonly timers: Timers<P['timer']>;
  private readonly commit = new OutputCommit<Batch<P>>();
  private readonly pending = new Map<RequestId, (response: P['response']) => void>();
  private readonly events: NodeEvent<P>[] = [];
  private lastRequest = 0;
  private isStepping = false;
  private isStopping = false;
  private isDropped = false;
  private syncing: Promise<void> | null = null;
  private status: P['status'] | undefined;

  constructor(parts: HostParts<P>) {
    this.parts = parts;
    this.timers = new Timers<P['timer']>(
      () => parts.clock().monotonicMs,
      (timer) => this.enqueue({ kind: 'timeout', timer }),
    );
  }

  /** Starts the incarnation. */
  start(): void {
    this.enqueue({ kind: 'start' });
  }

  /** Delivers a message from a peer. */
  deliver(from: NodeId, message: P['message']): void {
    this.enqueue({ kind: 'message', from, message });
  }

  /** Submits a client request. `onResponse` is called at most once, when the response is released. */
  request(request: P['request'], onResponse: (response: P['response']) => void): RequestId {
    const id = requestId(++this.lastRequest);
    this.pending.set(id, onResponse);
    this.enqueue({ kind: 'request', id, request });
    return id;
  }

  /** Called when the client disconnects. The core still processes the request, but the response is discarded. */
  abandon(id: RequestId): void {
    this.pending.delete(id);
  }

  /** Calls back once all steps so far are released, possibly immediately. Never, if the host is dropped first. */
  whenReleased(callback: () => void): void {
    if (!this.isDropped && this.commit.add(callback, false)) callback();
  }

  /** The last released status; undefined before the first release. */
  get released(): P['status'] | undefined {
    return this.status;
  }

  /** Stops gracefully: accepts no new events, and syncs and releases all completed steps. */
  async stop(): Promise<void> {
    this.isStopping = true;
    this.timers.stop();
    while (!this.isDropped && this.syncing !== null) await this.syncing;
    this.drop();
  }

  /** Stops immediately, without releasing any further output. */
  drop(): void {
    this.isDropped = true;
    this.timers.stop();
    this.pending.clear();
    this.events.length = 0;
  }

  /** Law 1: an event that arrives during a step is queued until the step completes. */
  private enqueue(event: NodeEvent<P>): void {
    if (this.isDropped || this.isStopping) return;
    this.events.push(event);
    if (this.isStepping) return;
    this.isStepping = true;
    try {
      for (let next = this.events.shift(); next !== undefined; next = this.events.shift()) this.step(next);
    } catch (error) {
      this.fail(error);
    } finally {
      this.isStepping = false;
    }
  }

  private step(event: NodeEvent<P>): void {
    const { core, journal } = this.parts;
    const now = this.parts.clock();
    const effects = core.step(event, now);
    this.count(event, effects.probes);
    if (effects.decisions !== undefined)
      for (const decision of effects.decisions) this.onDecision?.(decision);
    // Timers are not output, so they take effect immediately. An election must not wait for the disk.
    for (const { timer, delayMs } of effects.timers) {
      if (delayMs === null) this.timers.cancel(timer);
      else this.timers.set(timer, now.monotonicMs + delayMs);
    }
    if (effects.compacted !== undefined) journal.replace(effects.compacted);
    journal.append(effects.journal);
    const hasRecords = effects.compacted !== undefined || effects.journal.length > 0;
    const batch = { sends: effects.sends, replies: effects.replies, status: core.status() };
    if (this.commit.add(batch, hasRecords)) this.release(batch);
    if (this.commit.wantsSync) this.scheduleSync();
  }

  private count(event: NodeEvent<P>, probes: readonly string[]): void {
    const { counters } = this;
    counters.steps += 1;
    if (event.kind === 'message') counters.messages += 1;
    else if (event.kind === 'request') counters.requests += 1;
    else if (event.kind === 'timeout') counters.timeouts += 1;
    for (const probe of probes) counters.probes[probe] = (counters.probes[probe] ?? 0) + 1;
  }

  /** Deferred until pending events have run, so that their records share the sync. */
  private scheduleSync(): void {
    this.syncing ??= new Promise<void>((resolve) => setImmediate(resolve)).then(() => this.sync());
  }

  private async sync(): Promise<void> {
    if (this.isDropped) return;
    this.commit.startSync();
    try {
      await this.parts.journal.sync();
      if (this.isDropped) return;
      this.syncing = null;
      for (const batch of this.commit.endSync()) this.release(batch);
      if (this.commit.wantsSync) this.scheduleSync();
    } catch (error) {
      // After a failed fsync the state of the disk is unknown, so continuing could violate durability.
      this.fail(error);
    }
  }

  /** Law 2 holds here: the records of this batch, and of all before it, are durable. */
  private release(batch: Batch<P>): void {
    if (typeof batch === 'function') return batch();
    this.status = batch.status;
    this.parts.onStatus?.(batch.status);
    this.counters.sends += batch.sends.length;
    this.counters.replies += batch.replies.length;
    for (const { to, message } of batch.sends) this.parts.send(to, message);
    for (const { id, response } of batch.replies) {
      const onResponse = this.pending.get(id);
      this.pending.delete(id);
      onResponse?.(response);
    }
  }

  private fail(error: unknown): void {
    this.drop();
    this.parts.onFatal(error instanceof Error ? error : new Error(String(error)));
  }
}
