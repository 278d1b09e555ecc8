/**
 * The accesses of a history in row-major layout. Keys are checked one at a time and the rows of a key are far apart,
 * so reading a row should touch one place in memory rather than six.
 */
import type { History } from '../../../history/columns/history.ts';
import { failOutcome, never, okOutcome } from '../../../history/columns/operations.ts';
import type { SequentialSpec } from '../../../specs/spec.ts';
import { AccessReader } from '../../accesses.ts';

/** Number of integers per row. The first is the access kind, or `nothing` or `foreign`. */
export const rowSize = 5;
/** Offsets of the other fields. */
export const seenAt = 1;
export const leftAt = 2;
export const startAt = 3;
/** Index of the completion; `never` when open. */
export const endAt = 4;

/** The kind of an operation that neither has an effect nor observes anything. */
export const nothing = -1;
/** The kind of an operation that is not a register access. */
export const foreign = -2;

const tables = new WeakMap<History, { readonly spec: SequentialSpec; readonly table: Int32Array }>();

/** The table of a history, with one row per row of `history.operations`. O(operations) on the first call. */
export function accessTableOf(history: History, spec: SequentialSpec): Int32Array {
  const known = tables.get(history);
  if (known?.spec === spec) return known.table;
  const table = tableOf(history, spec);
  tables.set(history, { spec, table });
  return table;
}

function tableOf(history: History, spec: SequentialSpec): Int32Array {
  const { length, f, outcome, start, end } = history.operations;
  const table = new Int32Array(rowSize * length);
  const reader = new AccessReader(history, spec);
  for (let row = 0, at = 0; row < length; row++, at += rowSize) {
    const isOk = outcome[row] === okOutcome;
    if (outcome[row] === failOutcome) table[at] = nothing;
    else if (!reader.supports(f[row] ?? 0) || !reader.read(row, isOk)) table[at] = foreign;
    else if (reader.isNoOp) table[at] = nothing;
    else {
      table[at] = reader.kind;
      table[at + seenAt] = reader.seen;
      table[at + leftAt] = reader.left;
      table[at + startAt] = start[row] ?? 0;
      table[at + endAt] = isOk ? (end[row] ?? 0) : never;
    }
  }
  return table;
}
