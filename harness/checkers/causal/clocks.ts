/**
 * Vector clocks, which record how much of each session an operation depends on. There is one row per operation and
 * one column per session.
 *
 * A run can have very many sessions, because every process that times out is replaced by a new one. All columns may
 * then not fit in memory, so they are computed in blocks, with one pass over the operations per block. This bounds
 * the memory, and the time is still O(operations * sessions).
 */
import type { Budget } from '../checker.ts';
import { none, type ReadsFrom } from '../readsFrom.ts';
import { stepsPerSpend } from './order.ts';

/** A block of clocks. */
export interface Clocks {
  /** The session of each column. */
  readonly sessions: Int32Array;
  readonly width: number;
  /**
   * Entry `id * width + column` is 1 + the last operation of that column's session in the causal past of `id`
   * (including `id` itself), or 0 if there is none.
   */
  readonly known: Int32Array;
}

/** 128 MB. */
const entriesMax = 32 * 1024 * 1024;
const widthMin = 16;

/** Splits the sessions into blocks whose clocks are computed together. Only sessions that write need a column. */
export function blocksOf(readsFrom: ReadsFrom, width: number = widthFor(readsFrom)): Int32Array[] {
  const writers = writingSessions(readsFrom);
  const blocks: Int32Array[] = [];
  for (let at = 0; at < writers.length; at += width) blocks.push(writers.subarray(at, at + width));
  return blocks;
}

/** The number of columns that fit in memory. */
function widthFor({ length }: ReadsFrom): number {
  return Math.max(widthMin, Math.floor(entriesMax / Math.max(1, length)));
}

function writingSessions({ sessionCount, sessionStart, writes }: ReadsFrom): Int32Array {
  const found = new Int32Array(sessionCount);
  let count = 0;
  for (let session = 0; session < sessionCount; session++) {
    let id = sessionStart[session] ?? 0;
    const end = sessionStart[session + 1] ?? 0;
    while (id < end && writes[id] === 0) id++;
    if (id < end) found[count++] = session;
  }
  return found.subarray(0, count);
}

/**
 * Computes one block of clocks for the operations in `sequence`, which must be in causal order. Returns undefined if
 * the budget runs out. `memory` is an optional buffer to reuse from an earlier block. O(operations * width).
 */
export function clocksOf(
  readsFrom: ReadsFrom,
  sequence: Int32Array,
  sessions: Int32Array,
  budget: Budget,
  memory?: Int32Array,
): Clocks | undefined {
  const width = sessions.length;
  const entries = readsFrom.length * width;
  const known = memory && memory.length >= entries ? memory.fill(0) : new Int32Array(entries);
  const column = new Int32Array(readsFrom.sessionCount).fill(none);
  for (let at = 0; at < width; at++) column[sessions[at] ?? 0] = at;
  // Nothing before the first operation of these sessions can depend on them.
  const isInBlock = (id: number): boolean => column[readsFrom.session[id] ?? 0] !== none;
  for (let from = Math.max(0, sequence.findIndex(isInBlock)); from < sequence.length; from += stepsPerSpend) {
    fillRows(readsFrom, sequence.subarray(from, from + stepsPerSpend), column, width, known);
    if (!budget.spend(stepsPerSpend)) return undefined;
  }
  return { sessions, width, known };
}

function fillRows(
  { session, sessionStart, from }: ReadsFrom,
  ids: Int32Array,
  column: Int32Array,
  width: number,
  known: Int32Array,
): void {
  for (let at = 0; at < ids.length; at++) {
    const id = ids[at] ?? 0;
    const own = session[id] ?? 0;
    const source = from[id] ?? none;
    const row = id * width;
    if (id > (sessionStart[own] ?? 0)) join(known, row, row - width, width);
    if (source >= 0) join(known, row, source * width, width);
    const ownColumn = column[own] ?? none;
    if (ownColumn !== none) known[row + ownColumn] = id + 1;
  }
}

/** Sets the row at offset `into` to the element-wise maximum of itself and the row at offset `other`. */
export function join(rows: Int32Array, into: number, other: number, width: number): void {
  for (let at = 0; at < width; at++) {
    const entry = rows[other + at] ?? 0;
    if (entry > (rows[into + at] ?? 0)) rows[into + at] = entry;
  }
}
