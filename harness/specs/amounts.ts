/**
 * Decimal arithmetic on amounts, in which 0.1 + 0.2 equals 0.3. The rounding of the system under test is unknown, so
 * specs treat amounts that differ only by rounding as equal. Integers are exact.
 */

/** The sum, rounded to as many decimal places as the operands have. */
export function plus(a: number, b: number): number {
  const sum = a + b;
  if (Number.isInteger(a) && Number.isInteger(b)) return sum;
  return Number(sum.toFixed(Math.min(100, Math.max(decimalsOf(a), decimalsOf(b)))));
}

/** The number of decimal places: 2 for 0.25, 8 for 1e-8. */
function decimalsOf(value: number): number {
  const [digits = '', exponent = '0'] = String(value).split('e');
  return Math.max(0, (digits.split('.')[1] ?? '').length - Number(exponent));
}

const roundingMax = 1e-12;

/** Whether two amounts are equal up to rounding. */
export function sameAmount(a: number, b: number): boolean {
  return a === b || mayBeRounded(a, b);
}

/** Whether `a` is less than `b`, or could appear so because of rounding. */
export function mayBeLess(a: number, b: number): boolean {
  return a < b || mayBeRounded(a, b);
}

function mayBeRounded(a: number, b: number): boolean {
  if (Number.isInteger(a) && Number.isInteger(b)) return false;
  return Math.abs(a - b) <= roundingMax * Math.max(1, Math.abs(a), Math.abs(b));
}
