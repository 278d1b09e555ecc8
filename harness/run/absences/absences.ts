/**
 * Takes each node away in turn, after the other faults and under load. The run need not know who leads, or whether anybody does:
 * if one node matters more than the others, its turn comes. The time limit cuts no turn short.
 *
 *   faults … |== n1 away ====== the others serve ==|-- n1 returns --|== n2 away ==|-- n2 returns --| … heal
 *
 * Some writes wait at the absent node until it is back. A leader that was replaced meanwhile may acknowledge them only then.
 *
 * If the nodes divide the keys among them, only a write of one of the absent node's keys counts as service.
 *
 * A system whose nodes have roles has said which it can do without. There only the leader has a turn, until it is replaced.
 */
import type { NodeId } from '../../base/ids.ts';
import { createPrng } from '../../base/prng.ts';
import { waitingWritesMax } from '../../client/waitingWrites.ts';
import { absenceEvent, absenceLimits, type Absence } from '../../contract/absence.ts';
import { testsReferenceModel, type RunConfig } from '../../contract/config.ts';
import type { Op } from '../../contract/event.ts';
import { decodeFaultEvent, type FaultEvent, type HoldOutcome } from '../../contract/faultEvent.ts';
import { ordinaryPace } from '../../contract/pace.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import { attemptOf } from '../../faults/faultReports.ts';
import { holdsDisk, holdsLeader, isHeld, isOfAbsences } from '../../faults/heldFault.ts';
import { isOfSituation } from '../../faults/situationEntries.ts';
import { awaitRestarts, FaultSteps, record, type StartedFault } from '../actions.ts';
import type { DirectedRun } from '../director.ts';
import type { RunnerOptions } from '../runnerOptions.ts';
import { Reactions } from '../situations/reactions.ts';
import { Stage, type Aim } from '../situations/stage.ts';
import { sleep, sleepUntil, waitUntil, type Waits } from '../waits.ts';
import { dividesKeys, ownKeyOf } from './shards.ts';
import { demandWithoutDisk } from './failingDisk.ts';

/** How often a run that is past its time limit asks whether they are over. */
const stepMs = 100;
/** After this many absences without service, the system evidently needs its nodes, and the remaining ones are short. */
const vainMax = 2;
/** Timers are drawn at random, so a node stays away this much longer than the longest takeover so far. */
const timerMargin = 1.25;
/** A turn in which the others serve at once takes about this many paces. Few situations take longer. */
const turnPaces = 3;

/** More than a turn spends on anything but the wait for the others: restarts, the proof of a stall, and the return. */
const turnOverheadMs = 600_000;

/** How far they may prolong a run. It only has to stop one that hangs. */
export function absencesMaxMs({ schedule, nodes }: RunConfig): number {
  const turnsMs = schedule.filter(isHeld).map(({ durationMs }) => durationMs + turnOverheadMs);
  return nodes * turnsMs.reduce((sum, ms) => sum + ms, 0);
}

/** The absence of one node. */
interface Turn {
  readonly node: NodeId;
  readonly sinceMs: number;
  readonly limitMs: number;
  /** The node serves some keys, and others do not. */
  readonly isShard: boolean;
  /** One of those that the run may write. */
  readonly key: string | undefined;
}

/** At most one node is away at a time, and it has returned before the next turn begins. The run heals only once `isDone`, or is cut short. */
export class Absences {
  private isDone = false;
  private isEarly = false;
  private isSurveyed = false;
  private readonly run: DirectedRun;
  private readonly options: RunnerOptions;
  private readonly steps: FaultSteps;
  private readonly reactions: Reactions;
  private readonly entries: readonly ScheduleEntry[];
  private readonly script: Waits;
  /** The longest that the others have needed before they served. */
  private longestMs = 0;
  private vain = 0;
  /** How the latest attempt to start a fault ended. Undefined from the start of a turn until its fault has one. */
  private attempt: ReturnType<typeof attemptOf>;
  /** The faults under which the leader was replaced, with no other fault active. */
  private readonly exercised = new Set<string>();
  private leaderChanges = 0;
  /** How many faults have started in the run. */
  private starts = 0;

  constructor(run: DirectedRun, options: RunnerOptions) {
    this.run = run;
    this.options = options;
    this.steps = new FaultSteps(run);
    this.reactions = new Reactions({ ...options, run, mayFailOver: true, isDelayed: () => false });
    const { schedule, timeLimitSeconds } = options.config;
    // A shorter time limit cuts off these entries of a saved schedule, like any others.
    this.entries = schedule.filter((entry) => isHeld(entry) && entry.atMs <= timeLimitSeconds * 1000);
    this.script = this.playAll();
  }

  /** Starts the turns now if they would no longer fit into the time limit after another situation. Returns whether it did. */
  startIfDue(): boolean {
    const { schedule, nodes } = this.options.config;
    const entry = this.entries.find(({ params }) => params['replacesRepeats'] === true);
    const nowMs = this.run.port.elapsedMs();
    const turnMs = turnPaces * this.reactions.paceMs;
    if (entry === undefined || nowMs + (nodes + 1) * turnMs < entry.atMs) return false;
    // A timed fault could keep the others from serving, which would be held against them.
    const timed = schedule.filter((one) => !isHeld(one) && !isOfSituation(one));
    this.isEarly = timed.every(({ atMs, durationMs }) => atMs + durationMs + turnMs < nowMs);
    return this.isEarly;
  }

  /** Takes every step that is possible now. Returns when to call again if nothing happens earlier. */
  advance(): number | null {
    const { active, leaderWatch } = this.run.faults;
    if (leaderWatch.changes > this.leaderChanges && new Set(active.map(({ fault }) => fault)).size === 1)
      this.exercised.add(active[0]!.fault);
    this.leaderChanges = leaderWatch.changes;
    return this.script.next().value?.untilNs ?? null;
  }

  /** Call it from the time limit on. Returns when to ask again, or null once every turn is over. */
  holdUntilMs(): number | null {
    return this.isDone ? null : Math.round(this.run.port.elapsedMs()) + stepMs;
  }

  observe(op: Op): void {
    if (op.process !== 'nemesis') this.reactions.observe(op);
    else this.onFaultEvent(decodeFaultEvent(op));
  }

  /** The run is about to heal, perhaps in the middle of a turn. */
  onEnd(): void {
    this.run.clients.endWaiting(this.run.port.nowNs);
  }

  private onFaultEvent(event: FaultEvent): void {
    if (event.kind === 'start') this.starts++;
    this.attempt = attemptOf(event) ?? this.attempt;
  }

  private *playAll(): Waits {
    const { entries } = this;
    const { port } = this.run;
    const { config, description } = this.options;
    const limitMs = config.timeLimitSeconds * 1000;
    const [first, ...further] = entries.filter(isOfAbsences);
    if (first !== undefined) {
      yield* waitUntil(port, () => this.isEarly, port.atMs(first.atMs));
      yield* this.playRound(first);
      // The run's other faults were then too short to bring about a takeover.
      const allowedSeconds = Math.max(
        ordinaryPace.failoverSeconds,
        description.pace.value?.failoverSeconds ?? 0,
      );
      if (this.longestMs > 1000 * allowedSeconds) for (const entry of further) yield* this.playRound(entry);
    }
    if (entries.some(holdsLeader)) {
      yield* sleepUntil(port, port.atMs(limitMs));
      yield* this.playLeader(entries.filter(holdsLeader));
    }
    for (const entry of entries.filter(holdsDisk)) {
      yield* sleepUntil(port, port.atMs(limitMs));
      yield* demandWithoutDisk(this.run, this.steps, entry, this.options);
    }
    this.isDone = true;
  }

  /** Uses the first of these entries that can reach the leader, unless its fault has already caused a failover. */
  private *playLeader(entries: readonly ScheduleEntry[]): Waits {
    const { port, faults } = this.run;
    const { leaderWatch } = faults;
    const end = (outcome: HoldOutcome): void => record(this.run, { f: 'failover', value: { outcome } });
    if (!leaderWatch.observed.isKnown) return;
    const entry = entries.find((one) => this.reachesLeader(one));
    if (entry === undefined) return end('out-of-reach');
    if (this.exercised.has(entry.fault)) return;
    yield* awaitRestarts(this.run);
    const stage = this.stageOf(entry);
    const away = yield* this.takeAway(stage, entry, {});
    if (away === undefined) return;
    const [sinceMs, changes] = [port.elapsedMs(), leaderWatch.changes];
    yield* waitUntil(port, () => leaderWatch.changes > changes, port.inMs(entry.durationMs));
    const isReplaced = leaderWatch.changes > changes;
    if (isReplaced) yield* sleep(port, Number(entry.params['outlastsLeaderMs']));
    yield* stage.stop(away);
    end(isReplaced ? 'replaced' : 'kept');
    // The old leader gets as long to return as it was away.
    const returnMs = Math.min(Math.round(port.elapsedMs() - sinceMs), absenceLimits.returnMs);
    yield* sleep(port, returnMs);
  }

  private reachesLeader({ params: { role } }: ScheduleEntry): boolean {
    const { target } = this.run.faults.leaderWatch;
    if (typeof role !== 'string' || target === null) return true;
    return this.options.description.roster.roles[role]?.includes(target) === true;
  }

  private stageOf(entry: ScheduleEntry): Stage {
    const { run, steps, reactions } = this;
    const prng = createPrng(this.options.config.seed).fork(`absences-${entry.id}`);
    return new Stage({ run, steps, reactions, entries: [entry], prng });
  }

  private *playRound(entry: ScheduleEntry): Waits {
    const { run } = this;
    const stage = this.stageOf(entry);
    // The likely leader goes first. Its absence shows how long the timers are that the others' should outlast.
    for (const node of [stage.leader, ...stage.except(stage.leader)]) {
      yield* awaitRestarts(this.run);
      const hadServed = yield* this.awaitService(stage);
      // Without service, an absence would show nothing. The end of the run finds out what is wrong.
      if (!hadServed || run.progress.stall !== undefined) return;
      if (!this.isSurveyed) yield* this.surveyKeys();
      yield* this.playTurn(stage, entry, node);
    }
  }

  /** A leader that the nodes name, or a proxy, takes every key. */
  private *surveyKeys(): Waits {
    const { leaderWatch } = this.run.faults;
    const { config, description } = this.options;
    this.isSurveyed = true;
    if (testsReferenceModel(config) || description.roster.isProxied || leaderWatch.observed.isNamed) return;
    if (!leaderWatch.keyOwners.isSharded && (yield* dividesKeys(this.run))) leaderWatch.onSharded();
  }

  /** The last fault may have left the system in an election, which can take far longer than its known pace. */
  private *awaitService({ wait, nodes }: Stage): Waits<boolean> {
    if (yield* wait.service(nodes)) return true;
    return yield* wait.service(nodes, absenceLimits.usualMs / wait.paceMs);
  }

  private *playTurn(stage: Stage, entry: ScheduleEntry, node: NodeId): Waits {
    const { clients, port } = this.run;
    const isWorthWaiting = this.vain < vainMax && !this.isKnownToBeVain(node);
    const limitMs = isWorthWaiting ? entry.durationMs : Math.min(entry.durationMs, absenceLimits.shortMs);
    const { keyOwners } = this.run.faults.leaderWatch;
    const key = keyOwners.isSharded ? yield* ownKeyOf(this.run, node) : undefined;
    const isShard = key !== undefined || (keyOwners.isSharded && keyOwners.hasKeys(node));
    // Later writes to the same keys would cover one that is acknowledged and lost.
    let restsLeft = 0;
    const restKeys = (): void => {
      if (restsLeft-- > 0) stage.restKeys();
    };
    // A write that is sent while the fault starts has to wait too.
    clients.startWaiting(node, entry.durationMs + turnOverheadMs, restKeys);
    const away = yield* this.takeAway(stage, entry, { nodes: [node] });
    if (away === undefined) return clients.endWaiting(port.nowNs);
    const sinceMs = port.elapsedMs();
    stage.restKeys();
    restsLeft = waitingWritesMax;
    yield* stage.divideClients([node]);
    const servedMs = yield* this.awaitOthers(stage, { node, sinceMs, limitMs, isShard, key });
    const awayMs = Math.round(port.elapsedMs() - sinceMs);
    yield* this.bringBack(stage, node, away);
    const absence: Absence = {
      node,
      awayMs,
      servedMs,
      ...(!this.canAskOthers(node) && { isUnasked: true }),
      ...(isShard && { isShard }),
    };
    record(this.run, { f: absenceEvent, value: absence });
    yield* this.awaitReturn(stage, servedMs ?? awayMs);
  }

  /** Returns undefined if the fault had no target, or failed. One that aims at the leader may first wait for an election. */
  private *takeAway(stage: Stage, { fault }: ScheduleEntry, aim: Aim): Waits<StartedFault | undefined> {
    this.attempt = undefined;
    const away = yield* stage.start([fault], aim);
    if (away === undefined) return undefined;
    yield* waitUntil(this.run.port, () => this.attempt !== undefined);
    if (this.attempt!.failure === undefined) return away;
    yield* stage.stop(away);
    return undefined;
  }

  /** Returns how long the others needed to accept a write, or null if they accepted none. */
  private *awaitOthers(stage: Stage, turn: Turn): Waits<number | null> {
    const { port, progress, faults } = this.run;
    const { wait } = stage;
    const { node, sinceMs, limitMs, isShard } = turn;
    const others = stage.except(node);
    const awayMs = (): number => Math.round(port.elapsedMs() - sinceMs);
    // A timed fault may start late or outlast the time limit, and so may a restart. Either could keep the others from serving.
    const wasOnlyFault = faults.active.length === 1 && !this.steps.isStarting;
    const { starts } = this;
    const isOnlyFault = (): boolean => wasOnlyFault && faults.active.length === 1 && this.starts === starts;
    let hasServed = yield* isShard
      ? this.awaitHeir(stage, turn)
      : wait.firstWrite(others, limitMs / wait.paceMs);
    if (!hasServed && !isShard && isOnlyFault() && this.isTakeoverClaimed(others)) {
      const furtherMs = this.options.isLive === true ? absenceLimits.usualMs : undefined;
      hasServed = (yield* progress.demandAfter(others, awayMs(), furtherMs)) !== undefined;
      if (!isOnlyFault()) progress.stall = undefined;
    }
    if (!hasServed) {
      this.vain++;
      return null;
    }
    const servedMs = awayMs();
    const leastMs = Math.min(limitMs, Math.max(wait.paceMs, timerMargin * this.longestMs));
    this.longestMs = Math.max(this.longestMs, servedMs);
    yield* wait.service(others, 1);
    yield* wait.elapse(Math.max(0, leastMs - awayMs()) / wait.paceMs);
    return servedMs;
  }

  /** Whether another node took a key of the absent one. Without a key to try, that cannot be seen, but gets its time. */
  private *awaitHeir(stage: Stage, { node, limitMs, key }: Turn): Waits<boolean> {
    if (key !== undefined)
      return (yield* this.run.progress.awaitService(stage.except(node), limitMs, key)) !== undefined;
    yield* sleep(this.run.port, limitMs);
    return false;
  }

  /**
   * A node with waiting writes hears the others before they hear it. It then learns that it was replaced and what they have
   * committed in one step, instead of stepping down first. What it sent meanwhile arrives afterwards.
   */
  private *bringBack(stage: Stage, node: NodeId, away: StartedFault): Waits {
    if (away.fault !== 'partition' || !this.run.clients.isWaiting) return yield* stage.stop(away);
    const mute = yield* stage.start([away.fault], { from: [node], to: stage.except(node), mode: 'hold' });
    yield* stage.stop(away);
    yield* stage.wait.briefly(0.5);
    yield* stage.stop(mute);
  }

  /** A node that the others had to replace gets as long to find its place again. */
  private *awaitReturn(stage: Stage, neededMs: number): Waits {
    const { clients, port } = this.run;
    const { wait } = stage;
    yield* awaitRestarts(this.run);
    yield* wait.elapse(Math.max(1, Math.min(neededMs, absenceLimits.returnMs) / wait.paceMs));
    // A write that the node has turned away would otherwise be retried there until the wait is over.
    if (this.options.isLive === true) stage.releaseClients();
    yield* wait.until(() => !clients.isWaiting, Math.min(2, absenceLimits.returnMs / wait.paceMs));
    clients.endWaiting(port.nowNs);
    stage.releaseClients();
  }

  private isKnownToBeVain(node: NodeId): boolean {
    const { config } = this.options;
    const isNeeded = config.submission?.manifest.random?.needs?.includes(node) === true;
    return isNeeded || !this.canAskOthers(node);
  }

  /** False if clients write only at this node, so that no write could show a takeover. */
  private canAskOthers(node: NodeId): boolean {
    return this.options.profile?.writesAtFirst !== true || this.run.entrances[0] !== node;
  }

  private isTakeoverClaimed(others: readonly NodeId[]): boolean {
    const { faults, progress } = this.run;
    const { description, config, awaitsCatchUp } = this.options;
    const isElected = description.leadership.value === 'elected';
    const isWhole = faults.down.length === 0 && others.length + 1 === config.nodes;
    return isElected && isWhole && awaitsCatchUp === true && progress.isDemandedOf(others);
  }
}
