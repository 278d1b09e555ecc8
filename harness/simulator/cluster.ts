/**
 * A simulated cluster: its hosts, their network, and the fault actions on them. Client requests take the same path as
 * over HTTP (route, core request, response), but without serialization.
 */
import type { NodeId } from '../base/ids.ts';
import type { NodeModel } from '../../nodes/kernel/model.ts';
import type { OptionValues } from '../contract/system.ts';
import type { Prng } from '../base/prng.ts';
import { rosterOf, type Roster } from '../contract/roster.ts';
import { processConfigOf, type ProcessConfig } from '../../nodes/kernel/processConfig.ts';
import type { NodeEvent, Protocol } from '../../nodes/kernel/protocol.ts';
import type { WireRequest } from '../contract/wire.ts';
import type { Leg } from '../contract/latency.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import { sampleUs } from '../latency/sample.ts';
import { SimCarrier } from './carrier.ts';
import type { HostFlaw } from './flaws.ts';
import { type HostPorts, SimHost } from './host.ts';
import { SimNetwork } from './network.ts';
import { clientHopUs, type Personality } from './personality.ts';
import type { Scheduler } from './scheduler.ts';
import { hostRouteOf, toCore } from './requests.ts';
import type { Trace } from './trace.ts';
import { ClusterActions, type VirtualCluster } from './virtualCluster.ts';
import type { DiskFailure } from '../contract/diskTrouble.ts';

export interface ClusterSetup {
  readonly model: NodeModel;
  /** The initial members, n1 to nN. Options may put proxies in front of them. */
  readonly nodes: readonly NodeId[];
  /** Nodes that run, but are not members until they are added. */
  readonly joining?: readonly NodeId[];
  readonly options: OptionValues;
  readonly bug: string | null;
  readonly flaw: HostFlaw | null;
  readonly personality: Personality;
  readonly scheduler: Scheduler;
  readonly prng: Prng;
  readonly trace?: Trace | undefined;
}

/** Receives the events of all hosts, in order. */
export interface ClusterObserver {
  stepping(node: NodeId, event: NodeEvent<Protocol>): void;
  released(node: NodeId, incarnation: number, status: unknown): void;
  /** A node will restart without its data. */
  erased?(): void;
  diskFailed?(node: NodeId, failure: DiskFailure): void;
  probe(name: string): void;
  failed(node: NodeId, error: unknown): void;
}

type Done = (outcome: WireOutcome) => void;

/** A client request in flight. It ends once, with a response or a timeout. */
interface Call {
  readonly node: NodeId;
  readonly request: WireRequest;
  readonly done: Done;
  isOver: boolean;
}

function endCall({ call, outcome }: { call: Call; outcome: WireOutcome }): void {
  if (call.isOver) return;
  call.isOver = true;
  call.done(outcome);
}

export class SimCluster implements VirtualCluster {
  readonly network: SimNetwork;
  readonly applied: VirtualCluster['applied'];
  readonly perform: VirtualCluster['perform'];
  private readonly hosts = new Map<NodeId, SimHost>();
  private readonly ports: HostPorts;
  private readonly setup: ClusterSetup;
  private readonly clientPrng: Prng;
  private readonly startPrng: Prng;
  private readonly ownDiskPrng: Prng;
  private readonly roster: Roster;

  constructor(setup: ClusterSetup, observer: ClusterObserver) {
    this.setup = setup;
    this.roster = rosterOf(setup.model, setup.options, setup.nodes.length);
    this.clientPrng = setup.prng.fork('clients');
    this.startPrng = setup.prng.fork('starts');
    this.ownDiskPrng = setup.prng.fork('own-disks');
    const { scheduler, personality } = setup;
    this.network = new SimNetwork(
      scheduler,
      personality.network,
      setup.prng.fork('network'),
      (from, to, message) => {
        this.hosts.get(to)?.message(from, message);
      },
    );
    const { network } = this;
    network.trace = setup.trace;
    const legOf = this.legOf.bind(this);
    const carrier = new SimCarrier({
      network,
      legOf,
      scheduler,
      hostOf: (node) => this.hosts.get(node),
      arrive: this.arrive.bind(this),
    });
    this.ports = {
      send: (from: SimHost, to: NodeId, message: unknown): void => {
        if (to === from.id && personality.measured !== undefined) this.sendToSelf(from, message);
        else if (!carrier.trySend(from, to, message))
          network.send(from.id, to, message, legOf(from, message));
      },
      stepping: observer.stepping.bind(observer),
      released: observer.released.bind(observer),
      probe: observer.probe.bind(observer),
      decided: (node, decision) => setup.trace?.log(node, 'stdout', `${decision}\n`),
      failed: observer.failed.bind(observer),
    };
    const create = (id: NodeId): void => void this.hosts.set(id, new SimHost(this.hostSetup(id), this.ports));
    for (const id of [...this.roster.all, ...(setup.joining ?? [])]) create(id);
    const { perform, applied } = new ClusterActions({
      ...{ scheduler, network, create },
      start: personality.start,
      prng: this.startPrng,
      nodeOf: (id) => this.host(id),
      onDiskFailure: (node, failure) => observer.diskFailed?.(node, failure),
    });
    this.applied = applied;
    this.perform = (actions, done, damaged) => {
      if (actions.some((action) => action.kind === 'kill' && action.erases === true)) observer.erased?.();
      perform(actions, done, damaged);
    };
  }

  /** Nodes start within two milliseconds, as in a real cluster. Clients retry, so the run need not wait. */
  startAll(ready?: () => void): void {
    for (const host of this.hosts.values()) {
      this.setup.scheduler.after(this.startPrng.int(0, 2000), () => {
        host.start();
      });
    }
    ready?.();
  }

  host(id: NodeId): SimHost {
    const host = this.hosts.get(id);
    if (host === undefined) throw new RangeError(`there is no node ${id}`);
    return host;
  }

  get all(): readonly SimHost[] {
    return [...this.hosts.values()];
  }

  /** One client attempt at a node. `done` is called once. */
  ask(node: NodeId, request: WireRequest, timeoutMs: number, done: Done): void {
    const { scheduler } = this.setup;
    const call: Call = { node, request, done, isOver: false };
    scheduler.after(this.clientUs(), this.onCall, call);
    const timeoutUs = Math.max(1, Math.round(timeoutMs * 1000));
    scheduler.after(timeoutUs, endCall, { call, outcome: { kind: 'timeout' } });
  }

  private readonly onCall = (call: Call): void => {
    const { scheduler, model } = this.setup;
    // The node's own disk works while it replicates, so only the acknowledgement waits for it.
    const awaitsDisk = call.request.method !== 'GET' && model.storesByMessage !== true;
    const durableUs = scheduler.nowUs + (awaitsDisk ? this.ownDiskUs() : 0);
    this.arrive(this.host(call.node), call.request, (outcome) => {
      const isAcknowledged = outcome.kind === 'answer' && outcome.status === 200;
      const waitUs = isAcknowledged ? Math.max(0, durableUs - scheduler.nowUs) : 0;
      scheduler.after(waitUs + this.clientUs(), endCall, { call, outcome });
    });
  };

  private clientUs(): number {
    return clientHopUs(this.setup.personality, this.clientPrng);
  }

  /** How long the node that takes a write needs for its own copy, beyond a sync. */
  private ownDiskUs(): number {
    const { measured } = this.setup.personality;
    return measured === undefined ? 0 : sampleUs(measured.write, this.ownDiskPrng);
  }

  private sendToSelf(host: SimHost, message: unknown): void {
    const delayUs = this.legOf(host, message) === 'write' ? this.ownDiskUs() : 0;
    this.setup.scheduler.after(delayUs, () => host.message(host.id, message));
  }

  private arrive(host: SimHost, request: WireRequest, respond: Done): void {
    if (!host.isUp) {
      respond({ kind: 'refused' });
      return;
    }
    const { model } = host;
    // The host's own route is handled like any other request: a paused node does not respond.
    const hostRoute = hostRouteOf(model, request);
    if (hostRoute !== null) {
      host.inspect((status) => {
        respond({ kind: 'answer', ...hostRoute(status) });
      });
      return;
    }
    const routed = toCore(model, request);
    if (routed.kind === 'refused') {
      respond({ kind: 'answer', ...routed.response });
      return;
    }
    host.request(routed.request, (response, isBroken) => {
      if (isBroken) respond({ kind: 'broken', why: `${host.id} crashed` });
      else {
        const { status, body } = model.toWireResponse(response);
        respond({ kind: 'answer', status, body });
      }
    });
  }

  /** Consults the model only if the network distinguishes writes from other messages. */
  private legOf({ model }: SimHost, message: unknown): Leg {
    const { travel } = this.setup.personality.network;
    return travel !== undefined && model.stores?.(message) === true ? 'write' : 'other';
  }

  private seatOf(node: NodeId): ProcessConfig {
    return processConfigOf(this.setup.model, this.setup, this.roster, node);
  }

  private hostSetup(id: NodeId): ConstructorParameters<typeof SimHost>[0] {
    const { setup } = this;
    const { model, options, bug, peers } = this.seatOf(id);
    const prng = setup.prng.fork(id);
    const { fsync, crashKeeps, wallSkewMs, measured } = setup.personality;
    const clock = prng.fork('clock');
    return {
      id,
      model,
      init: { peers, options, bug, deliversToSelf: measured !== undefined },
      prng,
      scheduler: setup.scheduler,
      // Disks differ: some are up to twice as slow.
      fsync: { ...fsync, meanUs: Math.round(fsync.meanUs * (1 + clock.next())) },
      crashKeeps,
      wallOffsetMs: wallSkewMs === 0 ? 0 : clock.int(-wallSkewMs, wallSkewMs + 1),
      flaw: setup.flaw,
    };
  }
}
