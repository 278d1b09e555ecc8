/**
 * A witness is a small set of operations that demonstrates a violation. The violation's headline, explanation and
 * diagrams are all derived from the same witness. It is plain data, so it can be described in any language.
 */
import type { Json } from '../../harness/base/json.ts';
import type { Difference } from '../../harness/checkers/objects/difference.ts';
import type { Band } from '../data/bands.ts';
import type { TimedOperation } from '../data/view.ts';

/** A value that a node returned to a read, or accepted in a write. */
export interface Observation {
  /** Undefined in imported histories, which do not record nodes. */
  readonly node: string | undefined;
  readonly value: Json;
  readonly operation: TimedOperation;
}

/** A read that misses a write that it was required to see. */
export interface StaleRead {
  readonly kind: 'stale';
  readonly read: Observation;
  /** The acknowledged write, or an earlier read that already returned its value. */
  readonly newer: Observation;
  /** The write of the stale value, if there is exactly one. */
  readonly overwritten: Observation | undefined;
  /** For sets and lists: `newer.value` is an element that the read lacks. */
  readonly isElement: boolean;
  /**
   * The ordering that required the read to see `newer`. `final` means that the read followed all writes and faults.
   */
  readonly order: 'real-time' | 'session' | 'causal' | 'final';
}

/** A counter value outside the bounds set by the acknowledged and the attempted additions. */
export interface WrongSum {
  readonly kind: 'sum';
  readonly read: Observation;
  readonly side: 'less' | 'more';
  readonly bound: number;
  /** Whether the node's own operations are enough to prove the violation. */
  readonly isLocal: boolean;
  /** For a grow-only counter: a larger value that the same node returned earlier. */
  readonly earlier: Observation | undefined;
  readonly isFinal: boolean;
}

/** Two final reads that differ. */
export interface Divergence {
  readonly kind: 'diverged';
  /** The read at the node that appears to be behind. */
  readonly read: Observation;
  readonly other: Observation;
  /** For sets and lists: the elements of `other` that `read` lacks. */
  readonly missing: readonly Json[];
  /** The elements that only `read` has. */
  readonly extra: readonly Json[];
  /** For long values that lack no element: the first place where `read` and `other` differ. */
  readonly difference: Difference | undefined;
  /** The write that `other` reflects and `read` does not, if it can be identified. */
  readonly write: Observation | undefined;
  /** Set if both reads went through a proxy, and this node was cut off during `read`. */
  readonly away?: string;
}

/** A read of a value that no operation wrote successfully. */
export interface GarbageRead {
  readonly kind: 'garbage';
  readonly read: Observation;
  /** A written value that differs only in type: 1 for "1". */
  readonly written: Json | undefined;
  /** A write of the value that the system reported as failed. */
  readonly rejected: Observation | undefined;
  /** Set if the read returned several values, each of which was written. */
  readonly siblings?: readonly Json[];
  /** Set if Ordeal's probes wrote the value to this other key. */
  readonly probeKey?: string;
}

/** An operation that a directed test expected to succeed, to be rejected, or to find a replica repaired. */
export interface WrongOutcome {
  readonly kind: 'outcome';
  readonly expected: 'success' | 'rejection' | 'repair';
  readonly request: Observation;
  /** Set if it did succeed, but too late. */
  readonly seconds?: { readonly took: number; readonly limit: number };
  /** For a repair: the last update of the key that was acknowledged before the read. */
  readonly update?: Observation;
  /** For a repair: the read failed when it was repeated, so this last result may be from long before the deadline. */
  readonly failsWhenRepeated?: true;
  /** For a repair: the node was read after it had lost its data, to show what its peer has. */
  readonly isErased?: true;
  /** That peer, if the faults identify it. */
  readonly peer?: string | undefined;
}

/** Any other anomaly. The checker's own explanation describes it. */
export interface OtherWitness {
  readonly kind: 'other';
  /** The culprit, then the rest of the checker's proof. */
  readonly observations: readonly Observation[];
  /** For a read that did not return what a directed test expected. It is told like that of an outdated replica. */
  readonly wrongValue?: WrongOutcome;
}

export type Witness = StaleRead | WrongSum | Divergence | GarbageRead | WrongOutcome | OtherWitness;

/** When a witness's value disappeared: between the last observation that had it and the first that lacked it. */
export interface Loss {
  /** The write, or a read that returned its value. */
  readonly had: Observation;
  readonly lacked: Observation;
  /** The crashes between the two. */
  readonly crashes: readonly Band[];
  /** So many partitions lie between the two as well that their timing singles out no crash. */
  readonly spansManyFaults: boolean;
  /** The nodes that are known to have had the value before the witness's read. */
  readonly holders: readonly string[];
  /** The operations that wrote or added a value under the key. */
  readonly writes: readonly Observation[];
  /** Whether no node had the value at the end of the run. */
  readonly isGone: boolean;
  /** Whether any read returned the value, and whether one did so after the witness's read. */
  readonly wasRead: boolean;
  readonly isReadLater: boolean;
}

/** The operations of a witness, culprit first. */
export function observationsOf(witness: Witness): readonly Observation[] {
  switch (witness.kind) {
    case 'stale':
      return [witness.read, witness.newer];
    case 'sum':
      return witness.earlier === undefined ? [witness.read] : [witness.read, witness.earlier];
    case 'diverged':
      return [witness.read, witness.other];
    case 'garbage':
      return witness.rejected === undefined ? [witness.read] : [witness.read, witness.rejected];
    case 'outcome':
      return [witness.request];
    case 'other':
      return witness.observations;
  }
}
