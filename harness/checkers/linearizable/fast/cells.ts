/**
 * The operations on one register as reads and writes of value ids, in columns. Zones and chains are computed from
 * these. This is `accessesOf` for a single key, in arrays that are reused for the next key.
 */
import type { History } from '../../../history/columns/history.ts';
import { initialId, mismatchAccess, updateAccess } from '../../accesses.ts';
import { accessTableOf, endAt, foreign, leftAt, nothing, rowSize, seenAt, startAt } from './accessTable.ts';
import { scratchOf, type Scratch } from './scratch.ts';
import type { Part } from './specialCase.ts';

/** The accesses to one register, in invocation order. Only the first `length` entries of each column are valid. */
export interface Cells {
  readonly history: History;
  readonly length: number;
  /** Row in `history.operations`. */
  readonly row: Int32Array;
  /** `readAccess`, `writeAccess`, `updateAccess` or `mismatchAccess`. */
  readonly kind: Int32Array;
  /** Id of the value read, or `noValue`. */
  readonly seen: Int32Array;
  /** Id of the value written, or `noValue`. */
  readonly left: Int32Array;
  /** Index of the invocation. */
  readonly start: Int32Array;
  /** Index of the completion; `never` when open. */
  readonly end: Int32Array;
  /** Id of the initial value. */
  readonly initial: number;
  /** Number of cas operations, whether or not they matched. */
  readonly compared: number;
  readonly scratch: Scratch;
}

/** The first scratch slot that cells do not use. */
export const freeSlot = 6;

/** The cells of a part, or undefined if any of its operations is not a register access. O(rows). */
export function cellsOf({ history, spec, rows, initial }: Part): Cells | undefined {
  if (!spec.accesses) return undefined;
  const table = accessTableOf(history, spec);
  const scratch = scratchOf(history.events);
  const [row, kind, seen, left, start, end] = [0, 1, 2, 3, 4, 5].map((slot) =>
    scratch.array(slot, rows.length),
  ) as [Int32Array, Int32Array, Int32Array, Int32Array, Int32Array, Int32Array];
  let length = 0;
  let compared = 0;
  for (let position = 0; position < rows.length; position++) {
    const at = rowSize * (rows[position] ?? 0);
    const access = table[at] ?? nothing;
    if (access === foreign) return undefined;
    if (access === nothing) continue;
    if (access === updateAccess || access === mismatchAccess) compared++;
    row[length] = rows[position] ?? 0;
    kind[length] = access;
    seen[length] = table[at + seenAt] ?? 0;
    left[length] = table[at + leftAt] ?? 0;
    start[length] = table[at + startAt] ?? 0;
    end[length++] = table[at + endAt] ?? 0;
  }
  const initialValue = initialId(history, spec, initial);
  scratch.reserveNotes(history.events.values.size);
  const columns = { row, kind, seen, left, start, end };
  return { history, length, ...columns, initial: initialValue, compared, scratch };
}
