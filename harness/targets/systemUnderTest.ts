/**
 * The interface between the engine and the system under test: a reference model, a submission, a Maelstrom program or
 * a database. Code outside a target uses these capabilities and never branches on the kind of target.
 */
import type { NodeId } from '../base/ids.ts';
import type { Claim } from '../contract/claim.ts';
import type { Observed } from '../contract/evidence.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import type { Phrase } from '../contract/messages/index.ts';
import type { OptionValues, System } from '../contract/system.ts';
import type { ActionKind } from '../contract/action.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { NetworkKind, RunConfig } from '../contract/config.ts';
import type { Op } from '../contract/event.ts';
import type { Problem, Results } from '../contract/results.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { InvariantCheck, StateSource } from '../contract/state.ts';
import type { Run } from '../contract/runtime.ts';
import type { SystemDescription } from '../contract/systemDescription.ts';
import type { Workload } from '../generator/workload.ts';
import type { RunPaths } from '../store/runFolder.ts';
import type { RunnerOptions } from '../run/runnerOptions.ts';
import type { Isolation, VirtualProgram } from '../guests/transport.ts';
import type { Protocol } from '../wire/decoding.ts';
import type { BypassListener, BypassWatch } from '../runtime/process/bypass/bypassWatch.ts';
import type { CaptureFile } from '../runtime/process/capture/captureFile.ts';
import type { RunJob } from '../runtime/process/job.ts';
import type { Endpoint, GrpcService, NodeClient } from '../runtime/process/nodeClient.ts';
import type { ProcessCluster } from '../runtime/process/processCluster.ts';
import type { ClusterWatcher, DrivenCluster } from '../runtime/process/processDriver.ts';
import type { NodeAccess } from '../contract/injection.ts';

/** Validation methods throw UsageError. */
export interface SystemUnderTest<Model extends System = System> {
  /** The system's options, claims and workloads. */
  readonly model: Model;
  /** The model whose workloads and directed tests apply. For a submission, the reference model that it names. */
  readonly baseModel: System;
  /** The user's settings, with this system's defaults filled in. */
  readonly settings: RunSettings;
  /** The network of its real processes. */
  readonly network: NetworkKind;
  /** A runtime decides from this which faults it can inject. */
  readonly access: NodeAccess;
  /** Set if `model` is the system's actual implementation, so that it can also run in the simulator. */
  readonly isSimulatable?: true;
  /**
   * Set if the system must tolerate duplicated messages. Other programs may rely on TCP never delivering duplicates.
   */
  readonly toleratesDuplicates?: true;
  /** Set if a campaign must give it at least as many clients as nodes. */
  readonly needsClientPerNode?: true;
  /** Set for a test from `defineReplicas`. */
  readonly isLibrary?: true;
  /** Set if the simulator's profiles must choose among these faults. */
  readonly onlyFaults?: readonly string[];
  /** Set for a program that is told all its peers, and for which nothing states a size. */
  readonly countsPeers?: true;
  /** Set if a default campaign also runs the directed tests that its claim calls for. */
  readonly hasOpeningTests?: true;
  /** Set if Ordeal does not start the nodes: the address and port of each. */
  readonly runsAt?: readonly string[];
  /** Set if `--host-faults` applies. */
  readonly hasHosts?: true;
  /** How long a node may take to start. Extends the run's deadline. */
  readonly startupMs?: number;
  /** The optional operations that the system is known to implement. Default: every operation in its profile. */
  readonly offered?: readonly ActionKind[];
  /** What a verdict takes on trust from the user's settings, one sentence each. */
  readonly assumptions?: readonly Phrase[];
  /** Set if its nodes serve their state. */
  readonly state?: StateSource | undefined;

  /** The system's client API. */
  profile(options: OptionValues): ApiProfile;
  /** For a system that provides its own workload or checkers. `builtIn` selects the workload in the default way. */
  workloadFor?(requested: string | undefined, builtIn: () => Workload): Workload;
  /** The cluster size, if the options determine it. */
  requiredNodes?(options: OptionValues): number | undefined;
  /** The values of options that a benchmark compares by default, in every combination. */
  readonly compared?: ((nodes: number) => ComparedOptions) | undefined;
  validateSize?(nodes: number): void;
  validateFaults?(faults: readonly string[]): void;
  /** Overrides the claim of `model`, for claims that depend on the workload. */
  claimFor?(options: OptionValues, workload: string): Claim;
  /** The guarantee to check by default, if it differs from the claim. */
  defaultGuarantee?(options: OptionValues, workload: string): Guarantee | null;
  /** Adjusts a fault schedule to match the behaviour of the system's network. */
  adaptSchedule?(schedule: readonly ScheduleEntry[], nodes: number): readonly ScheduleEntry[];
  /** The fields of config.json that identify the system. `describeTarget` reads them back. */
  describe(options: OptionValues, workload: string, nodes: number): TargetFields;

  /** Resolves once all nodes are ready. If they fail to start, stops everything and throws ProgramError. */
  start(config: RunConfig, context: StartContext): Promise<RunningSystem>;
  /** Prepares a user's program to run in virtual time. */
  virtual?(isolation?: Isolation): Promise<VirtualProgram>;
  /** The protocols to decode in the message log, besides HTTP. Default: gRPC, with numbered fields. */
  readonly peerProtocols?: () => Promise<readonly Protocol[]>;
  /** Overrides for the runner: timeouts, a fixed leader, and the subset of nodes that clients use. */
  runnerOptions?(config: RunConfig): Pick<RunnerOptions, 'timings' | 'leader' | 'entrances' | 'quietMs'>;
  /** For programs that might not implement their declared protocol. */
  preflight?(run: Run, plan: RunPlan, paths: RunPaths): Preflight;
  /** Caveats that apply to any run with this configuration. */
  warnings?(config: RunConfig): readonly Phrase[];
  /** Adds target-specific metrics to the results. */
  extendResults?(
    results: Results,
    run: { readonly config: RunConfig; readonly interrupted: boolean },
  ): Results;
}

export type ComparedOptions = Readonly<Record<string, readonly (string | number)[]>>;

export type TargetFields = Partial<Pick<RunConfig, 'bug' | 'submission' | 'system' | 'maelstrom'>>;

/** Everything about a run that is decided before it starts. */
export interface RunPlan<Model extends System = System> {
  /** The system's definition. It supplies defaults and code, and `description` what is known about this run's system. */
  readonly model: Model;
  readonly description: SystemDescription;
  readonly workload: Workload;
  readonly config: RunConfig;
  readonly profile: ApiProfile;
}

export interface StartContext {
  /** The folder for the nodes' data and logs. */
  readonly folder: string;
  readonly signal: AbortSignal;
  /** Runs a job on the host's network, which a build needs. Present only inside namespaces, which have no route out. */
  readonly runOnHost?: RunJob | undefined;
  /** Receives what crosses the links between nodes. */
  readonly capture?: CaptureFile | undefined;
  /** Watches the processes from before their first start. */
  readonly watcher?: ClusterWatcher | undefined;
  /** Set if the caller decides when the nodes' data goes, with `removeData`. By default, `close` removes it. */
  readonly defersRemoval?: true;
  /** Whether the caller wants `invariantCheck`. Recording for it slows the nodes a little. */
  readonly checksInvariants?: boolean;
}

/** Usually a `ProcessCluster`. Differs if the target extends the cluster's actions or did not start the nodes. */
export type RunningCluster = DrivenCluster &
  Pick<ProcessCluster, 'nodes' | 'url' | 'traffic' | 'applied'> &
  Partial<Pick<ProcessCluster, 'listensOn'>> &
  Pick<Observed, 'hasListedLinks'>;

export interface RunningSystem {
  readonly cluster: RunningCluster;
  /**
   * Returns a client, which the caller must close. Maelstrom programs and databases return the same client every
   * time.
   */
  connect(): Promise<NodeClient>;
  /** A node's address as the nodes know it, if that may differ from its endpoint. */
  readonly knownAs?: (node: NodeId) => Endpoint;
  /** Set if the program has a `proto`, and a test function may call it. */
  readonly grpc?: GrpcService | undefined;
  /** Set if its nodes could get around the run's network faults. Stop the watch before `warnings`. */
  watchLinks?(onBypass: BypassListener): BypassWatch;
  /** Set if the nodes that are down after a run may be started again, to find out why. */
  downNodes?(): ProcessCluster['down'];
  /** Problems noticed during the run. Call it before `close`. */
  warnings?(): Promise<readonly Phrase[]>;
  /** Set if the nodes record every change of their state. Use it before `close`. */
  readonly invariantCheck?: InvariantCheck;
  close(): Promise<void>;
  /** After `close`: removes the nodes' data, unless it is of use even after a pass. */
  removeData?(): Promise<void>;
}

export interface Preflight {
  /** Wraps the original run, and ends it early if its history would be uncheckable. */
  readonly run: Run;
  /** Whether `diagnose` will find nothing, however the run goes on. */
  readonly isSatisfied?: (history: readonly Op[]) => boolean;
  /** Why the history cannot be checked, or null if it can. Call it when the run has ended. */
  diagnose(history: readonly Op[], cluster: Pick<RunningCluster, 'url'>): Problem | null;
}
