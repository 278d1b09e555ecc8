/** The known facts about each element of a set. */
import type { Elements } from './elements.ts';

/**
 * Columns indexed by element id, for every element that an operation tried to add, remove or look up. Rows refer to
 * `history.operations` or are `noRow`. Times are event indices.
 */
export interface ElementFacts {
  readonly elements: Elements;
  readonly length: number;
  /** The first add that did not fail. */
  readonly addRow: Int32Array;
  /** How many adds did not fail; the initial state counts as one. */
  readonly adds: Int32Array;
  /** When the first such add was invoked: −1 for initial elements, `never` if there is none. */
  readonly addedFrom: Int32Array;
  /** The first add that failed. */
  readonly failedRow: Int32Array;
  /** When an add was first acknowledged, or `never`. */
  readonly ackedAt: Int32Array;
  /** The add that was acknowledged at `ackedAt`. */
  readonly ackedRow: Int32Array;
  /** A remove that did not fail. */
  readonly removeRow: Int32Array;
  /** The first acknowledged remove to complete among those that certainly found the element. */
  readonly removedRow: Int32Array;
  /** The earliest-completing read that contains the element. */
  readonly firstSeenRow: Int32Array;
  /** The latest-starting read that contains the element. */
  readonly lastSeenRow: Int32Array;
  /** The latest-starting read that misses the element. */
  readonly lastMissedRow: Int32Array;
  /**
   * The last final read at each node. A read is final if it started after the last add or remove completed. Empty if
   * some node did not respond at the end, since that node may have elements that the others lack.
   */
  readonly lastFinalRows: readonly number[];
  /** How many of `lastFinalRows` contain the element. */
  readonly finalReadCount: Int32Array;
  /** Indexed by element id minus `length`: a read that contains an element that no operation mentioned. */
  readonly strangers: number[];
  /** A read that lists the element more than once. */
  readonly listedTwiceRow: Int32Array;
}
