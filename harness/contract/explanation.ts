/** The human-readable description of a violation, as shown by the terminal, the report and CI reporters. */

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
  /** What happened, and the related fault. */
  readonly what: string;
  /** The likely cause and the fix, if known; for a database, whether it promises the guarantee. */
  readonly rows: readonly Row[];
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

/** The rows that follow the description, in the order in which they are shown. */
export function rowsOf({
  rows,
  situation,
  faults,
  lostWrite,
}: Pick<Explanation, 'rows' | 'situation' | 'faults' | 'lostWrite'>): readonly Row[] {
  return [...rows, situation, faults, lostWrite].filter((row) => row !== undefined);
}
