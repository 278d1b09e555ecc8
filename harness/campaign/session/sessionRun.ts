/** Runs a session in the simulator. The result depends on the moves and their times, not on the steps in which time advances. */
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { assert } from '../../base/assert.ts';
import type { NodeId } from '../../base/ids.ts';
import type { Op } from '../../contract/event.ts';
import type { Roster } from '../../contract/roster.ts';
import { messageFault } from '../../faults/triggered.ts';
import type { SimCluster } from '../../simulator/cluster.ts';
import { Flights } from '../../simulator/flights.ts';
import { kindOf } from '../../simulator/messageKinds.ts';
import {
  startSimulation,
  type Simulated,
  type Simulation,
  type SimulationSetup,
} from '../../simulator/simulation.ts';
import type { Trace } from '../../simulator/trace.ts';
import { simulatedReference } from '../../targets/reference/simulated.ts';
import type { PlannedRun } from '../../run/plannedRun.ts';
import { runnerOf } from '../../engine/planned.ts';
import type { TrialPlan } from '../trials/trialPlan.ts';
import { Cuts } from './cuts.ts';
import { SessionDirector } from './director.ts';
import {
  sessionLimits,
  unfinishedEvent,
  type MessageMove,
  type Move,
  type NodeMove,
  type Session,
} from './session.ts';
import { planSession } from './sessionPlan.ts';

/** All nodes have started by then. An earlier kill would be undone by its node's first start. */
export const readyUs = 3000;

/** A request outlasts an election, and a quorum coordinator's own timeout. */
const timings = { attemptTimeoutMs: 1000, operationTimeoutMs: 1000 };

export class SessionRun {
  readonly plan: TrialPlan<NodeModel>;
  readonly roster: Roster;
  readonly simulation: Simulation<SimCluster>;
  readonly flights: Flights;
  readonly cuts: Cuts;
  readonly director: SessionDirector;
  readonly runner: PlannedRun;
  private readonly killed = new Set<NodeId>();
  private readonly paused = new Set<NodeId>();

  /** Makes none of the session's moves. Throws UsageError. */
  constructor(session: Session, observers: Pick<SimulationSetup, 'trace' | 'onStatus'> = {}) {
    const plan = planSession(simulatedReference(session.setup), session);
    const { model, config, personality, prng } = plan;
    const { options, bug } = config;
    // The run's own time limit must never come: only a move ends the main phase.
    const limitMs = (2 * sessionLimits.timeUs) / 1000;
    let director: SessionDirector | undefined;
    const run = runnerOf(
      { ...plan, config: { ...config, timeLimitSeconds: limitMs / 1000 } },
      { timings, lead: (directed) => (director = new SessionDirector(directed, plan)) },
    );
    assert(director !== undefined, 'a runner creates its director at once');
    this.plan = plan;
    this.runner = run;
    this.director = director;
    this.roster = plan.description.roster;
    this.cuts = new Cuts(this.roster.all);
    const { nodes } = this.roster;
    this.simulation = startSimulation({
      run,
      personality,
      prng,
      limitMs,
      model,
      options,
      bug,
      nodes,
      ...observers,
    });
    this.flights = this.simulation.cluster.network.flights = new Flights(this.simulation.scheduler);
  }

  get nowUs(): number {
    return this.simulation.scheduler.nowUs;
  }

  get isAtLimit(): boolean {
    return this.nowUs >= sessionLimits.timeUs || this.simulation.scheduler.count >= sessionLimits.events;
  }

  get isOver(): boolean {
    return this.simulation.isOver || this.isAtLimit;
  }

  /** The shortest election timeout; null if leaders are never replaced. */
  get failoverTimeoutMs(): number | null {
    return this.plan.description.failoverTimeoutMs.value ?? null;
  }

  /** When the node will start an election, unless it hears from a leader; null if it will not. */
  electionDueUs(node: NodeId): number | null {
    const host = this.simulation.cluster.host(node);
    const timer = host.model.display?.electionTimer;
    return timer === undefined || this.failoverTimeoutMs === null ? null : host.dueUs(timer);
  }

  /** Handles all events up to and including this time, unless the run ends earlier. */
  runUntil(untilUs: number): void {
    const { scheduler } = this.simulation;
    while (!this.isOver && (scheduler.nextUs() ?? Infinity) <= untilUs) this.simulation.step();
    if (!this.isOver) scheduler.runUntil(untilUs);
  }

  /** Whether the move would have an effect now. */
  allows(move: Move): boolean {
    const { clients, isFinishing } = this.director;
    if (isFinishing || this.isOver || this.nowUs < readyUs) return false;
    if ('key' in move) return clients.invocationOf(move)?.thread !== undefined;
    if ('node' in move) return this.allowsAtNode(move);
    if ('between' in move) return this.cuts.changedBy(move).length > 0;
    if (!('message' in move))
      return move.kind === 'finish' || clients.hasLoad === (move.kind === 'stop-load');
    const flight = this.flights.get(move.message);
    return (
      flight !== undefined &&
      (move.kind === 'drop' || (flight.heldSinceUs === null) === (move.kind === 'hold'))
    );
  }

  /** Ignores a move that is not allowed, so that a session still runs after its model or setup was changed. */
  make(move: Move): void {
    if (!this.allows(move)) return;
    const { director, cuts } = this;
    if ('key' in move) director.clients.request(move);
    else if ('node' in move) this.changeNode(move);
    else if ('message' in move) this.changeFlight(move);
    else if ('between' in move) {
      cuts.apply(move);
      director.setFault(
        'partition',
        cuts.partitions().map((cut) => ({ ...cut, mode: 'drop' })),
      );
    } else if (move.kind === 'finish') {
      for (const { id } of this.flights.all) this.make({ kind: 'release', message: id });
      director.isFinishing = true;
    } else director.clients.setLoad(move.kind === 'start-load');
    this.simulation.report({ kind: 'wake' });
  }

  /**
   * An unfinished history ends with the event `unfinished`. Reads are final only after the nemesis's last event, so replicas
   * that have not caught up yet are not taken to have diverged or lost a write.
   */
  get history(): readonly Op[] {
    const { history, nowNs: timeNs, isOver, failure } = this.simulation;
    if (isOver && failure === null) return history;
    return [
      ...history,
      { index: history.length, timeNs, process: 'nemesis', type: 'info', f: unfinishedEvent, value: null },
    ];
  }

  private allowsAtNode({ kind, node }: NodeMove): boolean {
    const [isKilled, isPaused] = [this.killed.has(node), this.paused.has(node)];
    const host = this.simulation.cluster.host(node);
    switch (kind) {
      case 'kill':
        return !isKilled;
      case 'restart':
        return isKilled;
      case 'pause':
        return !isKilled && !isPaused;
      case 'resume':
        return isPaused;
      case 'time-out':
        // Leases assume that no timer fires early.
        return (
          !host.isPaused && this.electionDueUs(node) !== null && this.plan.config.options['reads'] !== 'lease'
        );
    }
  }

  private changeNode({ kind, node }: NodeMove): void {
    const host = this.simulation.cluster.host(node);
    if (kind === 'time-out') return host.fire(host.model.display?.electionTimer ?? '');
    const { killed, paused, director } = this;
    killed.delete(node);
    paused.delete(node);
    if (kind === 'kill') killed.add(node);
    if (kind === 'pause') paused.add(node);
    director.setNodeFault('kill', killed);
    director.setNodeFault('pause', paused);
  }

  /** Records the same events as a trap does (faults/triggered.ts). */
  private changeFlight({ kind: mode, message: entry }: MessageMove): void {
    const flight = this.flights.get(entry);
    assert(flight !== undefined, 'the move was allowed');
    const { from, to, content, heldSinceUs } = flight;
    const kind = kindOf(content);
    const value = { entry, target: `${kind} to`, nodes: [to], mode, scope: 'one', kind, from, to };
    if (heldSinceUs === null)
      this.director.record({ f: `start-${messageFault}`, value: { ...value, changed: true } });
    if (mode !== 'hold') this.director.record({ f: `stop-${messageFault}`, value });
    this.flights[mode](flight);
  }
}

/** Throws UsageError. */
export function replaySession(session: Session, trace?: Trace): Simulated {
  const run = new SessionRun(session, { trace });
  for (const move of session.moves) {
    run.runUntil(move.atUs);
    run.make(move);
  }
  run.runUntil(session.endUs);
  // A saved session may end before its follow-ups do.
  if (run.runner.isFollowingUp) run.runUntil(sessionLimits.timeUs);
  return { ...run.simulation.result(), history: run.history };
}
