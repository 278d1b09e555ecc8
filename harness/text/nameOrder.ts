/** The order of names in lists for people. */

/** Spanish differs from English only in that ñ follows n. A fixed language gives every machine the same order. */
const collator = new Intl.Collator('es', { numeric: true });

/** Íñigo comes before María, and Team 2 before Team 10. Only identical names are equal. */
export function compareNames(one: string, other: string): number {
  return collator.compare(one, other) || Number(one > other) - Number(one < other);
}
