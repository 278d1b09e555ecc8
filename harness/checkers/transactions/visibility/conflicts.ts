/**
 * The write order implied by reads when a transaction sees everything it depends on: if t read key k from w, every
 * other writer of k that is visible to t precedes w (Biswas & Enea, OOPSLA 2019). Visibility does not depend on the
 * order being sought, so these constraints are plain edges, and a cycle is a violation.
 */
import { GrowableArray } from '../../../history/columns/growing.ts';
import { initialSource } from '../inference.ts';
import type { Footprints } from '../search/footprints.ts';
import type { ListReads } from './lists.ts';

/** `earlier` wrote before `later`, because both were visible to `reader` and it read from `later`. */
export class Conflicts {
  readonly earlier = new GrowableArray(Int32Array);
  /** A transaction, or `initialSource`, which is an immediate contradiction. */
  readonly later = new GrowableArray(Int32Array);
  readonly reader = new GrowableArray(Int32Array);
  readonly key = new GrowableArray(Int32Array);
  /** The first conflict that directly contradicts a read, or −1. */
  contradiction = -1;
  private readonly footprints: Footprints;
  private readonly lists: ListReads | undefined;

  /** If `lists` is given, the write order is already known, so only contradictions are recorded. */
  constructor(footprints: Footprints, lists?: ListReads) {
    this.footprints = footprints;
    this.lists = lists;
  }

  get length(): number {
    return this.earlier.length;
  }

  /** Records that `earlier` is visible to `reader` and wrote the key of `read`. */
  add(earlier: number, reader: number, read: number): void {
    const { readKey, readFrom } = this.footprints;
    const later = readFrom[read] ?? initialSource;
    if (earlier === later || earlier === reader || this.lists?.lacks(read, earlier) === false) return;
    const isContradiction = later === initialSource || this.lists !== undefined;
    if (isContradiction && this.contradiction < 0) this.contradiction = this.length;
    this.earlier.push(earlier);
    this.later.push(later);
    this.reader.push(reader);
    this.key.push(readKey[read] ?? 0);
  }
}
