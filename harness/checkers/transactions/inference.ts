/** The ordering information that `lists.ts` and `registers.ts` infer from the values read and written. */
import type { Edges } from './edges.ts';
import type { Findings } from './findings.ts';
import type { KeyAssumption, VersionPair } from './keyOrder.ts';
import type { ListOrder } from './listOrder.ts';

/** The source of a read that returned the initial value. */
export const initialSource = -1;
/** The source of a read whose writer is unknown. */
export const unknownSource = -2;

/** The list contents observed by reads. */
export interface SeenLists {
  readonly order: ListOrder;
  /** Per append: 1 + the position of its element in the order, or 0 if it was never read. */
  readonly placeOf: Int32Array;
  /** The position just past the last element that a read returned. */
  seenEnd(read: number): number;
}

/** The result of inference for one dialect. */
export interface Inference {
  readonly edges: Edges;
  /** Whether the reads leave the order of some key's writers undetermined. */
  readonly isOrderOpen: boolean;
  readonly lists?: SeenLists;
  /** The last write that a read observed, `initialSource` or `unknownSource`. */
  source(read: number): number;
  /** The write in transaction `by` that `write` replaced or followed, or −1 if unknown. Used in explanations. */
  replacedBy(write: number, by: number): number;
  /**
   * The transactions whose session or real-time order shows that the version accessed by `micro` precedes `write`.
   */
  evidence?(micro: number, write: number): VersionPair | undefined;
  /**
   * Repeats the inference with an assumption about every key. Violations of the assumption are added to `findings`.
   */
  assuming?(assumption: KeyAssumption, findings: Findings): Inference;
}
