/**
 * The history as it is embedded in a page: JSON in columns, deflated. Columns of small differences compress to about ten
 * bytes for each operation. A row is an operation's position in invocation order. All text is already sanitised.
 */

/** `open` means that the history ends before the operation does. */
export const outcomes = ['ok', 'fail', 'info', 'open'] as const;

export interface PackedHistory {
  /** The unit of `timeGaps`; null if the history has only an order of events. */
  readonly tickNs: number | null;
  /** By event: the time since the previous one. */
  readonly timeGaps: readonly number[];
  /** By row: the events since the previous invocation. */
  readonly invocationGaps: readonly number[];
  /** By row: the events until its completion, or 0 if it has none. */
  readonly lengths: readonly number[];
  readonly processes: readonly number[];
  /** By row: an index into `outcomes`. */
  readonly outcomes: readonly number[];
  readonly labels: readonly string[];
  /** By row: indices into `names`. A transaction has several keys. */
  readonly keys: readonly (readonly number[])[];
  readonly nodes: readonly number[];
  readonly errors: readonly number[];
  /** The first name is empty, and stands for none. */
  readonly names: readonly string[];
  readonly orders: readonly PackedOrder[];
  readonly faults: readonly PackedFault[];
  readonly violations: readonly PackedViolation[];
}

/** A linearization; see harness/contract/linearization.ts. */
export interface PackedOrder {
  readonly key: number;
  readonly valid: boolean | 'unknown';
  readonly initial: string;
  /** By step: its row minus that of the previous step. */
  readonly rowGaps: readonly number[];
  /** By step: the state after it, or 0 if that has not changed. */
  readonly states: readonly (string | 0)[];
  readonly blocked?: { readonly row: number; readonly states: readonly string[] };
}

export interface PackedFault {
  readonly name: string;
  readonly label: string;
  readonly color: string;
  /** The events at which it started and stopped. */
  readonly from: number;
  readonly to: number;
}

export interface PackedViolation {
  readonly number: number;
  readonly explanation: string;
  /** The operation to blame, and all that prove the violation. */
  readonly culprit: number;
  readonly rows: readonly number[];
}
