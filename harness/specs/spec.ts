/**
 * A sequential specification: the state machine that a checker steps through. States are immutable JSON-like values,
 * and `step` is pure.
 *
 * With an unknown output, `step` must reach the same state as with a real one, or a state that allows at least as
 * much. Counterexample minimisation relies on this. `footprint`, `pathOf` and `values` must never change a verdict.
 */
import type { Json } from '../base/json.ts';

/** An operation's name and argument. */
export interface Input {
  readonly f: string;
  readonly value: Json;
}

/** The value that an operation read, and the value that it wrote. */
export interface Values {
  readonly seen?: Json;
  readonly left?: Json;
}

/** The value of an `ok` completion, or `unknown` when the operation is open (info, or no completion). */
export type Output = { readonly value: Json } | 'unknown';

/**
 * How an operation accesses its key's value. `read` returns it, `write` replaces it with the invocation's value,
 * `clear` replaces it with null, and `cas` compares and replaces it, given [from, to].
 */
export type AccessKind = 'read' | 'write' | 'clear' | 'cas';

/**
 * The precondition and effect of one operation. It can take effect only in the state that it `needs`, or in any state
 * except the one that it `avoids`, or, if neither is set, in any state. It then sets the state to `leaves`, or
 * extends the current state (`grows`), or, if neither is set, changes nothing.
 */
export interface Footprint<S> {
  readonly needs?: S;
  readonly avoids?: S;
  readonly leaves?: S;
  readonly grows?: true;
}

/**
 * Whether the operation completed with `false`, meaning that its condition did not hold. That is an observation, not
 * a failure.
 */
export function isRejection(output: Output): boolean {
  return output !== 'unknown' && output.value === false;
}

export interface SequentialSpec<S = unknown> {
  readonly name: string;
  readonly meaning: string;
  /**
   * Documents the operations and the formats of their values, for `check --list` and for users who record histories.
   */
  readonly operations: readonly { readonly f: string; readonly invoked: string; readonly answered: string }[];
  /** Returns the initial state. `initial` overrides the default if the spec supports that. */
  init(initial?: Json): S;
  /** Whether the initial state is fixed, so that the spec accepts no initial value. */
  readonly startsEmpty?: boolean;
  /** Returns the state after the operation, or `inconsistent` if it cannot produce this output. */
  step(state: S, input: Input, output: Output): S | 'inconsistent';
  /** A canonical string for a state. Equal states have equal names. */
  nameOf(state: S): string;
  /** Whether operations on different keys are independent (P-compositionality). */
  readonly byKey: boolean;
  /** The key of an operation, for histories that record it elsewhere, such as in the input. */
  partition?(operation: Input & { readonly key?: string }): string | number;
  /**
   * Operations that never change the object, whatever they return, so that without a response they constrain nothing.
   * Their step may only refine what is known about the state.
   */
  readonly observers: readonly string[];
  /**
   * For objects that hold one value per key: the access kind of each operation, by its f. Checkers that match reads
   * to writes apply only if every operation of the history is listed here.
   */
  readonly accesses?: Readonly<Record<string, AccessKind>>;
  /** Whether an empty string or list is equivalent to null, meaning absent. */
  readonly emptyIsAbsent?: boolean;
  /**
   * For explanations: the value that an operation read and the value that it wrote, each omitted if there is none.
   * Returns undefined if the written value depends on the previous state.
   */
  values?(input: Input, output: Output): Values | undefined;
  /**
   * For a faster search: an operation's precondition and effect, independent of context. If defined, it must cover
   * all operations of the spec.
   */
  footprint?(input: Input, output: Output): Footprint<S>;
  /**
   * For a faster search if footprints use `grows`: a string such that a growing operation leads only to states whose
   * path starts with the path of the current state.
   */
  pathOf?(state: S): string;
  /** Whether an operation has a form that is unique to this spec. `check` uses this to infer the spec. */
  recognises?(input: Input, output: Output): boolean;
  /** Formats an operation: `write(5)`, `read() → 3`. */
  describe(input: Input, output: Output): string;
  /** Formats a state for reports. Default: its name. `process` names the process that brought it about, if known. */
  describeState?(state: S, process?: string): string;
}
