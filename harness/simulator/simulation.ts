/** One simulated run: a cluster, the run that drives it, and the hash of its trace. A pure function of its setup. */
import type { NodeId } from '../base/ids.ts';
import type { NodeModel } from '../../nodes/kernel/model.ts';
import type { FunctionPort } from '../contract/functionCalls.ts';
import { isDoubt } from '../contract/doubts.ts';
import { inEnglish, message, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { OptionValues } from '../contract/system.ts';
import type { Prng } from '../base/prng.ts';
import type { NodeEvent, Protocol } from '../../nodes/kernel/protocol.ts';
import { rosterOf } from '../contract/roster.ts';
import { edgeCaseEvent, type Op } from '../contract/event.ts';
import type { InternalFailure } from '../contract/results.ts';
import type { Report, Run } from '../contract/runtime.ts';
import { type ClusterObserver, SimCluster } from './cluster.ts';
import type { HostFlaw } from './flaws.ts';
import { type InvariantWatch, watchInvariants } from './invariants.ts';
import type { Personality } from './personality.ts';
import { Scheduler } from './scheduler.ts';
import type { Trace } from './trace.ts';
import { TraceHash } from './traceHash.ts';
import type { VirtualCluster } from './virtualCluster.ts';
import { SimDriver } from './simDriver.ts';
import { WatcherFeed } from './watcherFeed.ts';
import type { NodeView } from '../contract/watcher.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { FileStatements } from '../contract/source.ts';
import type { DiskFailure } from '../contract/diskTrouble.ts';

export interface RunSetup {
  readonly run: Run;
  /** Abandons a program's run once its history has shown what the caller wants to know. */
  readonly isEnough?: (history: readonly Op[]) => boolean;
  readonly personality: Personality;
  /** The source of all randomness in the cluster and its network. */
  readonly prng: Prng;
  /** A run that is not over by then is stuck. */
  readonly limitMs: number;
  /** Records what happens, for a report. It does not change the run. */
  readonly trace?: Trace | undefined;
  /** Skips invariants and the hash, which latency measurements do not need. */
  readonly isUnmonitored?: true;
  readonly callLimit?: CallLimit | undefined;
  /** The run is abandoned after this many messages beyond the allowance of ../guests/storm.ts. By default, never. */
  readonly excessMessagesMax?: number | undefined;
  readonly stormLimit?: StormLimit | undefined;
  /** The CPU time for one step of a Python or JavaScript node, in place of that in ../guests/watchdog.ts. */
  readonly stepCpuMs?: number | undefined;
  /** For the run of a test function. It is called once the cluster exists. */
  readonly hostFunction?: ((simulation: Simulation) => FunctionPort | undefined) | undefined;
  /** Gets the time on the run's clock before each event. It must not change the run. */
  readonly onStep?: ((nowNs: number) => void) | undefined;
}

/**
 * The work that all guests may do before the run is abandoned. Its unit is a *call*: one step of a guest, or one system call of a
 * compiled program. The allowance grows with each virtual second.
 */
export interface CallLimit {
  readonly atStart: number;
  readonly perSecond: number;
}

/** The messages between nodes after which a run is abandoned (../guests/lastingStorm.ts). */
export interface StormLimit {
  /** What one direction of a link may carry in each virtual second. */
  readonly perLink: number;
  /** The same while no operation succeeds, unless it carried more while they did. */
  readonly perLinkInOutage: number;
  /** How many messages may go beyond either. */
  readonly surplus: number;
}

export interface SimulationSetup extends RunSetup {
  readonly model: NodeModel;
  readonly options: OptionValues;
  readonly bug: string | null;
  readonly flaw?: HostFlaw;
  readonly nodes: readonly NodeId[];
  /** Receives each status of a node once it is durable. */
  readonly onStatus?: ClusterObserver['released'] | undefined;
}

export interface Simulated extends Recorded {
  readonly probes: Readonly<Record<string, number>>;
  /** Events that nodes handled. */
  readonly steps: number;
  readonly hash: string;
  /** What a user's program ran of its own files. */
  readonly statements?: readonly FileStatements[];
  /** Whether some node was simulated only at its system calls. */
  readonly isNative?: true;
  /** Whether printing can change the timing of some node, unless the run has `hasFreeOutput`. */
  readonly timesOutput?: true;
  /** The work of a user's program, as `CallLimit` counts it. */
  readonly calls?: number;
  /** It was abandoned for its `callLimit`. */
  readonly isOverCallLimit?: true;
  /** What was seen, if it was abandoned in a storm of requests or threads. */
  readonly storm?: Phrase;
  /** As in ../guests/lastingStorm.ts. Only for a run with a `stormLimit` that was ended early. */
  readonly workingRate?: number;
  /** What the user should know whatever the verdict. */
  readonly caveats?: readonly Phrase[];
  /** When its epilogue began, if it failed or was abandoned after that. */
  readonly epilogueFromNs?: number;
  /** For a user's program, even if `failure` is something else: the stall that ended the run, and each broken invariant. */
  readonly stall?: InternalFailure;
  readonly brokenInvariants?: readonly InternalFailure[];
  /** How much virtual time it took. */
  readonly timeNs: number;
}

/** Thousands of times the event rate of a busy cluster. Only a loop in which no time passes reaches it. */
const eventsPerMsMax = 50;

/** A run that neither finished nor failed within its limit: a bug in the harness, not in the system under test. */
export class StuckRun extends Error {
  override name = 'StuckRun';
}

/** The caller runs it step by step, so that users' programs can settle their promises in between. */
export class Simulation<Cluster extends VirtualCluster = VirtualCluster> {
  readonly scheduler = new Scheduler();
  readonly hash = new TraceHash();
  readonly probes = new Map<string, number>();
  steps = 0;
  /** The guests' work, as `CallLimit` counts it. */
  calls = 0;
  failure: InternalFailure | null = null;
  /** Why a reference model's invariants were not checked to the end. */
  whyUnchecked: Phrase | undefined;
  readonly cluster: Cluster;
  readonly feed: WatcherFeed | undefined;
  private readonly run: Run;
  private readonly limitMs: number;
  private readonly driver: SimDriver;
  private readonly onStep: RunSetup['onStep'];
  private beforeEpilogue: Simulated | undefined;

  constructor(setup: RunSetup, createCluster: (simulation: Simulation) => Cluster) {
    const { run, limitMs, trace, isUnmonitored } = setup;
    this.limitMs = limitMs;
    this.run = run;
    this.onStep = setup.onStep;
    this.feed =
      run.watcher && new WatcherFeed(run.watcher, this.scheduler, () => this.report({ kind: 'wake' }));
    this.cluster = createCluster(this);
    this.cluster.network.watcher = this.feed;
    this.driver = new SimDriver(run, this.cluster, this.scheduler, (op) => {
      if (isUnmonitored !== true) this.hash.value(op.assumed === undefined ? op : unmarked(op), 4);
    });
    this.driver.trace = trace;
    trace?.attach(this.scheduler, this.driver);
    this.driver.start(setup.hostFunction?.(this));
  }

  /** The history so far. */
  get history(): readonly Op[] {
    return this.driver.history;
  }

  get isOver(): boolean {
    return this.driver.isFinished || this.failure !== null;
  }

  /** On the run's clock. */
  get nowNs(): number {
    return this.driver.nowNs;
  }

  /** Tells the run something that none of its commands asked for. */
  report(report: Report): void {
    this.driver.report(report);
  }

  /** Handles the next event. Throws StuckRun. */
  step(): void {
    const { scheduler, limitMs } = this;
    this.onStep?.(this.nowNs);
    if (this.run.isInEpilogue === true) this.beforeEpilogue ??= this.recorded();
    if (!scheduler.step()) throw new StuckRun('the run has not finished, but no events are scheduled');
    if (scheduler.count > limitMs * eventsPerMsMax)
      throw new StuckRun(`the run has not finished after ${limitMs * eventsPerMsMax} events`);
    if (scheduler.nowUs > limitMs * 1000) throw new StuckRun(`the run has not finished after ${limitMs} ms`);
  }

  /** Ends the run. Only the first failure counts. */
  fail(kind: string, node: NodeId, explanation: Phrase): void {
    if (this.failure !== null) return;
    this.failure = withCoded({ kind, node, timeNs: this.driver.nowNs, explanation });
    this.hash.text(kind);
    this.hash.text(inEnglish(explanation));
  }

  result(): Simulated {
    const { caveats: ofRun = [] } = this.run;
    const unchecked = this.whyUnchecked === undefined ? [] : [this.whyUnchecked];
    const warnings = [...ofRun.filter(isDoubt), ...unchecked];
    const caveats = [...ofRun, ...unchecked];
    return {
      ...this.recorded(),
      ...(warnings.length > 0 && { warnings }),
      ...(caveats.length > 0 && { caveats }),
    };
  }

  private recorded(): Simulated {
    const { driver, steps, beforeEpilogue } = this;
    const failure = this.failure ?? this.run.stall ?? null;
    const hasFoundNothing = failure === null && driver.history.at(-1)?.f !== edgeCaseEvent;
    if (beforeEpilogue !== undefined && hasFoundNothing && driver.isFinished) return beforeEpilogue;
    const { history, nowNs: timeNs } = driver;
    const probes = Object.fromEntries(this.probes);
    const { applied, network } = this.cluster;
    const observed = {
      ordered: {},
      ...this.run.observed,
      applied: applied.counts,
      linkMessages: network.sentCount,
    };
    const result = { history, failure, observed, probes, steps, hash: this.hash.digest(), timeNs };
    return beforeEpilogue === undefined ? result : { ...result, epilogueFromNs: beforeEpilogue.timeNs };
  }
}

/** A reference model before its first step. */
export function startSimulation(setup: SimulationSetup): Simulation<SimCluster> {
  return new Simulation(
    setup,
    (sim) => new SimCluster({ scheduler: sim.scheduler, flaw: null, ...setup }, new Monitor(setup, sim)),
  );
}

/** Runs a reference model to the end. */
export function simulate(setup: SimulationSetup): Simulated {
  const simulation = startSimulation(setup);
  while (!simulation.isOver) simulation.step();
  return simulation.result();
}

function viewOf(model: NodeModel, node: NodeId, status: unknown): NodeView {
  const { commitField } = model;
  const known = model.leader(status);
  return {
    isLeader: known?.leader === node,
    term: known?.term ?? 0,
    commit: commitField === undefined ? undefined : (status as Record<string, number>)[commitField],
    describe: () => model.describe?.status(status) ?? JSON.stringify(status),
  };
}

/** A run is the same whether its refusals are assumed or stated, and so is its hash. */
function unmarked({ assumed: _, ...op }: Op): Op {
  return op;
}

/** Counts and hashes the steps of protocol cores, and checks their invariants. */
class Monitor implements ClusterObserver {
  private watch: InvariantWatch | null;
  private readonly simulation: Simulation;
  private readonly model: NodeModel;
  private readonly fronts: readonly NodeId[];
  private readonly trace: Trace | undefined;
  private readonly onStatus: SimulationSetup['onStatus'];

  constructor(
    { model, options, nodes, isUnmonitored, trace, onStatus }: SimulationSetup,
    simulation: Simulation,
  ) {
    this.model = model;
    this.fronts = rosterOf(model, options, nodes.length).fronts;
    this.watch = isUnmonitored ? null : watchInvariants(model, { nodes, fronts: this.fronts });
    this.simulation = simulation;
    this.trace = trace;
    this.onStatus = onStatus;
  }

  stepping(node: NodeId, event: NodeEvent<Protocol>): void {
    const { simulation } = this;
    simulation.steps++;
    if (this.watch === null) return;
    const { hash, scheduler } = simulation;
    hash.number(scheduler.nowUs);
    hash.text(node);
    hash.value(event, 5);
  }

  released(node: NodeId, incarnation: number, status: unknown): void {
    if (this.simulation.failure !== null || this.watch === null) return;
    this.trace?.state(node, status);
    this.onStatus?.(node, incarnation, status);
    if (!this.fronts.includes(node)) this.simulation.feed?.onView(node, viewOf(this.model, node, status));
    const violation = this.watch(node, incarnation, status);
    if (violation !== null) this.simulation.fail(violation.name, node, violation.explanation);
  }

  /** The invariants assume that disks last. */
  erased(): void {
    if (this.watch === null) return;
    this.watch = () => null;
    if (this.model.invariants.length > 0) this.simulation.whyUnchecked = message('model-invariants-ended');
  }

  diskFailed(node: NodeId, failure: DiskFailure): void {
    this.simulation.report({ kind: 'disk-failed', node, failure });
  }

  probe(name: string): void {
    const { probes } = this.simulation;
    probes.set(name, (probes.get(name) ?? 0) + 1);
  }

  failed(node: NodeId, error: unknown): void {
    const why = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
    this.simulation.fail('crash', node, message('core-threw', { node, why }));
  }
}
