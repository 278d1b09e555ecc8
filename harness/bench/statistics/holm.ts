/**
 * Corrects p-values for multiple comparisons (Holm, "A Simple Sequentially Rejective Multiple Test Procedure", 1979).
 * Rejecting at a corrected p ≤ 0.05 keeps the family-wise error rate at 0.05.
 */
export function holm(ps: readonly number[]): number[] {
  const order = ps.map((p, at) => ({ p, at })).sort((a, b) => a.p - b.p);
  const corrected = ps.slice();
  let highest = 0;
  for (const [rank, { p, at }] of order.entries()) {
    highest = Math.max(highest, Math.min(1, p * (ps.length - rank)));
    corrected[at] = highest;
  }
  return corrected;
}
