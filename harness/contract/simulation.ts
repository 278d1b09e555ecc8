/** The options and the result of the library's `simulate`. */
import type { StoredExplanation } from './explanation.ts';
import type { RunSettings, RunTestOptions } from './runOptions.ts';
import type { Validity } from './verdict.ts';

/** The options that mean the same as in `runTest`. */
export const sharedOptionNames = [
  'seed',
  'timeLimit',
  'set',
  'nodes',
  'workload',
  'guarantee',
  'concurrency',
  'rate',
  'faults',
  'faultInterval',
  'tornWrites',
  'schedule',
  'latency',
  'out',
  'signal',
] as const;

type SharedName = Exclude<(typeof sharedOptionNames)[number], 'concurrency'>;

interface CampaignFields {
  /** How many seeds to run. Default: 100. */
  readonly seeds?: number;
  readonly concurrency?: number;
  /**
   * The mix of faults, as `NAME` or `NAME@RELEASE`. A seed belongs to its release, so naming another one gives a warning.
   * Default: each in turn.
   */
  readonly profile?: string;
  /** Worker processes. Default: one per core. */
  readonly jobs?: number;
  /** Whether the failure is shrunk. Default: true. */
  readonly shrink?: boolean;
}

/** The flags of `ordeal sim`, in camel case. */
export interface SimulateOptions extends CampaignFields, Pick<RunTestOptions, SharedName> {}

/** The same after validation, as plain JSON. */
export interface SimulateSettings extends CampaignFields, Pick<RunSettings, Exclude<SharedName, 'signal'>> {
  readonly system: string;
}

/** The run of a failure that was stored. */
export interface StoredSimulation {
  readonly nodes: number;
  readonly faults: number;
  readonly operations: number;
  /** Those of the operations that followed the healing, such as final reads. */
  readonly finalOperations?: number;
  /** The other operations and the faults, if they are few. */
  readonly steps?: readonly string[];
  readonly explanation: string;
  readonly diagnosis?: StoredExplanation;
  /** The command that replays it. */
  readonly repro: string;
}

export interface SimulationFailure {
  readonly seed: number;
  readonly profile: string;
  /** `crash`, or the name of the checker or invariant. */
  readonly kind: string | null;
  readonly explanation: string;
  /** The command that runs the seed again. */
  readonly repro: string;
  /** The run folder, which holds the `shrunk` run or else the `unshrunk` one. */
  readonly folder?: string;
  readonly shrunk?: StoredSimulation;
  readonly unshrunk?: StoredSimulation;
}

/** The main fields of `ordeal sim --json`, with the verdict. */
export interface SimulationResult {
  readonly valid: Validity;
  /** How many seeds ran. The first failure ends a campaign. */
  readonly seeds: number;
  readonly operations: number;
  /** Equal hashes mean identical runs. */
  readonly hash: string;
  readonly failures: readonly SimulationFailure[];
  /** Why the verdict is unknown. */
  readonly reasons: readonly string[];
  /** What the verdict assumes or does not cover. */
  readonly warnings: readonly string[];
  /** The command that runs the campaign again. */
  readonly repro: string;
}

/** The flags of a `sim` command that goes on from a run on real processes. `isolation` is `--sandbox`. */
export interface SimFlags extends Pick<
  RunSettings,
  | (
      | 'model'
      | 'system'
      | 'submission'
      | 'manifest'
      | 'rules'
      | 'maelstrom'
      | 'challenge'
      | 'topology'
      | 'args'
    )
  | ('workload' | 'nodes' | 'latency' | 'set' | 'guarantee' | 'bug')
  | ('faults' | 'tornWrites' | 'timeLimit' | 'schedule')
> {
  readonly isolation?: 'sandbox';
}
