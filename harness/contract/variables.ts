/** Changes to a node's environment variables. */

/** Null removes a variable. */
export type Variables = Readonly<Record<string, string | null>>;

export function withVariables(
  usual: Readonly<Record<string, string>>,
  changes: Variables,
): Record<string, string> {
  const entries = Object.entries({ ...usual, ...changes });
  return Object.fromEntries(entries.filter((entry): entry is [string, string] => entry[1] !== null));
}
