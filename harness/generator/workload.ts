/**
 * A workload: which operations are generated, how each becomes a request and its answer a completion, and which
 * checkers judge the history. One file a workload, in workloads/.
 */
import { nodeId, type NodeId } from '../../nodes/kernel/ids.ts';
import type { Guarantee, OptionValues, Sessions, Settling } from '../../nodes/kernel/model.ts';
import type { Prng } from '../../nodes/kernel/prng.ts';
import type { Json } from '../../nodes/kernel/wire.ts';
import type { Checker } from '../checkers/checker.ts';
import { specNamed } from '../specs/index.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import type { Op } from '../contract/event.ts';
import type { Generator, Invocation } from './generator.ts';
import type { Action, ActionKind, Service } from '../contract/action.ts';

export interface WorkloadOptions {
  readonly nodes: number;
  /** The nodes that there are, if they are not n1 to n<nodes> any more. */
  readonly members?: readonly NodeId[];
  readonly concurrency: number;
  /** How processes choose nodes (default: they roam). */
  readonly sessions?: Sessions;
  /** What the claim says of convergence: then the final reads ask every node until all agree. */
  readonly converges?: Settling;
  /** What the service can do (default: everything). */
  readonly service?: Service;
  /** The options of the system, some of which may shape the workload. */
  readonly options?: OptionValues;
}

/** The nodes that may be asked. */
export function nodesOf({ nodes, members }: Pick<WorkloadOptions, 'nodes' | 'members'>): readonly NodeId[] {
  return members ?? Array.from({ length: nodes }, (_, index) => nodeId(index + 1));
}

/** What is known of a key when its final reads begin. */
export interface UsedKey {
  readonly key: string;
  /** How many operations on it ended in `info`: any of them may still take effect. */
  readonly crashes: number;
}

export interface Workload {
  readonly name: string;
  readonly meaning: string;
  generator(options: WorkloadOptions): Generator;
  /** Whether a replayed operation may be invoked after these acknowledged ones. By default it always may. */
  readonly precondition?: (invocation: Invocation, acknowledged: readonly Op[]) => boolean;
  /** Its operations are valid only in response to earlier outcomes, so a recorded list of them cannot be replayed. */
  readonly isAdaptive?: true;
  /** The kinds of actions that it takes: one of these lists must be known to the service. */
  readonly needs: readonly (readonly ActionKind[])[];
  /** Why a service that can do this and claims that would look wrong though it is right; null, or absent, where none would. */
  misjudges?(service: Service, claims: readonly Guarantee[]): string | null;
  /**
   * Runs after everything is healed: final reads. `keys` are those that the main generator used, in the order of their
   * first invocation.
   */
  finalGenerator(options: WorkloadOptions, keys: readonly UsedKey[]): Generator;
  /** The action of an operation, or its first one. */
  action(invocation: Invocation, service?: Service): Action;
  /**
   * Where a service has no atomic way to do what an operation asks, it takes several actions: what follows the results so
   * far (at least one), at the node that gave the last one; null when all is done.
   */
  following?(invocation: Invocation, results: readonly Json[], service?: Service): Action | null;
  /** The value of the `ok` completion, from the result of its last action (a read value, the txn filled in …). */
  completed(invocation: Invocation, result: Json, results?: readonly Json[]): Json;
  /** The keys that an operation concerns which has no `key`: a transaction. */
  keysOf?(invocation: Invocation): readonly string[];
  /** The checker of a level, or null when this workload cannot judge it. */
  checker(level: Guarantee): Checker | null;
  /** The levels that stand for a claim which this workload cannot judge itself (default: the strongest that it can). */
  readonly standIns?: readonly Guarantee[];
  /** Checkers that judge whatever the model claims (nothing invented, a term has one leader …). */
  readonly always: readonly Checker[];
  /**
   * Checkers of what a level means for these objects in particular. They judge where that level, or one above, is judged;
   * those of `own`, where nodes are claimed to show what they have acknowledged themselves; those of `siblings`, where
   * values are claimed to stand side by side until somebody has seen them.
   */
  readonly entails?: Readonly<Partial<Record<Guarantee | 'own' | 'siblings', readonly Checker[]>>>;
  /** The name of the sequential spec that its operations follow. */
  readonly spec: string;
  /** Set for the workload of a user's test, whose spec is in no registry, if it has one at all. */
  readonly custom?: {
    readonly spec: SequentialSpec | undefined;
    /** The operation with this index on a key, for benchmarks, which do their own pacing. */
    readonly generate: (prng: Prng, index: number) => Invocation;
  };
}

export function specOfWorkload({
  spec,
  custom,
}: Pick<Workload, 'spec' | 'custom'>): SequentialSpec | undefined {
  return custom === undefined ? specNamed(spec) : custom.spec;
}
