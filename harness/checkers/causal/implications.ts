/**
 * The inferred orderings in one session's view: operations that must precede a write although it does not depend on
 * them. Each set is a row of bounds, one per session. A row that covers a write must also cover that write's
 * implications.
 */
import { firstNotBelow } from '../../history/columns/sorted.ts';
import type { Budget } from '../checker.ts';
import { none } from '../readsFrom.ts';
import { join } from './clocks.ts';

export class Implications {
  private readonly columns: Int32Array;
  private readonly width: number;
  private readonly session: Int32Array;
  private readonly columnOf: Int32Array;
  /** Per write, the bounds of its implications. */
  private readonly rows = new Map<number, Int32Array>();
  /** The writes that had implications at the last `settle`. Sorted, so the writes of one session are adjacent. */
  private writes = new Int32Array(0);
  /** Per index in `writes`, the union of the implications of that write and of all earlier writes in its session. */
  private joined = new Int32Array(0);
  /** Per column, its half-open range of indices in `writes`. */
  private readonly first: Int32Array;
  private readonly end: Int32Array;
  /** Per column, the bound up to which the current row is already closed. */
  private readonly closedUpTo: Int32Array;

  constructor(columns: Int32Array, session: Int32Array, columnOf: Int32Array) {
    this.columns = columns;
    this.width = columns.length;
    this.session = session;
    this.columnOf = columnOf;
    this.first = new Int32Array(columns.length);
    this.end = new Int32Array(columns.length);
    this.closedUpTo = new Int32Array(columns.length);
  }

  /** The bounds of a write's implications, or undefined if it has none. */
  of(write: number): Int32Array | undefined {
    return this.rows.get(write);
  }

  /** Records that everything covered by `bounds` precedes the write. */
  add(write: number, bounds: Int32Array): void {
    const row = this.rows.get(write);
    if (!row) this.rows.set(write, bounds.slice());
    else raise(row, bounds);
  }

  /**
   * Closes all rows. Returns a write that must precede itself, `none` if there is no such write, or `budget` if the
   * budget runs out.
   */
  settle(budget: Budget): number | 'budget' {
    let hasGrown = this.rows.size > 0;
    while (hasGrown) {
      hasGrown = false;
      if (!budget.spend(this.rows.size * (1 + (this.width >>> 3)))) return 'budget';
      this.rebuild();
      for (const [write, row] of this.rows) {
        if (this.covers(row, write)) return write;
        this.closedUpTo.fill(0);
        if (this.close(row)) hasGrown = true;
      }
    }
    for (const [write, row] of this.rows) if (this.covers(row, write)) return write;
    return none;
  }

  /** Declares that the next row to close is `closed`, an already closed row, with some bounds raised. */
  start(closed: Int32Array): void {
    this.closedUpTo.set(closed);
  }

  /** Extends a row with the implications of all writes that it covers. Returns whether the row grew. */
  close(row: Int32Array): boolean {
    if (this.writes.length === 0) return false;
    let hasGrown = false;
    for (let isOpen = true; isOpen;) {
      isOpen = false;
      for (let column = 0; column < this.width; column++) {
        const bound = row[column] ?? 0;
        if (bound <= (this.closedUpTo[column] ?? 0)) continue;
        this.closedUpTo[column] = bound;
        const at = this.lastBelow(column, bound);
        if (at === none || !this.apply(row, at)) continue;
        hasGrown = true;
        isOpen = true;
      }
    }
    return hasGrown;
  }

  /** Raises a row by the implications of a column's writes up to index `at`. Returns whether the row grew. */
  private apply(row: Int32Array, at: number): boolean {
    const from = at * this.width;
    let hasGrown = false;
    for (let column = 0; column < this.width; column++) {
      const bound = this.joined[from + column] ?? 0;
      if (bound <= (row[column] ?? 0)) continue;
      row[column] = bound;
      hasGrown = true;
    }
    return hasGrown;
  }

  private covers(row: Int32Array, write: number): boolean {
    const column = this.columnOf[this.session[write] ?? 0] ?? none;
    return column !== none && (row[column] ?? 0) > write;
  }

  private rebuild(): void {
    const { width, columns } = this;
    if (this.writes.length !== this.rows.size) {
      this.writes = Int32Array.from(this.rows.keys()).sort();
      this.joined = new Int32Array(this.writes.length * width);
    }
    let at = 0;
    for (let column = 0; column < width; column++) {
      this.first[column] = at;
      for (; at < this.writes.length && this.isInSession(at, columns[column] ?? 0); at++)
        this.joinAt(at, column);
      this.end[column] = at;
    }
  }

  private isInSession(at: number, session: number): boolean {
    return this.session[this.writes[at] ?? 0] === session;
  }

  private joinAt(at: number, column: number): void {
    const row = this.rows.get(this.writes[at] ?? 0);
    if (row) this.joined.set(row, at * this.width);
    if (at > (this.first[column] ?? 0)) join(this.joined, at * this.width, (at - 1) * this.width, this.width);
  }

  /** The index of the column's last write that `bound` covers, or `none`. */
  private lastBelow(column: number, bound: number): number {
    const first = this.first[column] ?? 0;
    const after = firstNotBelow(this.writes, bound, first, this.end[column] ?? 0);
    return after === first ? none : after - 1;
  }
}

/** Raises each bound of `row` to at least the corresponding one in `bounds`. */
export function raise(row: Int32Array, bounds: Int32Array): void {
  for (let column = 0; column < row.length; column++)
    if ((bounds[column] ?? 0) > (row[column] ?? 0)) row[column] = bounds[column] ?? 0;
}
