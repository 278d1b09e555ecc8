/** A checker's result, with the evidence for it. */
import { withCoded, type Coded, type Phrase } from './messages/message.ts';
import type { ItemPromise } from './statement.ts';

export type Validity = true | false | 'unknown';

/** Evidence of a violation. */
export interface Anomaly extends Coded {
  /** `non-linearizable`, `lost-update` … */
  readonly kind: string;
  /** Indices of the history's events that prove it, ascending. */
  readonly ops: readonly number[];
  /** A human-readable explanation that names the operations. */
  readonly explanation: string;
  readonly key?: string;
  /** The longest legal prefix, of the key's operations or only of the proof's: invocation indices in order, and the state after each. */
  readonly prefix?: readonly { readonly op: number; readonly state: string }[];
  /** How many earlier steps a long `prefix` leaves out. */
  readonly prefixOmitted?: number;
  /** The events of the smallest sub-history found that the same checker rejects for the same reason. */
  readonly minimal?: readonly number[];
  /** The invocations of the transactions that the explanation calls T1, T2, …, in that order. */
  readonly transactions?: readonly number[];
  /**
   * Set if the transactions contradict each other, so that none of them is the wrong one. Empty if the contradiction is
   * not a single cycle.
   */
  readonly dependencies?: readonly Dependency[];
  /** For an operation that was too slow. */
  readonly seconds?: { readonly took: number; readonly limit: number };
  /** For replicas behind a proxy: the node that was cut off during the later of the two reads. */
  readonly away?: string;
  /** For a value that only Ordeal's probes wrote: their key. */
  readonly probeKey?: string;
  /** For a broken promise: which one, and the invocation that broke it. */
  readonly promise?: Pick<ItemPromise, 'rule' | 'item'> & { readonly op: number };
}

/** Why the transaction invoked at `from` must precede the one invoked at `to`. */
export interface Dependency {
  readonly from: number;
  readonly to: number;
  /** `to` overwrote (`ww`) or read (`wr`) a write of `from`, overwrote what it read (`rw`), or came after it. */
  readonly kind: 'ww' | 'wr' | 'rw' | 'process' | 'realtime';
  readonly key?: string;
}

export interface Verdict extends Coded {
  readonly valid: Validity;
  readonly anomalies: readonly Anomaly[];
  /**
   * For violations without a legal order to show: the index of the last event of the prefix that still passes the
   * check. Adding the next event makes it fail. -1 if it fails at the first event.
   */
  readonly heldUntil?: number;
  /** Why the verdict is unknown, in one sentence. */
  readonly reason?: string;
  readonly stats: Readonly<Record<string, number>>;
}

/** Combines verdicts: false beats unknown, and unknown beats true. An empty list is true. */
export function worst(validities: readonly Validity[]): Validity {
  if (validities.includes(false)) return false;
  return validities.includes('unknown') ? 'unknown' : true;
}

export function unknownVerdict(reason: Phrase): Verdict {
  return withCoded({ valid: 'unknown', anomalies: [], reason, stats: {} });
}
