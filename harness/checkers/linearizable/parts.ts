/** Splits a history by key where keys are independent (P-compositionality: Horn & Kroening 2015). */
import type { History } from '../../history/columns/history.ts';
import { noName } from '../../history/columns/interner.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { arrayOf, zeros } from '../graph/arrays.ts';
import { groupBy, membersOfGroup, type Groups } from '../graph/groups.ts';

/** The operations of all keys that count, by key; keys in the order of their first operations. */
export class Parts {
  readonly count: number;
  /** The id of the key of each part in `keyNames`; `noName` for operations without one, and when nothing is split. */
  readonly key: Int32Array;
  /** By row of `history.operations`: its part, or `noPart` if it does not count. */
  readonly ofRow: Int32Array;
  /** How many rows count. */
  readonly length: number;
  private rowsByPart: Groups | undefined;

  constructor(keys: readonly number[], ofRow: Int32Array, length: number) {
    this.count = keys.length;
    this.key = arrayOf(keys);
    this.ofRow = ofRow;
    this.length = length;
  }

  /** The rows of a part, by start. O(operations) the first time: whoever can do without does. */
  rowsOf(part: number): Int32Array {
    return membersOfGroup((this.rowsByPart ??= groupBy(this.ofRow, this.count)), part);
  }
}

/** The part of rows that do not count. */
export const noPart = -1;

/**
 * What must be explained, and open operations that may have taken effect, key by key. Operations that failed are left
 * out, and observers without a response: an operation that changes no state and tells nothing is explained by any
 * order. O(operations).
 */
export function partsOf(history: History, spec: SequentialSpec): Parts {
  const { length, outcome, f, key } = history.operations;
  const { fNames, keyNames } = history.events;
  const observes = new Uint8Array(fNames.size);
  for (let id = 0; id < fNames.size; id++) observes[id] = spec.observers.includes(fNames.get(id)) ? 1 : 0;
  const partOf = zeros(keyNames.size + 1).fill(noPart);
  const ofRow = zeros(length);
  const keys: number[] = [];
  let counted = 0;
  for (let row = 0; row < length; row++) {
    const id = spec.byKey ? (key[row] as number) : noName;
    let part = partOf[id - noName] as number;
    if (part === noPart) part = partOf[id - noName] = keys.push(id) - 1;
    const counts =
      outcome[row] === okOutcome || (outcome[row] !== failOutcome && observes[f[row] as number] === 0);
    ofRow[row] = counts ? part : noPart;
    if (counts) counted++;
  }
  return new Parts(keys, ofRow, counted);
}
