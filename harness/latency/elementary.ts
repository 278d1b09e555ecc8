/**
 * Logarithm and exponential using only + − × ÷. IEEE 754 specifies these four exactly, whereas `Math.log` and
 * `Math.exp` differ between engines, and a seed must produce the same run everywhere.
 */

const ln2 = 0.6931471805599453;

/** The natural logarithm of a positive finite number, accurate to a few ulps. */
export function ln(x: number): number {
  // x = m · 2^k with m in [1/√2, √2): scaling by two is exact.
  let m = x;
  let k = 0;
  for (; m < 0.7071067811865476; k--) m *= 2;
  for (; m >= 1.4142135623730951; k++) m /= 2;
  // ln m = 2 artanh s; |s| < 0.172, so the terms left out are below 1e-16.
  const s = (m - 1) / (m + 1);
  const q = s * s;
  let sum = 0;
  for (let n = 19; n >= 1; n -= 2) sum = sum * q + 1 / n;
  return 2 * s * sum + k * ln2;
}

/** e^x for moderate x. Returns Infinity on overflow. */
export function exp(x: number): number {
  const k = Math.round(x / ln2);
  const r = x - k * ln2;
  // Horner's form of the series; |r| < 0.35, so the terms left out are below 1e-16.
  let value = 1;
  for (let n = 13; n >= 1; n--) value = 1 + value * (r / n);
  for (let left = k; left > 0 && value < Infinity; left--) value *= 2;
  for (let left = k; left < 0 && value > 0; left++) value /= 2;
  return value;
}
