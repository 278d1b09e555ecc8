/** Steps through the run of a user's program, and abandons it at a limit on its messages, events, threads or calls. */
import type { RunConfig } from '../contract/config.ts';
import { message } from '../contract/messages/index.ts';
import type { RunSetup, Simulated, Simulation } from '../simulator/simulation.ts';
import { LastingStorm } from './lastingStorm.ts';
import { MessageLoop } from './messageLoop.ts';
import type { StateSampler } from './stateSampler.ts';
import { StormWatch } from './storm.ts';

/**
 * The event limit per virtual second: fifty times what a busy five-node cluster schedules. A limit on steps would not
 * bound a message flood, because one step reads every waiting message.
 */
const eventsPerSecondMax = 50_000;

export class LimitedRun {
  readonly storms: StormWatch;
  private readonly lasting: LastingStorm | undefined;
  private readonly loop: MessageLoop;
  private readonly simulation: Simulation;
  private readonly setup: RunSetup;
  private readonly plannedSeconds: number;
  /** The length of the history when `isEnough` was last asked. */
  private seenEvents = 0;

  constructor(simulation: Simulation, config: RunConfig, setup: RunSetup, nodes: number) {
    this.simulation = simulation;
    this.setup = setup;
    this.storms = new StormWatch(simulation, nodes);
    this.lasting = setup.stormLimit && new LastingStorm(simulation, setup.stormLimit, nodes);
    this.loop = new MessageLoop(simulation.scheduler, simulation.history, nodes);
    // The time limit of rounds, which watch the cluster from the start, is far beyond their end.
    this.plannedSeconds = setup.run.watcher?.isWatching === true ? 0 : config.timeLimitSeconds;
  }

  /** A network has one listener, so its traffic is passed on to the sampler. */
  watchNetwork(sampler: StateSampler | undefined): void {
    const { network } = this.simulation.cluster;
    network.onFailedConnection = (from, to) => this.storms.onFailedConnection(from, to);
    network.onArrival = (from, to, content, sentUs) => {
      this.loop.onArrival(from, to, content);
      this.storms.onArrival(from, to, content, sentUs);
      this.lasting?.onArrival(from, to, content, sentUs);
      sampler?.onArrival(from, to, content);
    };
    network.onOutput = (from, to, bytes) => sampler?.onOutput(from, to, bytes);
  }

  /** Takes one step. Returns false instead once the run is over, or has to be abandoned. */
  step(): boolean {
    if (this.simulation.isOver || (this.loop.explanation ?? this.lasting?.explanation) !== undefined)
      return false;
    if (this.exceedsEventLimit() || this.exceedsCallLimit() || this.hasSeenEnough()) return false;
    if (this.storms.exceeds(this.setup.excessMessagesMax ?? Infinity)) return false;
    this.simulation.step();
    return true;
  }

  /** For a run that stopped before it was over. */
  whyAbandoned(): Pick<Simulated, 'abandoned' | 'storm' | 'isOverCallLimit' | 'workingRate'> {
    const storm = this.lasting?.explanation ?? this.storms.explanation();
    const { count } = this.simulation.scheduler;
    return {
      abandoned: this.loop.explanation ?? storm ?? message('too-many-events', { count }),
      ...(storm !== undefined && { storm }),
      ...(this.lasting && { workingRate: this.lasting.workingRate }),
      ...(this.exceedsCallLimit() && { isOverCallLimit: true }),
    };
  }

  private hasSeenEnough(): boolean {
    const { isEnough } = this.setup;
    const { history } = this.simulation;
    if (isEnough === undefined || history.length === this.seenEvents) return false;
    this.seenEvents = history.length;
    return isEnough(history);
  }

  private exceedsEventLimit(): boolean {
    const { count, nowUs } = this.simulation.scheduler;
    return count > eventsPerSecondMax * Math.max(8, this.plannedSeconds, nowUs / 1e6);
  }

  private exceedsCallLimit(): boolean {
    const { calls, scheduler } = this.simulation;
    const { callLimit } = this.setup;
    if (callLimit === undefined) return false;
    return calls > callLimit.atStart + (callLimit.perSecond * scheduler.nowUs) / 1e6;
  }
}
