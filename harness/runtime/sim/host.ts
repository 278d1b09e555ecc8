/**
 * Runs one protocol core in virtual time, under the five host laws (nodes/kernel/protocol.ts). Only the disk takes time. Batches
 * that arrive during a sync share the next one (group commit), and each is released once its records are durable.
 */
import type { NodeId, RequestId } from '../../../nodes/kernel/ids.ts';
import { requestId } from '../../../nodes/kernel/ids.ts';
import type { CoreInit, NodeModel } from '../../../nodes/kernel/model.ts';
import { OutputCommit } from '../../../nodes/kernel/outputCommit.ts';
import type { Prng } from '../../../nodes/kernel/prng.ts';
import type { Effects, NodeEvent, Protocol, ProtocolCore } from '../../../nodes/kernel/protocol.ts';
import type { Damage } from '../../contract/world.ts';
import { SimDisk } from './disk.ts';
import type { HostFlaw } from './flaws.ts';
import { type Latency, drawUs } from './latency.ts';
import type { Scheduler } from './scheduler.ts';
import { SimTimers } from './timers.ts';
import type { VirtualNode } from './virtualCluster.ts';

export interface HostSetup {
  readonly id: NodeId;
  readonly model: NodeModel;
  readonly init: Pick<CoreInit<Protocol>, 'peers' | 'options' | 'bug'>;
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
  /** The core threw. The node is down. */
  failed(node: NodeId, error: unknown): void;
}

/** Receives the outcome of a request to a core: its response, or a broken connection. */
export type Answered = (response: unknown, isBroken: boolean) => void;

interface Batch {
  readonly sends: Effects<Protocol>['sends'];
  readonly replies: Effects<Protocol>['replies'];
  readonly status: unknown;
}

/** The state of one incarnation, from a start to the next crash. */
interface Life {
  readonly core: ProtocolCore<Protocol>;
  readonly incarnation: number;
  readonly timers: SimTimers;
  readonly open: Map<RequestId, Answered>;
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
  private readonly setup: HostSetup;
  private readonly ports: HostPorts;
  private readonly diskPrng: Prng;
  private life: Life | null = null;
  private incarnations = 0;
  /** Events that arrived while the node was paused, in order; null while it runs. */
  private arrivals: (() => void)[] | null = null;
  private isStepping = false;
  /** The incarnations whose syncs are blocked by `holdSyncs`; null while syncs complete normally. */
  private heldSync: Life[] | null = null;
  /** The wall clock error injected by a fault, on top of the constant skew. It persists while the node is down. */
  clockOffsetMs = 0;
  private syncs = 0;

  constructor(setup: HostSetup, ports: HostPorts) {
    this.id = setup.id;
    this.model = setup.model;
    this.setup = setup;
    this.ports = ports;
    this.diskPrng = setup.prng.fork('disk');
  }

  get isUp(): boolean {
    return this.life !== null;
  }

  get incarnation(): number | undefined {
    return this.life?.incarnation;
  }

  /** The last released status of the running incarnation; null if it has released none. */
  get status(): unknown {
    return this.life?.released ?? null;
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
    for (const life of held ?? []) this.endSync(life);
  }

  /** Fires a timer now, regardless of when it is due. */
  fire(timer: string): void {
    this.life?.timers.set(timer, null);
    this.hear({ kind: 'timeout', timer });
  }

  /** Delays all timers of the running incarnation. */
  postponeTimers(byMs: number): void {
    this.life?.timers.postpone(byMs);
  }

  start(ready?: (problem: null) => void): void {
    if (this.life === null) this.recover();
    ready?.(null);
  }

  private recover(): void {
    const { setup } = this;
    const incarnation = ++this.incarnations;
    try {
      const core = setup.model.create({
        self: this.id,
        prng: setup.prng.fork(`incarnation-${incarnation}`),
        incarnation,
        recovered: this.disk.recover(),
        ...setup.init,
      });
      this.life = this.newLife(core, incarnation);
    } catch (error) {
      return this.ports.failed(this.id, error);
    }
    this.step({ kind: 'start' });
  }

  /**
   * SIGKILL combined with a power loss: the disk keeps at least the synced records. With `damage`, returns the number
   * of unsynced records, otherwise 0.
   */
  kill(damage?: Damage): number {
    this.endLife();
    const { crashKeeps, flaw } = this.setup;
    let damaged = 0;
    if (damage !== undefined) damaged = this.disk.damage(this.diskPrng, flaw === 'reads-past-damage');
    else this.disk.crash(crashKeeps === 'prefix' ? this.diskPrng : null);
    if (flaw === 'lossy-disk') this.disk.corrupt(0);
    return damaged;
  }

  /** Removes the node for good and wipes its disk. */
  discard(): void {
    this.endLife();
    this.disk.corrupt(0);
  }

  /** SIGTERM: all writes are kept, and unreleased outputs are never sent. */
  stop(): void {
    this.disk.flush();
    this.endLife();
  }

  /** Queues all events until `resume`. */
  pause(): void {
    if (this.life !== null) this.arrivals ??= [];
  }

  /** Handles everything that arrived during the pause, in order, at the current time. */
  resume(): void {
    const arrivals = this.arrivals;
    this.arrivals = null;
    for (const take of arrivals ?? []) take();
  }

  message(from: NodeId, message: unknown): void {
    this.hear({ kind: 'message', from, message });
  }

  /** A client request. `answered` is called once, unless the request never completes. */
  request(request: unknown, answered: Answered): void {
    const { life } = this;
    if (life === null) return answered(null, true);
    const id = requestId(++life.lastRequest);
    life.open.set(id, answered);
    this.hear({ kind: 'request', id, request });
  }

  /** Passes the last released status to `show`, as soon as the node is not paused. */
  inspect(show: (status: unknown) => void): void {
    this.take(() => show(this.status));
  }

  /** Handles an event like `take`, but allocates no closure in the common case. */
  private hear(event: NodeEvent<Protocol>): void {
    if (this.isFree) this.step(event);
    else this.take(() => this.step(event));
  }

  /** Neither paused nor in the middle of a step. */
  private get isFree(): boolean {
    return this.arrivals === null && (!this.isStepping || this.setup.flaw === 'reentrant');
  }

  /** Runs `act` now, or after the pause or the current step; never after the current incarnation has ended. */
  private take(act: () => void): void {
    const { life } = this;
    if (life === null) return;
    if (this.isFree) return act();
    const ifAlive = (): void => {
      if (this.life === life) act();
    };
    if (this.arrivals !== null) this.arrivals.push(ifAlive);
    else this.setup.scheduler.after(0, ifAlive);
  }

  private step(event: NodeEvent<Protocol>): void {
    const { life } = this;
    if (life === null) return;
    this.ports.stepping(this.id, event);
    const monotonicMs = this.setup.scheduler.nowUs / 1000;
    let effects: Effects<Protocol>;
    let status: unknown;
    this.isStepping = true;
    try {
      effects = life.core.step(event, {
        monotonicMs,
        wallMs: epochMs + this.setup.wallOffsetMs + this.clockOffsetMs + monotonicMs,
      });
      status = life.core.status();
    } catch (error) {
      this.endLife();
      return this.ports.failed(this.id, error);
    } finally {
      this.isStepping = false;
    }
    this.execute(life, effects, status);
  }

  private execute(life: Life, effects: Effects<Protocol>, status: unknown): void {
    const { disk } = this;
    if (effects.compacted !== undefined) disk.compact(effects.compacted);
    for (const record of effects.journal) disk.append(record);
    for (const { timer, delayMs } of effects.timers) {
      if (this.setup.flaw === 'timers-pile-up' && delayMs !== null) this.pileUp(life, timer, delayMs);
      else life.timers.set(timer, delayMs);
    }
    for (const probe of effects.probes) this.ports.probe(probe);
    const batch: Batch = { sends: effects.sends, replies: effects.replies, status };
    const hasRecords = effects.compacted !== undefined || effects.journal.length > 0;
    const isFree = life.commit.add(batch, hasRecords);
    if (isFree || this.setup.flaw === 'early-output') this.release(life, batch);
    if (life.commit.wantsSync) this.beginSync(life);
  }

  private beginSync(life: Life): void {
    life.commit.beginSync();
    this.disk.beginSync();
    this.setup.scheduler.after(drawUs(this.setup.fsync, this.diskPrng), this.endSync, life);
  }

  private readonly endSync = (life: Life): void => {
    if (this.life !== life) return;
    if (this.heldSync !== null) {
      this.heldSync.push(life);
      return;
    }
    this.disk.endSync();
    this.syncs++;
    if (this.isFree) this.onSynced(life);
    else this.take(() => this.onSynced(life));
  };

  private onSynced(life: Life): void {
    const released = life.commit.endSync();
    if (this.setup.flaw !== 'early-output') for (const batch of released) this.release(life, batch);
    if (life.commit.wantsSync) this.beginSync(life);
  }

  private release(life: Life, batch: Batch): void {
    const isNews = life.released !== batch.status;
    life.released = batch.status;
    for (const { to, message } of batch.sends) this.send(to, message);
    for (const { id, response } of batch.replies) {
      const answered = life.open.get(id);
      if (answered === undefined) continue;
      life.open.delete(id);
      answered(response, false);
    }
    if (isNews) this.ports.released(this.id, life.incarnation, batch.status);
  }

  private send(to: NodeId, message: unknown): void {
    this.ports.send(this, to, message);
    if (this.setup.flaw !== 'resends') return;
    this.setup.scheduler.after(100_000, () => this.ports.send(this, to, message));
  }

  private newLife(core: ProtocolCore<Protocol>, incarnation: number): Life {
    const timers = new SimTimers(this.setup.scheduler, (timer) => {
      this.take(() => {
        if (timers.take(timer)) this.step({ kind: 'timeout', timer });
      });
    });
    const commit = new OutputCommit<Batch>();
    return { core, incarnation, timers, open: new Map(), commit, lastRequest: 0, released: null };
  }

  private endLife(): void {
    const { life } = this;
    if (life === null) return;
    this.life = null;
    this.arrivals = null;
    this.heldSync = null;
    this.syncs = 0;
    if (this.setup.flaw !== 'timers-survive') life.timers.kill();
    if (this.setup.flaw === 'requests-linger') return;
    for (const answered of life.open.values()) answered(null, true);
    life.open.clear();
  }

  private pileUp(life: Life, timer: string, delayMs: number): void {
    this.setup.scheduler.after(Math.round(delayMs * 1000), () => {
      if (this.life === life) this.step({ kind: 'timeout', timer });
    });
  }
}
