/**
 * Samples the state of a user's program in virtual time. A request can cost a millisecond of real time, so a node is
 * asked only if it has run since it was last asked: soon after a message from a peer, and otherwise on a timer. It is
 * not asked while one of its threads is pre-empted, and none is pre-empted while it is asked.
 *
 * Most messages are heartbeats. So one that has already left the same state unchanged waits for the next regular sample. It may
 * still have an effect this time, as a second "ok" that commits an entry does. A node that acts on the change sends something
 * new, and is then sampled at once.
 */
import type { NodeId } from '../base/ids.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import type { WireRequest } from '../contract/wire.ts';
import { Opaque } from '../simulator/network.ts';
import type { Simulation } from '../simulator/simulation.ts';
import type { VirtualCluster } from '../simulator/virtualCluster.ts';
import { SeenMessages } from './seenMessages.ts';
import type { VirtualProcess } from './virtualProcess.ts';

export interface SamplerSetup {
  readonly simulation: Simulation;
  readonly processes: readonly VirtualProcess[];
  readonly request: WireRequest;
  readonly ask: VirtualCluster['ask'];
  /** Whether `ask` is one cheap request. A user's function may send several. */
  readonly isRoute: boolean;
}

interface Sampled {
  readonly process: VirtualProcess;
  /** A sample is scheduled or under way. */
  isDue: boolean;
  sampledUs: number;
  /** Its last answer, and when it first gave that one. */
  state: string | undefined;
  changedUs: number;
  /** Its traffic in that state. */
  readonly received: SeenMessages;
  readonly sent: SeenMessages;
  /** A repeated message has arrived since it was last asked. */
  hasSkipped: boolean;
  /** The time of its next regular sample, if one is scheduled. */
  regularUs: number | undefined;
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
      this.nodes.set(process.node, {
        process,
        isDue: false,
        sampledUs: -1,
        state: undefined,
        changedUs: 0,
        received: new SeenMessages(),
        sent: new SeenMessages(),
        hasSkipped: false,
        regularUs: undefined,
      });
    this.onTimer();
  }

  onArrival(from: NodeId, to: NodeId, content: unknown): void {
    const { isRoute, simulation } = this.setup;
    const sampled = this.nodes.get(to);
    if (sampled === undefined) return;
    const bytes = content instanceof Opaque ? content.payload?.raw : undefined;
    if (!isRoute || bytes === undefined || sampled.received.add(from, bytes)) return this.soon(to);
    sampled.hasSkipped = true;
    if (simulation.feed?.watcher.isOverdue !== true) this.scheduleRegular(sampled);
  }

  /** Every response to a client counts as new, since equal bytes acknowledge different writes. */
  onOutput(from: NodeId, to: NodeId, bytes: Uint8Array): void {
    const sampled = this.nodes.get(from);
    if (sampled === undefined || !this.setup.isRoute) return;
    if (this.nodes.has(to) && !sampled.sent.add(to, bytes)) return;
    sampled.received.clear();
    if (sampled.hasSkipped) this.soon(from);
  }

  /** A peer's message has arrived at the node, or it has started, or it is saving its state. */
  soon(node: NodeId): void {
    const { isRoute, simulation } = this.setup;
    if (isRoute && simulation.feed?.watcher.isOverdue !== true) this.schedule(this.nodes.get(node), delayUs);
  }

  private readonly onTimer = (): void => {
    const { isRoute, simulation } = this.setup;
    for (const sampled of this.nodes.values()) {
      if (isRoute && sampled.state !== undefined) this.scheduleRegular(sampled);
      else this.schedule(sampled, 0);
    }
    const isWatched = isRoute && simulation.feed?.watcher.isWatching === true;
    simulation.scheduler.after(isWatched ? watchedIntervalUs : intervalUs, this.onTimer);
  };

  /** Intervals count from the last change, since a state has to be seen for three of them to count as stored (checkers/raft/facts.ts). */
  private scheduleRegular(sampled: Sampled): void {
    const { scheduler } = this.setup.simulation;
    if (sampled.regularUs !== undefined) return;
    const earliestUs = Math.max(scheduler.nowUs, sampled.sampledUs + 1);
    const atUs = sampled.changedUs + intervalUs * Math.ceil((earliestUs - sampled.changedUs) / intervalUs);
    sampled.regularUs = atUs;
    scheduler.after(atUs - scheduler.nowUs, () => {
      if (sampled.regularUs !== atUs) return;
      sampled.regularUs = undefined;
      this.schedule(sampled, 0);
    });
  }

  private noteAnswer(sampled: Sampled, life: number, outcome: WireOutcome): void {
    const isUsable = outcome.kind === 'answer' && outcome.status === 200 && !sampled.process.isMidUpdate;
    const state = isUsable ? `${life} ${JSON.stringify(outcome.body)}` : undefined;
    if (state !== undefined && state === sampled.state) return;
    sampled.state = state;
    sampled.changedUs = sampled.sampledUs;
    sampled.received.clear();
    sampled.sent.clear();
    sampled.regularUs = undefined;
    this.scheduleRegular(sampled);
  }

  private schedule(sampled: Sampled | undefined, inUs: number): void {
    if (sampled === undefined || sampled.isDue) return;
    sampled.isDue = true;
    this.setup.simulation.scheduler.after(inUs, this.sample, sampled);
  }

  private readonly sample = (sampled: Sampled): void => {
    const { simulation, request, ask, isRoute } = this.setup;
    const { process } = sampled;
    const { node, life } = process;
    sampled.isDue = false;
    if (life === undefined || process.ranUs <= sampled.sampledUs) return;
    if (process.isMidUpdate) return this.schedule(sampled, delayUs);
    sampled.isDue = true;
    sampled.hasSkipped = false;
    const askedNs = simulation.nowNs;
    process.observe(request.path);
    ask(node, request, timeoutMs, (outcome) => {
      process.observe(null);
      sampled.isDue = false;
      sampled.sampledUs = simulation.scheduler.nowUs;
      if (isRoute) this.noteAnswer(sampled, life, outcome);
      if (process.life === life && !process.isMidUpdate)
        simulation.report({
          kind: 'state',
          sample: { node, life, askedNs, simulatedUs: sampled.sampledUs, outcome },
        });
    });
  };
}
