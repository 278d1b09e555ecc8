/**
 * The input of the search for a sequential order: operations grouped into sessions, and the effect of each on the
 * state of its key. States are small integers.
 */
import type { History } from '../../history/columns/history.ts';

/** Returned by `step` if the operation is not allowed in the state. */
export const impossible = -1;

export interface Problem {
  readonly history: History;
  readonly length: number;
  /** Rows in `history.operations`. */
  readonly row: Int32Array;
  readonly session: Int32Array;
  readonly sessionCount: number;
  /** The operations of session s, in order, are `sessionStart[s]` up to `sessionStart[s + 1]`. */
  readonly sessionStart: Int32Array;
  readonly key: Int32Array;
  readonly keyCount: number;
  /** 1 for an operation that never changes the state. */
  readonly observes: Uint8Array;
  /** 1 for an operation that may not have taken effect. It is always the last in its session. */
  readonly isOptional: Uint8Array;
  /** Candidates are tried in ascending order of rank. */
  readonly rank: Int32Array;
  readonly initialState: number;
  /** The state after an operation, or `impossible`. */
  step(id: number, state: number): number;
  /**
   * Present if values are written once. Per operation, the number of the value that it sees, or `none`. The initial
   * value of key k has number `length + 1 + k`, and every other value has the number of its state.
   */
  readonly sees?: Int32Array;
  /** Ordering constraints in addition to session order: `before[i]` must precede `after[i]`. */
  readonly before?: Int32Array;
  readonly after?: Int32Array;
  /** Whether the states have exceeded the memory limit, so that the search must stop. */
  isFull(): boolean;
  /** Formats a state for display. */
  nameOf(state: number): string;
}
