/**
 * Samples the state of a user's program in virtual time. A request can cost a millisecond of real time, so a node is
 * asked only if it has run since it was last asked: soon after a message from a peer, and otherwise on a timer. It is
 * not asked while one of its threads is pre-empted, and none is pre-empted while it is asked.
 */
import type { NodeId } from '../base/ids.ts';
import type { WireRequest } from '../contract/wire.ts';
import type { Simulation } from '../simulator/simulation.ts';
import type { VirtualCluster } from '../simulator/virtualCluster.ts';
import type { VirtualProcess } from './virtualProcess.ts';

export interface SamplerSetup {
  readonly simulation: Simulation;
  readonly processes: readonly VirtualProcess[];
  readonly request: WireRequest;
  readonly ask: VirtualCluster['ask'];
  /** Whether `ask` is one request that takes no time. A user's function may send several. */
  readonly isAtomic: boolean;
}

interface Sampled {
  readonly process: VirtualProcess;
  /** A sample is scheduled or under way. */
  isDue: boolean;
  sampledUs: number;
}

const intervalUs = 100_000;
/** A run that watches the cluster spends most of its time waiting for timeouts, during which nothing changes. */
const watchedIntervalUs = 500_000;
/** Time for a node to handle a message, and the pause before another try at a node that is pre-empted. */
const delayUs = 1000;
const timeoutMs = 250;

export class StateSampler {
  private readonly setup: SamplerSetup;
  private readonly nodes = new Map<NodeId, Sampled>();

  constructor(setup: SamplerSetup) {
    this.setup = setup;
  }

  start(): void {
    for (const process of this.setup.processes)
      this.nodes.set(process.node, { process, isDue: false, sampledUs: -1 });
    this.onTimer();
  }

  /** A peer's message has arrived at the node, or it has started, or it is saving its state. */
  soon(node: NodeId): void {
    const { isAtomic, simulation } = this.setup;
    if (isAtomic && simulation.feed?.watcher.isOverdue !== true) this.schedule(this.nodes.get(node), delayUs);
  }

  private readonly onTimer = (): void => {
    for (const sampled of this.nodes.values()) this.schedule(sampled, 0);
    const { isAtomic, simulation } = this.setup;
    const isWatched = isAtomic && simulation.feed?.watcher.isWatching === true;
    simulation.scheduler.after(isWatched ? watchedIntervalUs : intervalUs, this.onTimer);
  };

  private schedule(sampled: Sampled | undefined, inUs: number): void {
    if (sampled === undefined || sampled.isDue) return;
    sampled.isDue = true;
    this.setup.simulation.scheduler.after(inUs, this.sample, sampled);
  }

  private readonly sample = (sampled: Sampled): void => {
    const { simulation, request, ask, isAtomic } = this.setup;
    const { process } = sampled;
    const { node, life } = process;
    sampled.isDue = false;
    if (life === undefined || process.ranUs <= sampled.sampledUs) return;
    if (process.isMidUpdate) return this.schedule(sampled, delayUs);
    sampled.isDue = true;
    const askedNs = simulation.nowNs;
    process.observe(request.path);
    ask(node, request, timeoutMs, (outcome) => {
      process.observe(null);
      sampled.isDue = false;
      sampled.sampledUs = simulation.scheduler.nowUs;
      if (process.life === life && !process.isMidUpdate)
        simulation.report({ kind: 'state', sample: { node, life, askedNs, outcome, isAtomic } });
    });
  };
}
