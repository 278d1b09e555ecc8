/**
 * The window of a search: for each completion, the operations that may take effect before it.
 *
 * Mandatory (completed) operations are numbered in completion order, so an operation's number is its deadline. While
 * in flight, an operation holds a slot, which is reused after it completes. A set of in-flight operations is
 * therefore a bit mask as wide as the peak concurrency, regardless of history length.
 */
import { never } from '../../history/columns/operations.ts';
import type { MemoryAllowance } from './automaton.ts';
import { resized, zeros } from '../graph/arrays.ts';
import type { Problem } from './problem.ts';

/** Expected number of in-flight operations per completion. The list grows if there are more. */
const inFlightTypical = 5;
/** Marks an open operation, which has no number. */
const optional = -1;

export class Window {
  /** Number of mandatory operations. */
  readonly count: number;
  /** Per number, the operation's position in the problem, followed by its other columns. */
  readonly place: Int32Array;
  readonly code: Int32Array;
  readonly start: Int32Array;
  readonly end: Int32Array;
  readonly slot: Int32Array;
  /** Number of words in a slot mask. */
  slotWords = 0;
  /**
   * `inFlight` from `flightAt[r]` to `flightAt[r + 1]` lists the operations that may take effect before r completes.
   */
  readonly flightAt: Int32Array;
  inFlight: Int32Array;

  constructor(problem: Problem, allowance: MemoryAllowance) {
    const order = byEnd(problem);
    const count = order.length;
    this.count = count;
    this.place = order;
    this.code = zeros(count);
    this.start = zeros(count);
    this.end = zeros(count);
    this.slot = zeros(count);
    this.flightAt = zeros(count + 1);
    this.inFlight = zeros(inFlightTypical * count);
    allowance.wordsLeft -= (6 + inFlightTypical) * count;
    this.sweep(problem, this.numbered(problem), allowance);
  }

  /** Fills in the columns. Returns the number of the operation at each position, or `optional`. */
  private numbered(problem: Problem): Int32Array {
    const { count, place, code, start, end } = this;
    const numberAt = zeros(problem.length).fill(optional);
    for (let number = 0; number < count; number++) {
      const at = place[number] as number;
      numberAt[at] = number;
      code[number] = problem.code[at] as number;
      start[number] = problem.start[at] as number;
      end[number] = problem.end[at] as number;
    }
    return numberAt;
  }

  /**
   * Assigns slots and builds the in-flight lists. Each list is the previous one without its first operation, which
   * just completed, plus the operations that started since. O(sum of concurrency).
   */
  private sweep({ length, start }: Problem, numberAt: Int32Array, allowance: MemoryAllowance): void {
    const { count, end, slot, flightAt } = this;
    const free: number[] = [];
    let slots = 0;
    let next = 0;
    let listed = 0;
    for (let number = 0, before = 0; number < count; number++) {
      const from = listed;
      let inFlight = this.reserve(2 * from - before, allowance);
      if (allowance.wordsLeft < 0) return;
      for (let at = before + 1; at < from; at++) inFlight[listed++] = inFlight[at] as number;
      const to = end[number] as number;
      for (; next < length && (start[next] as number) < to; next++) {
        const started = numberAt[next] as number;
        if (started === optional) continue;
        slot[started] = free.pop() ?? slots++;
        inFlight = this.reserve(listed + 1, allowance);
        insert(inFlight, from, listed++, started);
        // These n operations complete one at a time, so their lists alone would take n² / 2 words.
        if ((listed - from) * (listed - from) > 2 * allowance.wordsLeft) {
          allowance.wordsLeft = -1;
          return;
        }
      }
      flightAt[number] = from;
      before = from;
      free.push(slot[number] as number);
    }
    flightAt[count] = listed;
    this.slotWords = Math.max(1, (slots + 31) >>> 5);
  }

  /** Grows `inFlight` to at least `length`, unless that would exceed the allowance. */
  private reserve(length: number, allowance: MemoryAllowance): Int32Array {
    const known = this.inFlight.length;
    if (length <= known) return this.inFlight;
    const longer = Math.max(2 * known, length);
    allowance.wordsLeft -= longer - known;
    if (allowance.wordsLeft >= 0) this.inFlight = resized(this.inFlight, longer);
    return this.inFlight;
  }
}

/** Scratch space for short problems, whose keys take longer to allocate than to sort. */
const sharedKeys = new Float64Array(1_024);

/** Positions of the completed operations, sorted by completion. O(n log n). */
function byEnd({ length, end }: Problem): Int32Array {
  // Packs end and position into one number. This is exact below 2^53, far beyond any history that fits in memory.
  const keys = length <= sharedKeys.length ? sharedKeys : new Float64Array(length);
  let count = 0;
  for (let at = 0; at < length; at++)
    if (end[at] !== never) keys[count++] = (end[at] as number) * length + at;
  const sorted = keys.subarray(0, count).sort();
  const order = zeros(count);
  for (let at = 0; at < count; at++) order[at] = (sorted[at] as number) % length;
  return order;
}

/** Inserts `number` into the sorted range [from, to). */
function insert(numbers: Int32Array, from: number, to: number, number: number): void {
  let at = to;
  for (; at > from && (numbers[at - 1] as number) > number; at--) numbers[at] = numbers[at - 1] as number;
  numbers[at] = number;
}
