/**
 * A workload defines which operations are generated, how they map to requests and their responses to completions, and
 * which checkers analyse the history. Each workload is one file in workloads/.
 */
import { nodeId, type NodeId } from '../base/ids.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import type { OptionValues } from '../contract/system.ts';
import type { Sessions, ConvergenceTiming } from '../contract/claim.ts';
import type { Prng } from '../base/prng.ts';
import type { Json } from '../base/json.ts';
import type { Checker } from '../checkers/checker.ts';
import { specNamed } from '../specs/index.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import type { Op } from '../contract/event.ts';
import type { EdgeCase } from './edgeCase.ts';
import type { Generator, Invocation } from './generator.ts';
import type { Action, ActionKind, Service } from '../contract/action.ts';

export interface WorkloadOptions {
  readonly nodes: number;
  /** The current nodes, if they are no longer n1 to n<nodes>. */
  readonly members?: readonly NodeId[];
  readonly concurrency: number;
  /** How processes choose nodes (default: roaming). */
  readonly sessions?: Sessions;
  /** The system's convergence claim. If set, the final reads poll every node until all agree. */
  readonly converges?: ConvergenceTiming;
  /** How many times longer than usual the system needs to recover (default: 1). */
  readonly stretch?: number;
  /** The service's capabilities (default: all). */
  readonly service?: Service;
  /** The system's options, some of which may affect the workload. */
  readonly options?: OptionValues;
}

/** The nodes to which requests may be sent. */
export function nodesOf({ nodes, members }: Pick<WorkloadOptions, 'nodes' | 'members'>): readonly NodeId[] {
  return members ?? Array.from({ length: nodes }, (_, index) => nodeId(index + 1));
}

/** The state of a key when its final reads start. */
export interface UsedKey {
  readonly key: string;
  /** How many operations on it ended in `info`: any of them may still take effect. */
  readonly crashes: number;
  /** The workload left it alone after a fault, so the final reads must include it (sparedKeys.ts). */
  readonly isSpared?: boolean;
}

export interface Workload {
  readonly name: string;
  readonly meaning: string;
  generator(options: WorkloadOptions): Generator;
  /** Whether a replayed operation may be invoked after these acknowledged ones. By default it always may. */
  readonly precondition?: (invocation: Invocation, acknowledged: readonly Op[]) => boolean;
  /** Its operations are valid only in response to earlier outcomes, so a recorded list of them cannot be replayed. */
  readonly isAdaptive?: true;
  /** True if faults must not take keys out of use (sparedKeys.ts). Adaptive workloads always keep theirs. */
  readonly keepsKeys?: boolean;
  /** Alternative sets of required actions. The service must support every action in at least one set. */
  readonly needs: readonly (readonly ActionKind[])[];
  /** Further actions, which it generates if the service supports them. */
  readonly optional?: readonly ActionKind[];
  /**
   * Explains why this workload would report false violations for a correct service with these capabilities and
   * claims. Returns null, or is absent, if it would not.
   */
  whyUnsound?(service: Service, claims: readonly Guarantee[]): string | null;
  /**
   * The final reads, which run after all faults are healed. `keys` are the keys that the main generator used, in
   * order of first invocation.
   */
  finalGenerator(options: WorkloadOptions, keys: readonly UsedKey[]): Generator;
  /** Scripts with inputs that the generator avoids. */
  readonly edgeCases?: readonly EdgeCase[];
  /** The time that the final operations need beyond that of ordinary final reads. */
  readonly finalMs?: number;
  /** The action for an operation, or the first of several. */
  action(invocation: Invocation, service?: Service): Action;
  /**
   * For an operation that takes several actions because the service cannot perform it atomically: the next action,
   * given the results so far (at least one), or null when done. It is sent to the node that returned the last result.
   */
  nextAction?(invocation: Invocation, results: readonly Json[], service?: Service): Action | null;
  /**
   * The value of the `ok` completion (such as the value read, or the completed txn), from the last action's result.
   */
  completed(invocation: Invocation, result: Json, results?: readonly Json[]): Json;
  /** False for an operation that can succeed without writing anything, although its spec does not list it as a read. */
  readonly mayWrite?: (invocation: Invocation) => boolean;
  /** The keys of an operation that has no single `key`, such as a transaction. */
  keysOf?(invocation: Invocation): readonly string[];
  /** Those of `keysOf` that the operation writes. */
  writtenKeysOf?(invocation: Invocation): readonly string[];
  /** The checker for a level, or null if this workload cannot check it. */
  checker(level: Guarantee): Checker | null;
  /** The levels to check instead of a claim that this workload cannot check (default: the strongest that it can). */
  readonly standIns?: readonly Guarantee[];
  /**
   * Whether its checks are the usual test of a level that it has no checker for, so that a user's test may name that level.
   * Default: no.
   */
  readonly isTestOf?: (level: Guarantee) => boolean;
  /** Checkers that run regardless of the model's claims (no invented values, one leader per term …). */
  readonly always: readonly Checker[];
  /**
   * Checkers for what a level implies for this data type. Each runs when its level, or a stronger one, is checked.
   * Those under `own` run if nodes claim to reflect the writes that they acknowledged themselves, and those under
   * `own-eventually` if they may take time to. Those under `siblings` run if concurrent values are claimed to coexist until a client has seen them.
   */
  readonly entails?: Readonly<
    Partial<Record<Guarantee | 'own' | 'own-eventually' | 'siblings', readonly Checker[]>>
  >;
  /** The name of the sequential spec for its operations. */
  readonly spec: string;
  /** Set if a user's function takes the place of the operations. Only `always` is then checked. */
  readonly isTestFunction?: true;
  /** Set if `always` has checkers from a user's test. */
  readonly hasUserCheckers?: true;
  /** Set for the workload of a user's test, whose spec, if any, is not in the registry. */
  readonly custom?: {
    readonly spec: SequentialSpec | undefined;
    /** Generates a key's operation at this index, for benchmarks, which do their own pacing. */
    readonly generate: (prng: Prng, index: number, key: string) => Invocation;
  };
}

export function specOfWorkload({
  spec,
  custom,
}: Pick<Workload, 'spec' | 'custom'>): SequentialSpec | undefined {
  return custom === undefined ? specNamed(spec) : custom.spec;
}
