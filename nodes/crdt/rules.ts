/**
 * The protocol's decisions, each a small named function. The core makes these decisions only through the rules, so a
 * planted bug (bugs.ts) just overrides a rule.
 */
import type { Operation, Rejection } from './dataType.ts';
import type { AnyType, State } from './dataTypes.ts';
import type { Entries, Message } from './messages.ts';

/** The state after a local operation, and the delta to journal. */
export interface Applied {
  readonly state: State;
  readonly delta: State;
}

export interface Rules {
  /** Merges another replica's state of an object into the local one. */
  merge(type: AnyType, local: State, remote: State): State;
  apply(type: AnyType, state: State, self: number, operation: Operation): Applied | Rejection;
  /** The local deltas to persist before their operations are acknowledged. */
  deltasToJournal(deltas: Entries): Entries;
  /** An object's state after a restart, given the state recovered from the journal. */
  recovered(state: State, self: number): State;
  /** A replica records a transfer of rights in its own state before it sends the transfer. */
  recordsTransfers: boolean;
  /** The last change that a peer is known to have, after a `sync` to it completes. */
  ackedAfter(kept: number | null, synced: Synced): number | null;
}

export const correctRules: Rules = {
  merge: (type, local, remote) => type.merge(local, remote),
  apply: (type, state, self, operation) => {
    const mutation = type.mutate(state, self, operation);
    if (!('delta' in mutation)) return mutation;
    return { state: type.merge(state, mutation.delta), delta: mutation.delta };
  },
  deltasToJournal: (deltas) => deltas,
  recovered: (state) => state,
  recordsTransfers: true,
  // Responses may be reordered, so the acknowledged position never decreases.
  ackedAfter: (kept, { receipt, through }) => (receipt === 'kept' ? Math.max(kept ?? 0, through) : kept),
};

export type Synced = Extract<Message, { type: 'synced' }>;
