/**
 * The interface of a special case: a class of histories for which linearizability, hard in general, can be decided
 * directly. The checker tries each special case before it searches.
 */
import type { Json } from '../../../base/json.ts';
import type { History } from '../../../history/columns/history.ts';
import type { SequentialSpec } from '../../../specs/spec.ts';

/** The operations on one key, or all operations if keys are not independent. */
export interface Part {
  readonly history: History;
  readonly spec: SequentialSpec;
  /** Rows of `history.operations`, sorted by start, without failed operations and open observers. */
  readonly rows: Int32Array;
  /** The initial state, in the form that the spec's `init` accepts. */
  readonly initial: Json | undefined;
  /** The history is cut short, so some of its open operations did get a response later. */
  readonly isPrefix?: true;
}

/** The result of a special case. A violation includes operations that prove it regardless of all the others. */
export type Decision =
  | { readonly valid: true }
  | {
      readonly valid: false;
      /** As few rows of `history.operations` as could be found, sorted by start. */
      readonly rows: readonly number[];
      /** Explains why the rows conflict. */
      readonly sentence: string;
    };

export interface SpecialCase {
  readonly name: string;
  /** Set if the proof for the whole history is clearer than the proof for its shortest violated prefix. */
  readonly prefersWholeHistory?: true;
  /** Returns undefined if the special case does not apply. O(n log n) in the size of the part's data, plus bounded work. */
  decide(part: Part): Decision | undefined;
}

/** Whether a list, set or queue is initially empty. */
export function startsEmpty({ initial }: Part): boolean {
  return initial === undefined || initial === null || (Array.isArray(initial) && initial.length === 0);
}
