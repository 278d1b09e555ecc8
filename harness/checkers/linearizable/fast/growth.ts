/**
 * Shared logic for grow-only sets and append-only lists whose reads return the whole collection. The reads reveal the
 * order of the elements and the position of each read among them. This gives every operation a rank, and it only
 * remains to check that no operation completed before one of lower rank started.
 *
 * An element that was neither acknowledged nor read may never have been added, and is dropped. An acknowledged
 * element that was never read ranks after all reads. Each distinct read result is examined once, so the cost is
 * linear in their total size.
 */
import type { Json } from '../../../base/json.ts';
import { nullId } from '../../../history/columns/interner.ts';
import { failOutcome, never, okOutcome } from '../../../history/columns/operations.ts';
import { none, scratchOf, type Scratch } from './scratch.ts';
import type { Part } from './specialCase.ts';

/** A distinct read result. */
export interface ReadResult {
  /** Id in `events.values`. */
  readonly id: number;
  readonly size: number;
  /** The row of the first read that returned it. */
  readonly row: number;
}

/** The added elements and the distinct read results. */
export interface Growth {
  readonly part: Part;
  readonly scratch: Scratch;
  /** Per element, the row that added it. Elements are numbered in invocation order. */
  readonly adder: Int32Array;
  readonly elementCount: number;
  /** Per element, its rank, which the caller sets. `none` if the element was never read. */
  readonly rank: Int32Array;
  /** Per element, the 1-based number of the last read result that contained it, or 0. */
  readonly stamps: Int32Array;
  /** Shortest first. */
  readonly results: readonly ReadResult[];
}

/** A violation: row `first` completed before row `last` started, but has a higher rank. */
export interface Inversion {
  readonly first: number;
  readonly last: number;
  readonly firstRank: number;
  readonly lastRank: number;
}

/** A read result that is invalid regardless of the other reads. */
export interface InvalidResult {
  readonly result: ReadResult;
  /** Id of the element. */
  readonly value: number;
  readonly what: 'never added' | 'twice';
}

/**
 * Records the element of each value in the scratch notes. Returns undefined if this method does not apply. O(rows).
 */
export function growthOf(part: Part, add: string): Growth | undefined {
  const { history, rows } = part;
  const { events, operations } = history;
  const scratch = scratchOf(events);
  scratch.reserveNotes(events.values.size);
  const adder = scratch.array(0, rows.length);
  const [addF, readF] = [events.fNames.find(add), events.fNames.find('read')];
  const results = new Map<number, ReadResult>();
  let elementCount = 0;
  for (const row of rows) {
    if (operations.outcome[row] === failOutcome) continue;
    if (operations.f[row] === readF) {
      const result = operations.outcome[row] === okOutcome && resultOf(part, row, results);
      if (result === undefined) return undefined;
      if (result) results.set(result.id, result);
      continue;
    }
    const value = operations.input[row] ?? 0;
    if (operations.f[row] !== addF || scratch.notes[value] !== none) return undefined;
    scratch.notes[value] = elementCount;
    adder[elementCount++] = row;
  }
  return {
    part,
    scratch,
    adder,
    elementCount,
    rank: scratch.array(1, elementCount).fill(none, 0, elementCount),
    stamps: scratch.array(4, elementCount).fill(0, 0, elementCount),
    results: [...results.values()].sort((a, b) => a.size - b.size || a.row - b.row),
  };
}

/** Clears the notes that `growthOf` may have set. */
export function clearElementNotes({ history, rows }: Part): void {
  const { notes } = scratchOf(history.events);
  for (const row of rows) notes[history.operations.input[row] ?? 0] = none;
}

/** The result of a read, or undefined if it is neither an array nor null. */
function resultOf(
  { history }: Part,
  row: number,
  known: ReadonlyMap<number, ReadResult>,
): ReadResult | undefined {
  const id = history.operations.output[row] ?? 0;
  const same = known.get(id);
  if (same) return same;
  if (id === nullId) return { id, size: 0, row };
  const value = history.events.values.get(id);
  return Array.isArray(value) ? { id, size: value.length, row } : undefined;
}

/**
 * Returns the elements of a read result and marks them with `stamp`, or returns an Oddity if the result is invalid.
 * The returned array is reused. O(size of the result).
 */
export function membersOf(
  { part, scratch, stamps }: Growth,
  result: ReadResult,
  stamp: number,
): Int32Array | InvalidResult {
  const { values } = part.history.events;
  const members = scratch.array(5, result.size);
  const elements = result.id === nullId ? [] : (values.get(result.id) as readonly Json[]);
  for (let at = 0; at < result.size; at++) {
    const value = values.idOf(elements[at] ?? null);
    const element = scratch.notes[value] ?? none;
    if (element === none) return { result, value, what: 'never added' };
    if (stamps[element] === stamp) return { result, value, what: 'twice' };
    stamps[element] = stamp;
    members[at] = element;
  }
  return members;
}

/**
 * Finds an operation that completed before one of lower rank started. Element ranks must already be set, and
 * `resultRanks` holds the ranks of read results. Acknowledged elements that were never read get the highest rank,
 * `lastRank`. O(rows + ranks).
 */
export function inversionIn(
  growth: Growth,
  resultRanks: ReadonlyMap<number, number>,
  lastRank: number,
): Inversion | undefined {
  const { part, scratch, rank: ranks } = growth;
  const { start, end, outcome, f, input, output } = part.history.operations;
  const readF = part.history.events.fNames.find('read');
  const rankCount = lastRank + 1;
  const firstEnded = scratch.array(2, rankCount).fill(none, 0, rankCount);
  const lastStarted = scratch.array(3, rankCount).fill(none, 0, rankCount);
  for (const row of part.rows) {
    const isOk = outcome[row] === okOutcome;
    if (outcome[row] === failOutcome || (f[row] === readF && !isOk)) continue;
    const element = scratch.notes[input[row] ?? 0] ?? none;
    let rank = f[row] === readF ? resultRanks.get(output[row] ?? 0) : ranks[element];
    if (rank === undefined || rank === none) rank = isOk ? lastRank : none;
    if (rank === none) continue;
    // Rows are sorted by start.
    lastStarted[rank] = row;
    const first = firstEnded[rank] ?? none;
    if (first === none || (end[row] ?? never) < (end[first] ?? never)) firstEnded[rank] = row;
  }
  let last: number = none;
  let rankOfLast: number = none;
  for (let rank = 0; rank < rankCount; rank++) {
    const first = firstEnded[rank] ?? none;
    if (first === none) continue;
    if (last !== none && (end[first] ?? never) < (start[last] ?? 0))
      return { first, last, firstRank: rank, lastRank: rankOfLast };
    const candidate = lastStarted[rank] ?? none;
    if (last !== none && (start[candidate] ?? 0) < (start[last] ?? 0)) continue;
    last = candidate;
    rankOfLast = rank;
  }
  return undefined;
}
