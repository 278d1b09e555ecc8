/** Splits a history by key if keys are independent (P-compositionality: Horn & Kroening 2015). */
import type { History } from '../../history/columns/history.ts';
import { noName } from '../../history/columns/interner.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { arrayOf, zeros } from '../graph/arrays.ts';
import { groupBy, membersOfGroup, type Groups } from '../graph/groups.ts';

/** The relevant operations, grouped by key. Keys are ordered by their first operation. */
export class Parts {
  readonly count: number;
  /**
   * Per part, the id of its key in `keyNames`. It is `noName` for operations without a key and for an unsplit
   * history.
   */
  readonly key: Int32Array;
  /** Per row of `history.operations`, its part, or `noPart` if the row is irrelevant. */
  readonly ofRow: Int32Array;
  /** Number of relevant rows. */
  readonly length: number;
  private rowsByPart: Groups | undefined;

  constructor(keys: readonly number[], ofRow: Int32Array, length: number) {
    this.count = keys.length;
    this.key = arrayOf(keys);
    this.ofRow = ofRow;
    this.length = length;
  }

  /** The rows of a part, sorted by start. The first call takes O(operations), so callers avoid it if they can. */
  rowsOf(part: number): Int32Array {
    return membersOfGroup((this.rowsByPart ??= groupBy(this.ofRow, this.count)), part);
  }
}

/** The part of an irrelevant row. */
export const noPart = -1;

/**
 * Groups by key the completed operations and the open ones that may have had an effect. Drops failed operations and
 * open observers, which fit any order because they have neither an effect nor an output. O(operations).
 */
export function partsOf(history: History, spec: SequentialSpec): Parts {
  const { length, outcome, f, key } = history.operations;
  const { fNames, keyNames } = history.events;
  const observes = new Uint8Array(fNames.size);
  for (let id = 0; id < fNames.size; id++) observes[id] = spec.observers.includes(fNames.get(id)) ? 1 : 0;
  const partOf = zeros(keyNames.size + 1).fill(noPart);
  const ofRow = zeros(length);
  const keys: number[] = [];
  let relevantCount = 0;
  for (let row = 0; row < length; row++) {
    const id = spec.byKey ? (key[row] as number) : noName;
    let part = partOf[id - noName] as number;
    if (part === noPart) part = partOf[id - noName] = keys.push(id) - 1;
    const isRelevant =
      outcome[row] === okOutcome || (outcome[row] !== failOutcome && observes[f[row] as number] === 0);
    ofRow[row] = isRelevant ? part : noPart;
    if (isRelevant) relevantCount++;
  }
  return new Parts(keys, ofRow, relevantCount);
}
