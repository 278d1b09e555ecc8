/**
 * FIFO queues in which each element is enqueued once. By the bad patterns of Henzinger,
 * Sezgin & Vafeiadis ("Aspect-Oriented Linearizability Proofs", CONCUR 2013), such a history is linearizable if and
 * only if its open dequeues can be completed so that:
 *
 * - every dequeued element was enqueued, was dequeued only once, and was not dequeued before its enqueue started;
 * - no element was overtaken, i.e. enqueued before another element but dequeued after it or never;
 * - every dequeue that found the queue empty spans a moment at which no element was certain to be in the queue.
 *
 * An open enqueue whose element was never dequeued may not have taken effect, and is dropped. An open dequeue may
 * have removed an element that no response shows. The last two patterns depend only on when that dequeue starts, and the earlier an
 * enqueue ends, the earlier that has to be. So it is best to pair the two in order of time.
 */
import { nullId } from '../../../history/columns/interner.ts';
import { never, okOutcome } from '../../../history/columns/operations.ts';
import { firstWhere } from '../../../history/columns/sorted.ts';
import { queue } from '../../../specs/queue.ts';
import {
  insertedLater,
  neverEmpty,
  neverInserted,
  overtaken,
  removedTwice,
  tooFewOpen,
} from './queueWitness.ts';
import type { Refutation } from './refutation.ts';
import { none, scratchOf } from './scratch.ts';
import { startsEmpty, type Decision, type Part, type SpecialCase } from './specialCase.ts';
import { type Elements, elementsOf } from './queueElements.ts';

/** O(n log n). */
export const fifoQueue: SpecialCase = {
  name: 'FIFO queue of unique elements',
  decide(part: Part): Decision | undefined {
    const { history, spec, rows } = part;
    if (spec !== queue || !startsEmpty(part)) return undefined;
    const scratch = scratchOf(history.events);
    scratch.reserveNotes(history.events.values.size);
    try {
      const elements = elementsOf(part, scratch);
      return elements && decisionOf(elements);
    } finally {
      const { input } = history.operations;
      for (const row of rows) scratch.notes[input[row] ?? 0] = none;
    }
  },
};

/** Undefined only if open dequeues start too late for an empty one in a way that counting does not show. The search explains that. */
function decisionOf(elements: Elements): Decision | undefined {
  const unmatched = matchDequeues(elements);
  if (unmatched) return unmatched;
  const { dequeue, openDequeues } = elements;
  const violationAmong = (some: Int32Array): Refutation | undefined =>
    findOvertaken(elements, some) ?? findFalselyEmpty(elements, some);
  const byEnd = byEndOfEnqueue(elements);
  if (openDequeues.length === 0) return violationAmong(byEnd) ?? { valid: true };
  const certain = violationAmong(byEnd.filter((element) => dequeue[element] !== none));
  if (certain) return certain;
  const missing = byEnd.filter((element) => dequeue[element] === none);
  for (const [at, element] of missing.entries()) dequeue[element] = openDequeues[at] ?? none;
  if (violationAmong(byEnd) === undefined) return { valid: true };
  // The proof would say of a dequeue in flight that its outcome is unknown.
  return elements.part.isPrefix ? undefined : findShortage(elements, missing);
}

/** Finds a dequeue with more `missing` elements ahead of it than open dequeues had started when it completed. */
function findShortage(elements: Elements, missing: Int32Array): Refutation | undefined {
  const { part, enqueue, openDequeues, scratch } = elements;
  const { f, start, end, output, outcome } = part.history.operations;
  const dequeueF = part.history.events.fNames.find('dequeue');
  const lost = Array.from(missing, (element) => enqueue[element]!);
  for (const row of part.rows) {
    if (f[row] !== dequeueF || outcome[row] !== okOutcome) continue;
    const behind = output[row] === nullId ? row : enqueue[scratch.notes[output[row]!]!]!;
    const ahead = firstWhere(lost.length, (at) => end[lost[at]!]! > start[behind]!);
    const open = firstWhere(openDequeues.length, (at) => start[openDequeues[at]!]! > end[row]!);
    if (ahead > open)
      return tooFewOpen(part, row, behind, lost.slice(0, open + 1), openDequeues.slice(0, open));
  }
  return undefined;
}

function matchDequeues(elements: Elements): Refutation | undefined {
  const { part, enqueue, dequeue, scratch } = elements;
  const { start, end, output, f, outcome } = part.history.operations;
  const dequeueF = part.history.events.fNames.find('dequeue');
  for (const row of part.rows) {
    const value = output[row] ?? 0;
    if (f[row] !== dequeueF || outcome[row] !== okOutcome || value === nullId) continue;
    const element = scratch.notes[value] ?? none;
    if (element === none) return neverInserted(part, row, 'enqueued');
    const enqueued = enqueue[element] ?? 0;
    const first = dequeue[element] ?? none;
    if (first !== none) return removedTwice(part, enqueued, [first, row], 'enqueued');
    if ((end[row] ?? 0) < (start[enqueued] ?? 0)) return insertedLater(part, enqueued, row, 'enqueued');
    dequeue[element] = row;
  }
  return undefined;
}

/** The elements whose enqueue was acknowledged, in order of acknowledgement. */
function byEndOfEnqueue({ part, count, enqueue, scratch }: Elements): Int32Array {
  const { end } = part.history.operations;
  const byEnd = scratch.array(2, count);
  let ended = 0;
  for (let element = 0; element < count; element++) {
    const at = end[enqueue[element] ?? 0] ?? never;
    if (at === never) continue;
    scratch.atEvent[at] = element;
    byEnd[ended++] = at;
  }
  byEnd.subarray(0, ended).sort();
  for (let at = 0; at < ended; at++) byEnd[at] = scratch.atEvent[byEnd[at] ?? 0] ?? 0;
  return byEnd.subarray(0, ended);
}

/** The start of the element's dequeue, or `never` if it was not dequeued. */
function dequeueStart({ part, dequeue }: Elements, element: number): number {
  const row = dequeue[element] ?? none;
  return row === none ? never : (part.history.operations.start[row] ?? 0);
}

/** Sweeps enqueues by start. Among the elements whose enqueue has completed, tracks the one that is dequeued last. */
function findOvertaken(elements: Elements, byEnd: Int32Array): Refutation | undefined {
  const { part, count, enqueue, dequeue } = elements;
  const { start, end } = part.history.operations;
  let at = 0;
  let last: number = none;
  let lastStart = -1;
  for (let element = 0; element < count; element++) {
    const startedAt = start[enqueue[element] ?? 0] ?? 0;
    for (; at < byEnd.length && (end[enqueue[byEnd[at] ?? 0] ?? 0] ?? 0) < startedAt; at++) {
      const dequeued = dequeueStart(elements, byEnd[at] ?? 0);
      if (dequeued > lastStart) [last, lastStart] = [byEnd[at] ?? 0, dequeued];
    }
    const row = dequeue[element] ?? none;
    if (row !== none && (end[row] ?? 0) < lastStart) return overtaken(elements, last, element);
  }
  return undefined;
}

/**
 * An element is certainly in the queue from the completion of its enqueue to the start of its dequeue. These
 * intervals must not completely cover a dequeue that found the queue empty.
 */
function findFalselyEmpty(elements: Elements, byEnd: Int32Array): Refutation | undefined {
  const { part, scratch } = elements;
  const { f, start, end, output, outcome } = part.history.operations;
  const dequeueF = part.history.events.fNames.find('dequeue');
  const from = scratch.array(3, byEnd.length);
  const to = scratch.array(4, byEnd.length);
  const intervals = coveredIntervals(elements, byEnd, from, to);
  let at = 0;
  for (const row of part.rows) {
    if (f[row] !== dequeueF || outcome[row] !== okOutcome || output[row] !== nullId) continue;
    const startedAt = start[row] ?? 0;
    while (at < intervals && (to[at] ?? 0) < startedAt) at++;
    if (at < intervals && (from[at] ?? 0) < startedAt && (end[row] ?? 0) < (to[at] ?? 0))
      return neverEmpty(elements, coverOf(elements, byEnd, row), row);
  }
  return undefined;
}

/**
 * Merges the intervals in which some element is certainly present into `from` and `to`. Returns the number of
 * intervals.
 */
function coveredIntervals(elements: Elements, byEnd: Int32Array, from: Int32Array, to: Int32Array): number {
  const { end } = elements.part.history.operations;
  let count = 0;
  for (let at = 0; at < byEnd.length; at++) {
    const element = byEnd[at] ?? 0;
    const since = end[elements.enqueue[element] ?? 0] ?? 0;
    const until = dequeueStart(elements, element);
    if (until < since) continue;
    if (count > 0 && since < (to[count - 1] ?? 0)) to[count - 1] = Math.max(to[count - 1] ?? 0, until);
    else {
      from[count] = since;
      to[count++] = until;
    }
  }
  return count;
}

/** A smallest set of elements whose intervals together cover the whole dequeue. */
function coverOf(elements: Elements, byEnd: Int32Array, row: number): number[] {
  const { start, end } = elements.part.history.operations;
  const cover: number[] = [];
  let reached = start[row] ?? 0;
  for (let at = 0; reached <= (end[row] ?? 0);) {
    let best: number = none;
    let until = reached;
    for (; at < byEnd.length && (end[elements.enqueue[byEnd[at] ?? 0] ?? 0] ?? 0) < reached; at++)
      if (dequeueStart(elements, byEnd[at] ?? 0) > until) {
        best = byEnd[at] ?? 0;
        until = dequeueStart(elements, best);
      }
    if (best === none) throw new Error('the interval has a gap');
    cover.push(best);
    reached = until;
  }
  return cover;
}
