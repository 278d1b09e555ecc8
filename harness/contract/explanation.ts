/** The one account of a failure, which the terminal, the pages, the feedback, CI reporters and the library all show. */

/** A text of one line has no final full stop. A text of several is a list: a heading, which may be empty, and an item per line. */
export interface Row {
  readonly label: string;
  readonly text: string;
}

export interface Explanation {
  /** `Not linearizable: stale read on k8` */
  readonly headline: string;
  /** The checks that found this violation. */
  readonly checkers: readonly string[];
  /** How many other violations the run has. Checkers stop after a limit, so this is a lower bound. */
  readonly others: number;
  /** What the program itself threw, or why it exited. */
  readonly errors?: Row;
  /** What happened, and the related fault. A stall or a crash has details in further lines. */
  readonly what: string;
  /** The likely cause and the fix, if known; for a database, whether it promises the guarantee. */
  readonly rows: readonly Row[];
  /** The few messages between nodes that decided it. */
  readonly messages?: Row;
  /** The program's own calls behind it. Each is indented below its caller, or below a line that says when it ran. */
  readonly source?: Row;
  /** One sentence, if the nodes' state broke an invariant too. */
  readonly invariant?: string;
  /** The situation during or after which it was seen. Absent if the run had no situations. */
  readonly situation?: Row;
  /** If the violation is a stale read: another write, which the run lost for good. */
  readonly lostWrite?: Row;
  /** The faults that overlapped the witness. Absent if none did, or a directed test's steps name them. */
  readonly faults?: Row;
  /** What the violated guarantee requires. Absent if the check that failed is not a guarantee. */
  readonly definition?: Row;
}

/** An explanation as a simulation's result stores it. */
export type StoredExplanation = Omit<Explanation, 'checkers' | 'others' | 'definition'>;

/** A part of the account. `what` is whole sentences, and has no label. */
export interface Part extends Row {
  readonly kind: 'errors' | 'what' | 'messages' | 'source' | 'other';
}

/** Everything below the headline, in the order in which it is shown. */
export function partsOf(explanation: Omit<StoredExplanation, 'headline'>): readonly Part[] {
  const { errors, what, invariant, rows, messages, source, situation, faults, lostWrite } = explanation;
  const as = (kind: Part['kind'], ...given: readonly (Row | undefined)[]): readonly Part[] =>
    given.flatMap((row) => (row === undefined ? [] : [{ ...row, kind }]));
  return [
    ...as('errors', errors),
    ...as('what', ...[what, invariant].map((text) => (text === undefined ? text : { label: '', text }))),
    ...as('source', source),
    ...as('other', ...rows),
    ...as('messages', messages),
    ...as('other', situation, faults, lostWrite),
  ];
}

/** A part as plain text. The items of a list are indented. */
export function linesOfPart({ label, text }: Row): readonly string[] {
  if (label === '') return text.split('\n');
  const [first, ...items] = text.split('\n');
  if (items.length === 0) return [`${label}: ${first}.`];
  return [`${label}: ${first}`.trimEnd(), ...items.map((item) => `  ${item}`)];
}
