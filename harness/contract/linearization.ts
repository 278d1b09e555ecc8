/** The order in which the operations on one key took effect, as evidence for a report. Operations are invocation indices. */
import type { Validity } from './verdict.ts';

export interface Linearization {
  /** Absent if the spec does not split the history, and for the operations that have no key. */
  readonly key?: string;
  /** True if the order is complete, false if no complete order exists, and unknown if the search stopped early. */
  readonly valid: Validity;
  /** The state before the first step. */
  readonly initial: string;
  /** A legal order that respects real time, with the state after each step. */
  readonly steps: readonly { readonly op: number; readonly state: string }[];
  /**
   * The first operation to complete that no order explains; `steps` has everything that completed before it. `states`
   * are those possible while it ran, or empty if there are too many.
   */
  readonly blocked?: { readonly op: number; readonly states: readonly string[] };
}
