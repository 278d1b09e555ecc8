/** Rounds a coordinate to two decimals. More precision would be invisible and would only enlarge the page. */
export function round(value: number): number {
  return Math.round(value * 100) / 100;
}
