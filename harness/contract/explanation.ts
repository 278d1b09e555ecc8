/** A violation in words, as the terminal and the report show it. */
export interface Explanation {
  readonly what: string;
  /** In reading order. */
  readonly rows: readonly { readonly label: string; readonly text: string }[];
}
