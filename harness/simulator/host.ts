/**
 * Runs one protocol core in virtual time, under the five host laws (nodes/kernel/protocol.ts). Only the disk takes time. Batches
 * that arrive during a sync share the next one (group commit), and each is released once its records are durable.
 */
import type { NodeId, RequestId } from '../base/ids.ts';
import { requestId } from '../base/ids.ts';
import type { CoreInit, NodeModel } from '../../nodes/kernel/model.ts';
import { OutputCommit } from '../../nodes/kernel/outputCommit.ts';
import type { Prng } from '../base/prng.ts';
import type { Effects, NodeEvent, Protocol, ProtocolCore } from '../../nodes/kernel/protocol.ts';
import type { Damage } from '../contract/runtime.ts';
import { journalName, SimDisk } from './disk.ts';
import type { HostFlaw } from './flaws.ts';
import { type Latency, sampleUs } from './latency.ts';
import type { Scheduler } from './scheduler.ts';
import { SimTimers } from './timers.ts';
import type { VirtualNode } from './virtualCluster.ts';
import type { DiskLoss } from './virtualCluster.ts';
import { journalBugs } from '../../nodes/kernel/bugs.ts';
import type { DiskFailure, DiskTrouble } from '../contract/diskTrouble.ts';
import { FailingDisk } from './failingDisk.ts';

export interface HostSetup {
  readonly id: NodeId;
  readonly model: NodeModel;
  readonly init: Pick<CoreInit<Protocol>, 'peers' | 'options' | 'bug' | 'deliversToSelf'>;
  readonly prng: Prng;
  readonly scheduler: Scheduler;
  readonly fsync: Latency;
  /** Which unsynced records survive a crash: none, or a random prefix. */
  readonly crashKeeps: 'nothing' | 'prefix';
  /** The skew of the node's wall clock, added to the simulated epoch. */
  readonly wallOffsetMs: number;
  readonly flaw: HostFlaw | null;
}

/** Callbacks from a host to its cluster. */
export interface HostPorts {
  send(from: SimHost, to: NodeId, message: unknown): void;
  /** Called before each step. */
  stepping(node: NodeId, event: NodeEvent<Protocol>): void;
  /**
   * A step with a new status was released: everything that it depends on is durable, and its outputs have been sent.
   */
  released(node: NodeId, incarnation: number, status: unknown): void;
  probe(name: string): void;
  decided?(node: NodeId, decision: string): void;
  /** The core threw. The node is down. */
  failed(node: NodeId, error: unknown): void;
}

/** Receives the outcome of a request to a core: its response, or a broken connection. */
export type OnResponse = (response: unknown, isBroken: boolean) => void;

interface Batch {
  readonly sends: Effects<Protocol>['sends'];
  readonly replies: Effects<Protocol>['replies'];
  readonly status: unknown;
}

/** The state of one incarnation, from a start to the next crash. */
interface Instance {
  readonly core: ProtocolCore<Protocol>;
  readonly incarnation: number;
  readonly timers: SimTimers;
  readonly open: Map<RequestId, OnResponse>;
  readonly commit: OutputCommit<Batch>;
  lastRequest: number;
  /** The status of the last step that was released; null before the first. */
  released: unknown;
}

const epochMs = 1_750_000_000_000;

export class SimHost implements VirtualNode {
  readonly id: NodeId;
  readonly model: NodeModel;
  readonly disk = new SimDisk();
  readonly carriedTimeoutMs: number;
  private readonly setup: HostSetup;
  private readonly ports: HostPorts;
  private readonly diskPrng: Prng;
  private readonly failing = new FailingDisk();
  /** Whether the unreadable record is the work of the current trouble. */
  private isStruck = false;
  private instance: Instance | null = null;
  private incarnations = 0;
  /** Events that arrived while the node was paused, in order; null while it runs. */
  private backlog: (() => void)[] | null = null;
  private isStepping = false;
  /** The incarnations whose syncs are blocked by `holdSyncs`; null while syncs complete normally. */
  private heldSync: Instance[] | null = null;
  /** The wall clock error injected by a fault, on top of the constant skew. It persists while the node is down. */
  clockOffsetMs = 0;
  private syncs = 0;

  constructor(setup: HostSetup, ports: HostPorts) {
    this.id = setup.id;
    this.model = setup.model;
    this.carriedTimeoutMs = setup.model.carriedTimeoutMs?.(setup.init.options) ?? 0;
    this.setup = setup;
    this.ports = ports;
    this.diskPrng = setup.prng.fork('disk');
  }

  get isUp(): boolean {
    return this.instance !== null;
  }

  get isPaused(): boolean {
    return this.backlog !== null;
  }

  get isRunning(): boolean {
    return this.isUp && !this.isPaused;
  }

  get incarnation(): number | undefined {
    return this.instance?.incarnation;
  }

  /** The last released status of the running incarnation; null if it has released none. */
  get status(): unknown {
    return this.instance?.released ?? null;
  }

  /** How many syncs the running incarnation has completed. */
  get syncCount(): number {
    return this.syncs;
  }

  /** Blocks all syncs until `releaseSyncs` or a crash. */
  holdSyncs(): void {
    this.heldSync ??= [];
  }

  releaseSyncs(): void {
    const held = this.heldSync;
    this.heldSync = null;
    for (const instance of held ?? []) this.endSync(instance);
  }

  /** When a timer fires; null if it is not set. */
  dueUs(timer: string): number | null {
    return this.instance?.timers.dueUs(timer) ?? null;
  }

  /** Fires a timer now, regardless of when it is due. */
  fire(timer: string): void {
    this.instance?.timers.set(timer, null);
    this.handle({ kind: 'timeout', timer });
  }

  /** Delays all timers of the running incarnation. */
  postponeTimers(byMs: number): void {
    this.instance?.timers.postpone(byMs);
  }

  start(ready?: (problem: null) => void): void {
    if (this.instance === null) this.recover();
    ready?.(null);
  }

  private recover(): void {
    const { setup, disk } = this;
    if (this.failing.errorOf('read', journalName)) return this.refuse('it cannot read its journal');
    if (disk.unreadableAt !== undefined) {
      if (setup.init.bug !== journalBugs.endsAtDamage) return this.refuse('its journal is corrupt');
      disk.corrupt(disk.unreadableAt);
    }
    const incarnation = ++this.incarnations;
    try {
      const core = setup.model.create({
        self: this.id,
        prng: setup.prng.fork(`incarnation-${incarnation}`),
        incarnation,
        recovered: this.disk.recover(),
        ...setup.init,
      });
      this.instance = this.newInstance(core, incarnation);
    } catch (error) {
      return this.ports.failed(this.id, error);
    }
    this.step({ kind: 'start' });
  }

  get mayStop(): boolean {
    return this.failing.mayStop;
  }

  setDisk(trouble: DiskTrouble | null, report: (failure: DiskFailure) => void): void {
    const { disk } = this;
    this.failing.set(trouble, report);
    if (trouble === null && this.isStruck) disk.unreadableAt = undefined;
    if (trouble?.kind === 'over') return;
    const isSound = disk.unreadableAt === undefined;
    const struck = trouble?.kind === 'corrupt' && isSound ? disk.strike(trouble, this.diskPrng) : undefined;
    this.isStruck = struck !== undefined;
    if (struck !== undefined) report(struck);
  }

  /** Like a real host, it exits rather than rely on a disk that has failed. */
  private refuse(why: string): void {
    this.endInstance();
    this.disk.crash(null);
    if (!this.failing.excuses(why)) this.ports.failed(this.id, new Error(why));
  }

  /**
   * SIGKILL combined with a power loss: the disk keeps at least the synced records. With `damage`, returns the number
   * of unsynced records, otherwise 0.
   */
  kill(damage?: Damage): DiskLoss {
    this.endInstance();
    const { crashKeeps, flaw } = this.setup;
    let damaged = 0;
    if (damage !== undefined) damaged = this.disk.damage(this.diskPrng, flaw === 'reads-past-damage');
    else this.disk.crash(crashKeeps === 'prefix' ? this.diskPrng : null);
    if (flaw === 'lossy-disk') this.disk.corrupt(0);
    return { count: damaged };
  }

  /** Ends the node and wipes its disk. */
  discard(): void {
    this.endInstance();
    this.disk.corrupt(0);
  }

  /** SIGTERM: all writes are kept, and unreleased outputs are never sent. */
  stop(): void {
    this.disk.flush();
    this.endInstance();
  }

  /** Queues all events until `resume`. */
  pause(): void {
    if (this.instance !== null) this.backlog ??= [];
  }

  /** Handles everything that arrived during the pause, in order, at the current time. */
  resume(): void {
    const backlog = this.backlog;
    this.backlog = null;
    for (const run of backlog ?? []) run();
  }

  message(from: NodeId, message: unknown): void {
    this.handle({ kind: 'message', from, message });
  }

  /** A client request. `onResponse` is called once, unless the request never completes. */
  request(request: unknown, onResponse: OnResponse): void {
    const { instance } = this;
    if (instance === null) return onResponse(null, true);
    const id = requestId(++instance.lastRequest);
    instance.open.set(id, onResponse);
    this.handle({ kind: 'request', id, request });
  }

  /** Passes the last released status to `onStatus`, as soon as the node is not paused. */
  inspect(onStatus: (status: unknown) => void): void {
    this.whenFree(() => onStatus(this.status));
  }

  /** Handles an event like `take`, but allocates no closure in the common case. */
  private handle(event: NodeEvent<Protocol>): void {
    if (this.isFree) this.step(event);
    else this.whenFree(() => this.step(event));
  }

  /** Neither paused nor in the middle of a step. */
  private get isFree(): boolean {
    return this.backlog === null && (!this.isStepping || this.setup.flaw === 'reentrant');
  }

  /** Runs `action` now, or after the pause or the current step; never after the current incarnation has ended. */
  private whenFree(action: () => void): void {
    const { instance } = this;
    if (instance === null) return;
    if (this.isFree) return action();
    const ifAlive = (): void => {
      if (this.instance === instance) action();
    };
    if (this.backlog !== null) this.backlog.push(ifAlive);
    else this.setup.scheduler.after(0, ifAlive);
  }

  private step(event: NodeEvent<Protocol>): void {
    const { instance } = this;
    if (instance === null) return;
    this.ports.stepping(this.id, event);
    const monotonicMs = this.setup.scheduler.nowUs / 1000;
    let effects: Effects<Protocol>;
    let status: unknown;
    this.isStepping = true;
    try {
      effects = instance.core.step(event, {
        monotonicMs,
        wallMs: epochMs + this.setup.wallOffsetMs + this.clockOffsetMs + monotonicMs,
      });
      status = instance.core.status();
    } catch (error) {
      this.endInstance();
      return this.ports.failed(this.id, error);
    } finally {
      this.isStepping = false;
    }
    this.execute(instance, effects, status);
  }

  private execute(instance: Instance, effects: Effects<Protocol>, status: unknown): void {
    const { disk } = this;
    const hasRecords = effects.compacted !== undefined || effects.journal.length > 0;
    if (hasRecords && this.failing.errorOf('growth', journalName))
      return this.refuse('it cannot write its journal');
    if (effects.compacted !== undefined) disk.compact(effects.compacted);
    for (const record of effects.journal) disk.append(record);
    for (const { timer, delayMs } of effects.timers) {
      if (this.setup.flaw === 'timers-pile-up' && delayMs !== null) this.pileUp(instance, timer, delayMs);
      else instance.timers.set(timer, delayMs);
    }
    for (const probe of effects.probes) this.ports.probe(probe);
    if (effects.decisions !== undefined)
      for (const line of effects.decisions) this.ports.decided?.(this.id, line);
    const batch: Batch = { sends: effects.sends, replies: effects.replies, status };
    const isFree = instance.commit.add(batch, hasRecords);
    if (isFree || this.setup.flaw === 'early-output') this.release(instance, batch);
    if (instance.commit.wantsSync) this.beginSync(instance);
  }

  private beginSync(instance: Instance): void {
    instance.commit.startSync();
    this.disk.startSync();
    this.setup.scheduler.after(sampleUs(this.setup.fsync, this.diskPrng), this.endSync, instance);
  }

  private readonly endSync = (instance: Instance): void => {
    if (this.instance !== instance) return;
    if (this.heldSync !== null) {
      this.heldSync.push(instance);
      return;
    }
    if (!this.failing.errorOf('sync', journalName)) this.disk.endSync();
    else if (this.setup.init.bug === journalBugs.ignoresFailedSync) this.disk.failSync();
    else return this.refuse('it cannot sync its journal');
    this.syncs++;
    if (this.isFree) this.onSynced(instance);
    else this.whenFree(() => this.onSynced(instance));
  };

  private onSynced(instance: Instance): void {
    const released = instance.commit.endSync();
    if (this.setup.flaw !== 'early-output') for (const batch of released) this.release(instance, batch);
    if (instance.commit.wantsSync) this.beginSync(instance);
  }

  private release(instance: Instance, batch: Batch): void {
    const hasChanged = instance.released !== batch.status;
    instance.released = batch.status;
    for (const { to, message } of batch.sends) this.send(to, message);
    for (const { id, response } of batch.replies) {
      const onResponse = instance.open.get(id);
      if (onResponse === undefined) continue;
      instance.open.delete(id);
      onResponse(response, false);
    }
    if (hasChanged) this.ports.released(this.id, instance.incarnation, batch.status);
  }

  private send(to: NodeId, message: unknown): void {
    this.ports.send(this, to, message);
    if (this.setup.flaw !== 'resends') return;
    this.setup.scheduler.after(100_000, () => this.ports.send(this, to, message));
  }

  private newInstance(core: ProtocolCore<Protocol>, incarnation: number): Instance {
    const timers = new SimTimers(this.setup.scheduler, (timer) => {
      this.whenFree(() => {
        if (timers.take(timer)) this.step({ kind: 'timeout', timer });
      });
    });
    const commit = new OutputCommit<Batch>();
    return { core, incarnation, timers, open: new Map(), commit, lastRequest: 0, released: null };
  }

  private endInstance(): void {
    const { instance } = this;
    if (instance === null) return;
    this.instance = null;
    this.backlog = null;
    this.heldSync = null;
    this.syncs = 0;
    if (this.setup.flaw !== 'timers-survive') instance.timers.kill();
    if (this.setup.flaw === 'requests-linger') return;
    for (const onResponse of instance.open.values()) onResponse(null, true);
    instance.open.clear();
  }

  private pileUp(instance: Instance, timer: string, delayMs: number): void {
    this.setup.scheduler.after(Math.round(delayMs * 1000), () => {
      if (this.instance === instance) this.step({ kind: 'timeout', timer });
    });
  }
}
