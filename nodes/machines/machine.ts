/**
 * The interface of a replicated state machine. It must be deterministic: the same operations in the same order give
 * the same state and results on every node, so a result may depend only on the state and the operation.
 */
import type { ErrorName } from '../../harness/contract/errors.ts';
import type { Json } from '../../harness/base/json.ts';

export interface StateMachine<Operation, Query, State> {
  /** The error for a request that is invalid in any state, or null. Called before the request is started. */
  rejection(request: Operation | Query): MachineResult | null;
  /** Evaluates a read-only request. */
  query(query: Query): MachineResult;
  /** Returns the result that the operation would have, without applying it. */
  preview(operation: Operation): MachineResult;
  apply(operation: Operation): MachineResult;
  /** The whole state as plain JSON, unaffected by later operations. */
  snapshot(): State;
}

/** One step of a transaction. In the response, reads and pops have their value in place of `null`. */
export type MicroOperation =
  | readonly ['r', string, Json]
  | readonly ['w', string, Json]
  | readonly ['append', string, Json]
  | readonly ['cas', string, readonly [from: Json, to: Json]]
  | readonly ['add', string, number, number]
  | readonly ['pop', string, Json];

/** The result of one SQL statement. */
export interface SqlRows {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Json[])[];
  /** The number of rows changed. */
  readonly changes: number;
}

/** The result of a request. Sessions store it, to return it again for a retry. */
export type MachineResult =
  | { readonly type: 'value'; readonly key: string; readonly value: Json }
  | { readonly type: 'written'; readonly key: string; readonly value: Json }
  | { readonly type: 'txn'; readonly txn: readonly MicroOperation[] }
  | { readonly type: 'sql'; readonly results: readonly SqlRows[]; readonly isSingle: boolean }
  | { readonly type: 'refused'; readonly error: ErrorName; readonly why: string; readonly key?: string };

/** The definite "try again later" error: the request was not started. */
export function unavailable(why: string): MachineResult {
  return { type: 'refused', error: 'temporarily-unavailable', why };
}
