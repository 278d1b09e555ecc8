/**
 * The interface between the engine and whatever it tests: a reference model, a submission, a Maelstrom program or a database.
 * Code outside a target uses these capabilities and never tests which kind it has.
 */
import type { Claim, Guarantee, OptionValues, System } from '../../nodes/kernel/model.ts';
import type { ActionKind } from '../contract/action.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { NetworkKind, RunConfig } from '../contract/config.ts';
import type { Op } from '../contract/event.ts';
import type { Problem, Results } from '../contract/results.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { Run } from '../contract/world.ts';
import type { Workload } from '../generator/workload.ts';
import type { RunPaths } from '../run/runFolder.ts';
import type { RunnerOptions } from '../run/runnerOptions.ts';
import type { VirtualProgram } from '../runtime/guest/transport.ts';
import type { RunJob } from '../runtime/process/job.ts';
import type { NodeClient } from '../runtime/process/nodeClient.ts';
import type { ProcessCluster } from '../runtime/process/processCluster.ts';
import type { DrivenCluster } from '../runtime/process/processDriver.ts';

/** Methods that validate throw UsageError. */
export interface SystemUnderTest<Model extends System = System> {
  /** Its options, claims and workloads. */
  readonly model: Model;
  /** The model whose workloads and directed tests apply. For a submission, the reference model that it names. */
  readonly baseModel: System;
  /** The user's settings, completed with the defaults of this system. */
  readonly settings: RunSettings;
  readonly network: NetworkKind;
  /** `model` is its actual code, so it also runs in virtual time. */
  readonly isSimulatable?: true;
  /** It must tolerate duplicated messages, which TCP never delivers to other programs. */
  readonly toleratesDuplicates?: true;
  /** How long a node may take to start, where that extends the deadline of a run. */
  readonly startupMs?: number;
  /** The optional operations that it is known to implement. Default: all of its profile. */
  readonly offered?: readonly ActionKind[];

  /** How clients talk to it. */
  profile(options: OptionValues): ApiProfile;
  /** The faults that it claims to survive and that this machine can inject. */
  survivedFaults(options: OptionValues): readonly string[];
  validateFaults(faults: readonly string[], context: FaultContext): void;
  /** For a system that brings its own workload or checkers. `builtIn` makes the default choice. */
  workloadFor?(requested: string | undefined, builtIn: () => Workload): Workload;
  /** The cluster size, where its options determine one. */
  requiredNodes?(options: OptionValues): number | undefined;
  validateSize?(nodes: number): void;
  /** Replaces the claim of `model`, where the claim depends on the workload. */
  claimFor?(options: OptionValues, workload: string): Claim;
  /** The guarantee to check by default, where that is not the claim. */
  defaultGuarantee?(options: OptionValues, workload: string): Guarantee | null;
  /** The schedule as its network will carry it out. */
  adaptSchedule?(schedule: readonly ScheduleEntry[], nodes: number): readonly ScheduleEntry[];
  /** The fields of config.json that identify it. `describeTarget` reads them back. */
  describe(options: OptionValues, workload: string, nodes: number): TargetFields;

  /** Resolves once all nodes are ready. Throws ProgramError if they do not start, and then leaves nothing running. */
  start(config: RunConfig, context: StartContext): Promise<RunningSystem>;
  /** For a user's program: how to run it in virtual time. */
  virtual?(): Promise<VirtualProgram>;
  /** Timeouts that differ from the defaults, the leader if it is fixed, and the nodes that clients use if not all. */
  runnerOptions?(config: RunConfig): Pick<RunnerOptions, 'timings' | 'leader' | 'entrances'>;
  /** For programs that may not speak the protocol that they were declared to. */
  preflight?(run: Run, plan: RunPlan, paths: RunPaths): Preflight;
  /** Caveats that apply to any run with this configuration. */
  warnings?(config: RunConfig): readonly string[];
  /** Adds its own metrics to the results. */
  extendResults?(
    results: Results,
    run: { readonly config: RunConfig; readonly interrupted: boolean },
  ): Results;
}

export type TargetFields = Partial<Pick<RunConfig, 'bug' | 'submission' | 'system' | 'maelstrom'>>;

export interface FaultContext {
  /** Clients talk to proxies in front of the nodes. */
  readonly hasProxies: boolean;
  /** The faults come from a schedule file or a directed test, not from the seed. */
  readonly isScripted: boolean;
}

/** Everything about a run that is decided before it starts. */
export interface RunPlan<Model extends System = System> {
  readonly model: Model;
  readonly workload: Workload;
  readonly config: RunConfig;
  readonly profile: ApiProfile;
}

export interface StartContext {
  /** Receives the nodes' data and logs. */
  readonly folder: string;
  readonly signal: AbortSignal;
  /** Runs a job on the host's network, which a build needs. Present only inside namespaces, which have no route out. */
  readonly runOnHost?: RunJob | undefined;
}

/** A `ProcessCluster`, unless the target adds to its actions or did not start the nodes. */
export type RunningCluster = DrivenCluster & Pick<ProcessCluster, 'nodes' | 'url' | 'traffic'>;

export interface RunningSystem {
  readonly cluster: RunningCluster;
  /** A client, which the caller closes. Maelstrom programs and databases have a single one, and return it each time. */
  connect(): Promise<NodeClient>;
  /** Problems noticed during the run. Call it before `close`. */
  warnings?(): Promise<readonly string[]>;
  close(): Promise<void>;
}

export interface Preflight {
  /** The original run, which now ends early if its history could not be checked. */
  readonly run: Run;
  /** Why the history cannot be checked, or null if it can. Call it when the run has ended. */
  diagnose(history: readonly Op[], cluster: Pick<RunningCluster, 'url'>): Problem | null;
}
