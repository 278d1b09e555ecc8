/** How a model states which nodes its operations need, and which disks hold an acknowledged write. */
import type { NodeId } from '../base/ids.ts';

/** A set of nodes meets this if it has `count` members of every group. Two groups are disjoint, or one contains the other. */
export type Needs = readonly { readonly count: number; readonly of: readonly NodeId[] }[];

/** Applies to a key that has a value and to a new session, once any failover is complete. */
export interface Redundancy {
  /** The nodes that must be up. */
  readonly read: Needs;
  readonly write: Needs;
  /** The disks that hold a write when it is acknowledged. Null if a crash can lose the write although no disk is lost. */
  readonly copies: Needs | null;
  /** Set if it applies only to the operations that these nodes receive. */
  readonly coordinators?: readonly NodeId[];
}

export function anyOf(count: number, nodes: readonly NodeId[]): Needs {
  return [{ count, of: nodes }];
}

/** Every node serves reads and writes alone, and replicates later. */
export function localRedundancy(nodes: readonly NodeId[]): Redundancy {
  const one = anyOf(1, nodes);
  return { read: one, write: one, copies: one };
}
