/**
 * The format of the history embedded in a page: columnar JSON, deflated. Delta-encoded columns compress to about ten
 * bytes per operation. A row is an operation's position in invocation order. All text is already sanitised.
 */

/** `open` means that the operation is still pending at the end of the history. */
export const outcomes = ['ok', 'mismatch', 'fail', 'info', 'open'] as const;

export interface PackedHistory {
  /** The unit of `timeGaps`; null if the history has no timestamps. */
  readonly tickNs: number | null;
  /** Per event: time since the previous event. */
  readonly timeGaps: readonly number[];
  /** Per row: number of events since the previous invocation. */
  readonly invocationGaps: readonly number[];
  /** Per row: number of events until the completion, or 0 if there is none. */
  readonly lengths: readonly number[];
  readonly processes: readonly number[];
  /** What a lane calls a process without a name. */
  readonly processWord: string;
  /** The file's names for its processes, by number: in full, and shortened to fit beside a lane. */
  readonly clients: Readonly<Record<number, readonly [name: string, laneLabel: string]>>;
  /** Per row: an index into `outcomes`. */
  readonly outcomes: readonly number[];
  readonly labels: readonly string[];
  /** Per row: indices into `names`. A transaction has several keys. */
  readonly keys: readonly (readonly number[])[];
  readonly nodes: readonly number[];
  readonly errors: readonly number[];
  /** String table. Index 0 is the empty string and means "none". */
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
  /** Per step: its row minus the previous step's row. */
  readonly rowGaps: readonly number[];
  /** Per step: the resulting state, or 0 if unchanged. */
  readonly states: readonly (string | 0)[];
  readonly blocked?: { readonly row: number; readonly states: readonly string[] };
}

export interface PackedFault {
  readonly name: string;
  readonly label: string;
  readonly color: string;
  /** Indices of the events at which the fault started and stopped. */
  readonly from: number;
  readonly to: number;
}

export interface PackedViolation {
  readonly number: number;
  readonly explanation: string;
  /** Rows of the culprit and of all operations in the proof. */
  readonly culprit: number;
  readonly rows: readonly number[];
  /** Per element of `rows`: its name in the explanation, such as `T1`, or an empty string. */
  readonly tags: readonly string[];
  /** Set if the operations contradict each other. The culprit is then only the one to select first. */
  readonly isMutual: boolean;
  /** The dependencies of a cycle, between rows. */
  readonly arrows: readonly { readonly from: number; readonly to: number; readonly label: string }[];
}
