/** The 95 % Wilson score interval for a proportion (Wilson 1927). It is also accurate near 0 and 1. */
export function wilson(successes: number, trials: number): { readonly low: number; readonly high: number } {
  if (trials === 0) return { low: 0, high: 1 };
  const z = 1.959963984540054;
  const square = z * z;
  const share = successes / trials;
  const denominator = 1 + square / trials;
  const middle = (share + square / (2 * trials)) / denominator;
  const halfWidth =
    (z * Math.sqrt((share * (1 - share)) / trials + square / (4 * trials * trials))) / denominator;
  return {
    low: successes === 0 ? 0 : Math.max(0, middle - halfWidth),
    high: successes === trials ? 1 : Math.min(1, middle + halfWidth),
  };
}
