/**
 * Computes one session's view: the operations it has seen, and their order. This is the fixed point behind causal
 * memory (the happens-before relation HB of Bouajjani et al., POPL 2017) and PRAM (the same over session order
 * alone).
 *
 * If a session reads x from w2 after seeing another write w1 of x, it must have seen w1 before w2. So any set that
 * contains w2 also contains w1 and all its dependencies. This may show that an earlier read had seen more writes, and
 * so on. A set that is closed under dependencies is stored as a row of bounds, one per session. The implications of
 * w2 are the row of operations that must precede w2 for this reason alone.
 *
 * Only three contradictions are possible: a read of the initial value after a write of its key (WriteHBInitRead), a
 * write that must precede itself, and a read of a value that the session writes only later (both CyclicHB).
 */
import { firstNotBelow } from '../../history/columns/sorted.ts';
import type { Budget } from '../checker.ts';
import { fromInitial, none, readsNothing, type ReadsFrom } from '../readsFrom.ts';
import { Edges } from '../graph/edges.ts';
import type { KeyWrites } from './keyWrites.ts';
import { Implications, raise } from './implications.ts';

/** The dependencies of other sessions' operations. */
export interface Dependencies {
  /** The sessions whose operations this session may have seen, including itself, in ascending order. */
  sessionsSeenBy(session: number): Int32Array;
  /** Raises the bounds in `row` to cover `id` and its dependencies. */
  raise(row: Int32Array, columnOf: Int32Array, id: number): void;
}

/** The reason why a session's view is inconsistent. */
export type Contradiction =
  | { readonly kind: 'future'; readonly write: number; readonly read: number }
  | { readonly kind: 'initial'; readonly write: number; readonly read: number }
  | { readonly kind: 'cycle'; readonly write: number };

export interface View {
  readonly session: number;
  /** Edges from w1 to w2, labelled with the read that implies them. */
  readonly edges: Edges;
  readonly contradiction: Contradiction | undefined;
}

/** The input of `viewOf`. `columnOf` is scratch space with one entry per session, all set to `none`. */
export interface ViewInput {
  readonly readsFrom: ReadsFrom;
  readonly keyWrites: KeyWrites;
  readonly dependencies: Dependencies;
  readonly columnOf: Int32Array;
}

/** Maximum number of bounds to store for one session (96 MB). */
const boundsMax = 24 * 1024 * 1024;

/**
 * Computes a session's view. Returns undefined if the budget runs out, or `too-large` if it does not fit in memory.
 */
export function viewOf(input: ViewInput, session: number, budget: Budget): View | 'too-large' | undefined {
  const reads = readsOf(input.readsFrom, session);
  const columns = input.dependencies.sessionsSeenBy(session);
  if (reads.length * columns.length > boundsMax) return 'too-large';
  for (let at = 0; at < columns.length; at++) input.columnOf[columns[at] ?? 0] = at;
  const saturation = new Saturation(input, session, reads, columns);
  const isDecided = saturation.run(budget);
  for (const column of columns) input.columnOf[column] = none;
  const { edges, contradiction } = saturation;
  return isDecided ? { session, edges, contradiction } : undefined;
}

function readsOf({ sessionStart, from }: ReadsFrom, session: number): Int32Array {
  const first = sessionStart[session] ?? 0;
  const end = sessionStart[session + 1] ?? 0;
  const reads = new Int32Array(end - first);
  let count = 0;
  for (let id = first; id < end; id++) if (from[id] !== readsNothing) reads[count++] = id;
  return reads.subarray(0, count);
}

class Saturation {
  readonly edges = new Edges();
  contradiction: Contradiction | undefined;
  private readonly input: ViewInput;
  private readonly session: number;
  private readonly reads: Int32Array;
  private readonly columns: Int32Array;
  private readonly width: number;
  /** One row per read: its dependencies, excluding itself. */
  private readonly seen: Int32Array;
  private readonly implications: Implications;
  /** A scratch row for one write and its dependencies. */
  private readonly past: Int32Array;
  private hasChanged = false;

  constructor(input: ViewInput, session: number, reads: Int32Array, columns: Int32Array) {
    this.input = input;
    this.session = session;
    this.reads = reads;
    this.columns = columns;
    this.width = columns.length;
    this.seen = new Int32Array(reads.length * columns.length);
    this.past = new Int32Array(columns.length);
    this.implications = new Implications(columns, input.readsFrom.session, input.columnOf);
  }

  /** Returns false if the budget runs out. */
  run(budget: Budget): boolean {
    do {
      this.hasChanged = false;
      const cyclic = this.implications.settle(budget);
      if (cyclic === 'budget') return false;
      if (cyclic !== none) {
        this.contradiction = { kind: 'cycle', write: cyclic };
        return true;
      }
      for (let at = 0; at < this.reads.length && !this.contradiction; at++) {
        if (!budget.spend(1 + (this.width >>> 3))) return false;
        this.computeSeen(at);
        if (!this.contradiction) this.orderSeenWrites(at);
      }
    } while (this.hasChanged && !this.contradiction);
    return true;
  }

  /** Computes what a read has seen: the previous read's row, its own dependencies, and their implications. */
  private computeSeen(at: number): void {
    const { width } = this;
    const id = this.reads[at] ?? 0;
    const row = this.seen.subarray(at * width, (at + 1) * width);
    if (at === 0) row.fill(0);
    else row.set(this.seen.subarray((at - 1) * width, at * width));
    const source = this.input.readsFrom.from[id] ?? none;
    this.implications.start(row);
    if (source >= id && this.input.readsFrom.session[source] === this.session)
      this.contradiction = { kind: 'future', write: source, read: id };
    if (source >= 0) this.input.dependencies.raise(row, this.input.columnOf, source);
    const own = this.ownColumn();
    if (own !== none && (row[own] ?? 0) < id) row[own] = id;
    // A cas reads and writes in one step, so anything that precedes its write also precedes its read.
    const before = this.implications.of(id);
    if (before) raise(row, before);
    this.implications.close(row);
  }

  /** Orders every other write of the key that a read has seen before the write that it read from. */
  private orderSeenWrites(at: number): void {
    const { readsFrom, keyWrites } = this.input;
    const id = this.reads[at] ?? 0;
    const write = readsFrom.from[id] ?? none;
    const key = readsFrom.key[id] ?? 0;
    if (write !== fromInitial) this.loadPast(write);
    else this.past.fill(0);
    let before = write === fromInitial ? undefined : this.implications.of(write);
    for (let column = 0; column < this.width; column++) {
      const until = this.seen[at * this.width + column] ?? 0;
      const first = readsFrom.sessionStart[this.columns[column] ?? 0] ?? 0;
      const since = Math.max(first, this.past[column] ?? 0, before?.[column] ?? 0);
      if (until <= since) continue;
      const other = keyWrites.lastWithin(key, since, until);
      if (other === none) continue;
      if (write === fromInitial) {
        this.contradiction = { kind: 'initial', write: other, read: id };
        return;
      }
      this.edges.add(other, write, id);
      this.imply(other, write);
      before = this.implications.of(write);
    }
  }

  private imply(earlier: number, later: number): void {
    this.loadPast(earlier);
    this.implications.add(later, this.past);
    // Restore `past`, which the caller expects to hold the dependencies of `later`.
    this.loadPast(later);
    this.hasChanged = true;
  }

  /** Fills `past` with a write and its dependencies. */
  private loadPast(write: number): void {
    const { readsFrom, dependencies, columnOf } = this.input;
    this.past.fill(0);
    if (readsFrom.session[write] !== this.session) {
      dependencies.raise(this.past, columnOf, write);
      return;
    }
    const at = firstNotBelow(this.reads, write + 1) - 1;
    if (at >= 0) this.past.set(this.seen.subarray(at * this.width, (at + 1) * this.width));
    const own = this.ownColumn();
    if (own !== none) this.past[own] = Math.max(this.past[own] ?? 0, write + 1);
  }

  private ownColumn(): number {
    return this.input.columnOf[this.session] ?? none;
  }
}
