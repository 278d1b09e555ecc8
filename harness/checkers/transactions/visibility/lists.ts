/**
 * Visibility derived from list reads. A list holds every element appended to it, so a reader sees the writers of all
 * its elements, and it is known which of their appends the read lacks.
 */
import { GrowableArray } from '../../../history/columns/growing.ts';
import { readMicro } from '../../../history/columns/microScanner.ts';
import type { Analysis } from '../analysis.ts';
import type { SeenLists } from '../inference.ts';
import type { Footprints } from '../search/footprints.ts';
import { noTransaction, type Sessions } from './sessions.ts';
import { SourcesBuilder, type Sources } from './sources.ts';

/** The position of an element that was never read: after all others. */
const unread = 2 ** 31 - 1;

export class ListReads {
  private readonly analysis: Analysis;
  private readonly footprints: Footprints;
  private readonly lists: SeenLists;
  /** Per operation row: the transaction number. */
  private readonly numbers: Int32Array;
  /** Per transaction: the keys that it read, and for each the position just past the last element it saw. */
  private readonly first: Int32Array;
  private readonly key = new GrowableArray(Int32Array);
  private readonly end = new GrowableArray(Int32Array);
  /** The same end position per footprint read, and the last position per footprint write. */
  private readonly endOfRead: Int32Array;
  private readonly placeOfWrite: Int32Array;

  /** O(micro-operations). */
  constructor(analysis: Analysis, footprints: Footprints, lists: SeenLists) {
    this.analysis = analysis;
    this.footprints = footprints;
    this.lists = lists;
    this.numbers = new Int32Array(analysis.txns.length).fill(noTransaction);
    footprints.row.forEach((row, txn) => (this.numbers[row] = txn));
    this.first = new Int32Array(footprints.count + 1);
    this.endOfRead = new Int32Array(footprints.readKey.length);
    this.placeOfWrite = new Int32Array(footprints.writeKey.length);
    const ends = new Int32Array(footprints.keyCount).fill(-1);
    const places = new Int32Array(footprints.keyCount);
    for (let txn = 0; txn < footprints.count; txn++) this.indexTxn(txn, ends, places);
  }

  /** Indexes one transaction. `ends` and `places` are per-key scratch arrays, restored before returning. */
  private indexTxn(txn: number, ends: Int32Array, places: Int32Array): void {
    const { row, firstRead, readKey, firstWrite, writeKey } = this.footprints;
    const { firstMicro, kind, key } = this.analysis.txns;
    const { order, placeOf } = this.lists;
    const own = row[txn] ?? 0;
    for (let micro = firstMicro[own] ?? 0; micro < (firstMicro[own + 1] ?? 0); micro++) {
      const keyId = key[micro] ?? 0;
      if (kind[micro] !== readMicro) places[keyId] = Math.max(places[keyId] ?? 0, placeOf[micro] || unread);
      else if ((order.seen[micro] ?? 0) >= 0) ends[keyId] = this.lists.seenEnd(micro);
    }
    for (let read = firstRead[txn] ?? 0; read < (firstRead[txn + 1] ?? 0); read++)
      this.endOfRead[read] = ends[readKey[read] ?? 0] ?? 0;
    for (let write = firstWrite[txn] ?? 0; write < (firstWrite[txn + 1] ?? 0); write++) {
      this.placeOfWrite[write] = places[writeKey[write] ?? 0] ?? 0;
      places[writeKey[write] ?? 0] = 0;
    }
    for (let micro = firstMicro[own] ?? 0; micro < (firstMicro[own + 1] ?? 0); micro++) {
      const keyId = key[micro] ?? 0;
      if ((ends[keyId] ?? -1) < 0) continue;
      this.key.push(keyId);
      this.end.push(ends[keyId] ?? 0);
      ends[keyId] = -1;
    }
    this.first[txn + 1] = this.key.length;
  }

  /**
   * The writers of the elements that each transaction read, omitting those that it sees transitively. O(elements
   * read).
   */
  ofSessions({ members, session }: Sessions): Sources {
    const builder = new SourcesBuilder(this.footprints.count);
    /** Per key and session: how much of the list has been seen. */
    const known = new Map<number, number>();
    for (let txn = 0; txn < this.footprints.count; txn++) {
      for (let read = this.first[txn] ?? 0; read < (this.first[txn + 1] ?? 0); read++) {
        const key = this.key.at(read) ?? 0;
        const end = this.end.at(read) ?? 0;
        const place = key * members.length + (session[txn] ?? 0);
        let from = Math.max(this.lists.order.firstPlace[key] ?? 0, known.get(place) ?? 0);
        known.set(place, Math.max(from, end));
        for (let at = end - 1; at >= from; at--) {
          const source = this.writerAt(at);
          if (source === noTransaction || source === txn) continue;
          builder.add(source, key);
          from = Math.max(from, this.endSeenBy(source, key));
        }
      }
      builder.end(txn);
    }
    return builder.sources();
  }

  /**
   * Like `ofSessions`, but includes only writers whose appends appear in some of a transaction's reads and are
   * missing from others. With `isLastOnly`, considers only the writer of each list's last element. O(elements read).
   */
  ofFractured(isLastOnly: boolean): Sources {
    const builder = new SourcesBuilder(this.footprints.count);
    const ends = new Int32Array(this.footprints.keyCount).fill(unread);
    for (let txn = 0; txn < this.footprints.count; txn++) {
      const [from = 0, to = 0] = this.first.subarray(txn, txn + 2);
      for (let read = from; read < to; read++) ends[this.key.at(read) ?? 0] = this.end.at(read) ?? 0;
      for (let read = from; to - from > 1 && read < to; read++) {
        const key = this.key.at(read) ?? 0;
        for (let at = (this.end.at(read) ?? 0) - 1; at >= (this.lists.order.firstPlace[key] ?? 0); at--) {
          const source = this.writerAt(at);
          if (source === noTransaction || source === txn) continue;
          if (this.isBeyond(source, ends)) builder.add(source, key);
          if (isLastOnly) break;
        }
      }
      for (let read = from; read < to; read++) ends[this.key.at(read) ?? 0] = unread;
      builder.end(txn);
    }
    return builder.sources();
  }

  /** The number of the transaction that appended an element. */
  private writerAt(place: number): number {
    return (
      this.numbers[this.analysis.txns.owner[this.lists.order.writer[place] ?? -1] ?? -1] ?? noTransaction
    );
  }

  private endSeenBy(txn: number, key: number): number {
    for (let read = this.first[txn] ?? 0; read < (this.first[txn + 1] ?? 0); read++)
      if (this.key.at(read) === key) return this.end.at(read) ?? 0;
    return 0;
  }

  /** Whether a transaction appended an element past one of these end positions. */
  private isBeyond(writer: number, ends: Int32Array): boolean {
    const { firstWrite, writeKey } = this.footprints;
    for (let write = firstWrite[writer] ?? 0; write < (firstWrite[writer + 1] ?? 0); write++)
      if ((this.placeOfWrite[write] ?? 0) > (ends[writeKey[write] ?? 0] ?? 0)) return true;
    return false;
  }

  /** Whether a list read lacks an element that `writer` appended to it. O(keys that it wrote). */
  lacks(read: number, writer: number): boolean {
    const { readKey, firstWrite, writeKey } = this.footprints;
    let write = firstWrite[writer] ?? 0;
    while (write < (firstWrite[writer + 1] ?? 0) && writeKey[write] !== readKey[read]) write++;
    return (this.placeOfWrite[write] ?? 0) > (this.endOfRead[read] ?? 0);
  }
}
