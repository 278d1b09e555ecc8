/**
 * Numbers statements of the form "point a precedes point b" as a SAT solver does. Each pair of points is a variable
 * v, and its two directions are the literals 2v and 2v + 1. Transactions that conflict on several keys share one
 * variable.
 */

export class Literals {
  private readonly points: number;
  private readonly variables = new Map<number, number>();
  private readonly low: number[] = [];
  private readonly high: number[] = [];

  constructor(points: number) {
    this.points = points;
  }

  get count(): number {
    return 2 * this.low.length;
  }

  /** "a before b". */
  of(a: number, b: number): number {
    const low = Math.min(a, b);
    const high = Math.max(a, b);
    const pair = low * this.points + high;
    let variable = this.variables.get(pair);
    if (variable === undefined) {
      variable = this.low.length;
      this.variables.set(pair, variable);
      this.low.push(low);
      this.high.push(high);
    }
    return 2 * variable + (a < b ? 0 : 1);
  }

  /** The point that comes first if the literal holds. */
  before(literal: number): number {
    return ((literal & 1) === 0 ? this.low : this.high)[literal >> 1] as number;
  }

  after(literal: number): number {
    return ((literal & 1) === 0 ? this.high : this.low)[literal >> 1] as number;
  }
}

/** The negation: the same pair in the opposite order. */
export const negate = (literal: number): number => literal ^ 1;
