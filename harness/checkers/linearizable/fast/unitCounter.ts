/**
 * Counters whose every add is 1, decided by a sweep that counts each add as late as possible. An add is counted when
 * it completes, or when a completing read needs one more. In that case the sweep picks the in-flight add that
 * completes first, since it would be counted soonest anyway. A read is impossible if the count exceeded its value
 * before it started, or cannot reach its value by the time it completes. O(n log n).
 *
 * Otherwise the count is at most the read's value at its start and at least that value at its completion. The count
 * grows in steps of one, so it equals the value at some moment during the read.
 */
import { failOutcome, never, okOutcome } from '../../../history/columns/operations.ts';
import { counter } from '../../../specs/counter.ts';
import { tooHigh, tooLow } from './counterWitness.ts';
import { MinHeap } from '../../graph/minHeap.ts';
import type { Refutation } from './refutation.ts';
import { none, scratchOf, type Scratch } from './scratch.ts';
import type { Decision, Part, SpecialCase } from './specialCase.ts';

export const unitCounter: SpecialCase = {
  name: 'counter with unit increments',
  decide(part: Part): Decision | undefined {
    const { spec, initial = null } = part;
    const first = initial ?? 0;
    if (spec !== counter || typeof first !== 'number' || !isCountable(first)) return undefined;
    return isUnitCounter(part) ? (violationOf(part, first) ?? { valid: true }) : undefined;
  },
};

/** Whether `sum` is an integer small enough that adding 1 stays exact. */
const isCountable = (sum: number): boolean => Number.isInteger(sum) && Math.abs(sum) <= 2 ** 52;

/** The value that a row read, or undefined if it is not a countable integer. */
function sumOf({ history: { operations, events } }: Part, row: number): number | undefined {
  const result = events.values.get(operations.output[row] ?? 0) ?? 0;
  return typeof result === 'number' && isCountable(result) ? result : undefined;
}

/** Whether every add is 1, and every read returned an integer or null (which counts as 0). */
function isUnitCounter(part: Part): boolean {
  const { events, operations } = part.history;
  const [add, read, one] = [events.fNames.find('add'), events.fNames.find('read'), events.values.idOf(1)];
  for (const row of part.rows) {
    if (operations.outcome[row] === failOutcome) continue;
    if (operations.f[row] === add) {
      if (operations.input[row] !== one) return false;
    } else if (operations.f[row] !== read) return false;
    else if (operations.outcome[row] === okOutcome && sumOf(part, row) === undefined) return false;
  }
  return true;
}

function violationOf(part: Part, first: number): Refutation | undefined {
  const { history, rows } = part;
  const { start } = history.operations;
  const sweep = new Sweep(part, first);
  const ends = sweep.ends();
  let started = 0;
  let ended = 0;
  while (started < rows.length || ended < ends.length) {
    const row = rows[started] ?? 0;
    const isStart = started < rows.length && !((ends[ended] ?? never) < (start[row] ?? 0));
    const violation = isStart ? sweep.start(row) : sweep.complete(ends[ended] ?? 0);
    if (violation) return violation;
    if (isStart) started++;
    else ended++;
  }
  return undefined;
}

/** The state of the sweep: the current count, and the in-flight adds that are not yet counted. */
class Sweep {
  private readonly part: Part;
  private readonly addF: number;
  private readonly scratch: Scratch;
  private sum: number;
  /** Completion indices of the acknowledged adds that have started. Those in the past are already counted. */
  private readonly inFlight: MinHeap;
  /** Number of open adds that have started and are not yet counted. */
  private open = 0;

  constructor(part: Part, first: number) {
    const { events } = part.history;
    this.part = part;
    this.sum = first;
    this.addF = events.fNames.find('add');
    this.scratch = scratchOf(events);
    this.inFlight = new MinHeap(this.scratch.array(0, part.rows.length));
  }

  /** Returns the sorted completion indices, and records the row of each in `scratch.atEvent`. */
  ends(): Int32Array {
    const { part, scratch } = this;
    const { outcome, end } = part.history.operations;
    const ends = scratch.array(1, part.rows.length);
    let count = 0;
    for (const row of part.rows) {
      if (outcome[row] !== okOutcome) continue;
      const at = end[row] ?? 0;
      scratch.atEvent[at] = row;
      ends[count++] = at;
    }
    return ends.subarray(0, count).sort();
  }

  start(row: number): Refutation | undefined {
    const { outcome, f, end } = this.part.history.operations;
    if (outcome[row] === failOutcome) return undefined;
    if (f[row] !== this.addF) {
      const isTooLow = outcome[row] === okOutcome && this.sum > (sumOf(this.part, row) ?? 0);
      return isTooLow ? tooLow(this.part, row) : undefined;
    }
    if (outcome[row] === okOutcome) this.inFlight.push(end[row] ?? 0);
    else this.open++;
    return undefined;
  }

  complete(at: number): Refutation | undefined {
    const row = this.scratch.atEvent[at] ?? none;
    if (row === none) return undefined;
    if (this.part.history.operations.f[row] === this.addF) {
      this.sum++;
      return undefined;
    }
    const needed = sumOf(this.part, row) ?? 0;
    while (this.sum < needed) if (!this.countOne(at)) return tooHigh(this.part, row);
    return undefined;
  }

  /** Counts the in-flight add that completes first. Returns false if there is none. */
  private countOne(now: number): boolean {
    while (this.inFlight.size > 0) {
      const end = this.inFlight.pop();
      if (end < now) continue;
      this.scratch.atEvent[end] = none;
      this.sum++;
      return true;
    }
    if (this.open === 0) return false;
    this.open--;
    this.sum++;
    return true;
  }
}
