/** An order that, unlike `localeCompare`, is the same on every machine. */

/** Compares the text of two values by UTF-16 code units, as `sort` does without a comparator. */
export function byText(one: unknown, other: unknown): number {
  const [a, b] = [String(one), String(other)];
  return a < b ? -1 : Number(a > b);
}
