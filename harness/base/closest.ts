/** Suggestions for mistyped names. */

/** A word before a whole name, as in `cas-register`, counts as more than two typing errors, and less than three. */
const qualifierDistance = 2.5;

/** The candidate closest to a mistyped word, or null if all differ in more than a third of their letters. */
export function closest(typed: string, candidates: readonly string[]): string | null {
  let best: { candidate: string; distance: number } | null = null;
  for (const candidate of candidates) {
    const edits = editDistance(typed.toLowerCase(), candidate.toLowerCase());
    const distance = typed.endsWith(`-${candidate}`) ? Math.min(edits, qualifierDistance) : edits;
    const distanceMax = Math.max(1, Math.floor(Math.max(typed.length, candidate.length) / 3));
    if (edits <= distanceMax && (best === null || distance < best.distance)) best = { candidate, distance };
  }
  return best?.candidate ?? null;
}

/** Levenshtein distance, counting a transposition of adjacent letters as one edit. O(a·b). */
function editDistance(a: string, b: string): number {
  let above: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, at) => at);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const change = (row[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1);
      const isSwapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const swap = isSwapped ? (above[j - 2] ?? 0) + 1 : change;
      next.push(Math.min(change, swap, (next[j - 1] ?? 0) + 1, (row[j] ?? 0) + 1));
    }
    above = row;
    row = next;
  }
  return row[b.length] ?? 0;
}
