/** Inference for list-append: derives dependencies between transactions from list reads (Elle §4.3). */
import { LinkedLists } from '../graph/groups.ts';
import { Edges, rwEdge, wrEdge, wwEdge } from './edges.ts';
import type { Findings } from './findings.ts';
import { findFutureReads, findInternalLists } from './internal.ts';
import { ListAnomalies } from './listAnomalies.ts';
import { listOrderOf, type ListOrder } from './listOrder.ts';
import { appendMicro } from '../../history/columns/microScanner.ts';
import type { Describer } from './describer.ts';
import { addOverwrites, findLostUpdates } from './overwrites.ts';
import { committed, type Transactions } from './transactions.ts';
import { initialSource, unknownSource, type Inference } from './inference.ts';
import type { Writers } from './writers.ts';

/**
 * Infers edges and anomalies. Open transactions whose appends were read become committed. O(size of the responses).
 */
export function inferFromLists(
  txns: Transactions,
  writers: Writers,
  findings: Findings,
  describer: Describer,
): Inference {
  const order = listOrderOf(txns, writers);
  const anomalies = new ListAnomalies(txns, writers, order, findings, describer);
  anomalies.find();
  const { isCorrupt, placeOf } = anomalies;
  findInternalLists(txns, findings, describer);
  const seenEnd = (read: number): number =>
    (order.firstPlace[txns.key[read] ?? 0] ?? 0) + (order.seen[read] ?? 0);
  findFutureReads(
    txns,
    (read) => {
      const write = txns.nextWrite[read] ?? -1;
      const place = write < 0 ? 0 : (placeOf[write] ?? 0);
      return place > 0 && place <= seenEnd(read) ? write : -1;
    },
    findings,
    describer,
  );
  const versionOf = (read: number): number =>
    isCorrupt[txns.key[read] ?? 0] === 1 ? -1 : seenEnd(read) + (txns.key[read] ?? 0);
  findLostUpdates(txns, order.writer.length + txns.keyCount, versionOf, findings, describer);
  const found = new ListEdges(txns, order, isCorrupt, placeOf);
  const edges = found.edges();
  return {
    edges,
    isOrderOpen: found.isOrderOpen,
    lists: { order, placeOf, seenEnd },
    source: (read) => {
      const seen = order.seen[read] ?? 0;
      if (seen <= 0) return seen === 0 ? initialSource : unknownSource;
      return order.writer[seenEnd(read) - 1] ?? unknownSource;
    },
    replacedBy: (append) => found.before(append),
  };
}

class ListEdges {
  private readonly txns: Transactions;
  private readonly order: ListOrder;
  private readonly isCorrupt: Uint8Array;
  private readonly placeOf: Int32Array;
  /** Per position: the first committed append at or after it, or −1. */
  private readonly nextWriter: Int32Array;
  /** Per key: the last committed append that was read, or −1. */
  private readonly lastWriter: Int32Array;
  private readonly found: Edges;
  /** Whether some key has unread appends from more than one transaction. */
  isOrderOpen = false;

  constructor(txns: Transactions, order: ListOrder, isCorrupt: Uint8Array, placeOf: Int32Array) {
    this.txns = txns;
    this.order = order;
    this.isCorrupt = isCorrupt;
    this.placeOf = placeOf;
    this.nextWriter = new Int32Array(order.writer.length);
    this.lastWriter = new Int32Array(txns.keyCount).fill(-1);
    this.found = new Edges(txns.length);
  }

  edges(): Edges {
    for (let key = 0; key < this.txns.keyCount; key++) if (this.isCorrupt[key] === 0) this.addOrderEdges(key);
    const lastReads = new LinkedLists(this.txns.keyCount, this.txns.kind.length);
    const unread = new LinkedLists(this.txns.keyCount, this.txns.kind.length);
    // Iterate backwards, so that prepending leaves the lists in order.
    for (let micro = this.txns.kind.length - 1; micro >= 0; micro--) {
      const key = this.txns.key[micro] ?? 0;
      if (this.isCorrupt[key] === 1) continue;
      if (this.isUnread(micro)) unread.prepend(key, micro);
      else if (this.txns.isExternal[micro] === 1 && this.addReadEdges(micro)) lastReads.prepend(key, micro);
    }
    for (let key = 0; key < this.txns.keyCount; key++)
      if (unread.first(key) >= 0) this.addUnreadEdges(key, lastReads, unread);
    return this.found;
  }

  /** The committed append that precedes `append` in its key's order, or −1. */
  before(append: number): number {
    const { writer, firstPlace } = this.order;
    const { key, owner, status } = this.txns;
    const keyId = key[append] ?? 0;
    const place = (this.placeOf[append] ?? 0) - 1;
    if (place < 0) return this.lastWriter[keyId] ?? -1;
    for (let at = place - 1; at >= (firstPlace[keyId] ?? 0); at--)
      if (status[owner[writer[at] ?? 0] ?? 0] === committed) return writer[at] ?? -1;
    return -1;
  }

  /** Adds a ww edge from the writer of each element to the writer of the next. */
  private addOrderEdges(key: number): void {
    const { firstPlace, writer } = this.order;
    const { owner, status } = this.txns;
    let next = -1;
    for (let place = (firstPlace[key + 1] ?? 0) - 1; place >= (firstPlace[key] ?? 0); place--) {
      const micro = writer[place] ?? 0;
      if (status[owner[micro] ?? 0] === committed) {
        if (next < 0) this.lastWriter[key] = micro;
        else this.found.add(owner[micro] ?? 0, owner[next] ?? 0, wwEdge, next);
        next = micro;
      }
      this.nextWriter[place] = next;
    }
  }

  /**
   * Adds a wr edge from the last element read and an rw edge to the next. Returns true if no later committed append
   * was read.
   */
  private addReadEdges(read: number): boolean {
    const { firstPlace, writer, seen } = this.order;
    const { owner, status, key } = this.txns;
    const keyId = key[read] ?? 0;
    const reader = owner[read] ?? 0;
    const end = (firstPlace[keyId] ?? 0) + (seen[read] ?? 0);
    if ((seen[read] ?? 0) > 0) {
      const last = writer[end - 1] ?? 0;
      if (status[owner[last] ?? 0] === committed) this.found.add(owner[last] ?? 0, reader, wrEdge, last);
    }
    const next = end < (firstPlace[keyId + 1] ?? 0) ? (this.nextWriter[end] ?? -1) : -1;
    if (next >= 0) this.found.add(reader, owner[next] ?? 0, rwEdge, next);
    return next < 0;
  }

  /** Whether this is a committed append that was never read. */
  private isUnread(micro: number): boolean {
    const { kind, owner, status } = this.txns;
    return (
      kind[micro] === appendMicro && status[owner[micro] ?? 0] === committed && this.placeOf[micro] === 0
    );
  }

  /** Unread elements come after all elements that were read, in an unknown order. */
  private addUnreadEdges(key: number, lastReads: LinkedLists, unread: LinkedLists): void {
    const { owner, nextWrite } = this.txns;
    const readers: number[] = [];
    const updaters: number[] = [];
    const blind: number[] = [];
    const reads = new Set<number>();
    for (let read = lastReads.first(key); read >= 0; read = lastReads.next(read)) {
      const reader = owner[read] ?? 0;
      // The transaction read the same list twice.
      if (reads.has(reader)) continue;
      reads.add(reader);
      readers.push(reader);
      if ((nextWrite[read] ?? -1) >= 0) updaters.push(nextWrite[read] ?? 0);
    }
    const last = this.lastWriter[key] ?? -1;
    const firstOwner = owner[unread.first(key)];
    for (let micro = unread.first(key); micro >= 0; micro = unread.next(micro)) {
      if (!reads.has(owner[micro] ?? 0)) blind.push(micro);
      if (last >= 0) this.found.add(owner[last] ?? 0, owner[micro] ?? 0, wwEdge, micro);
      if (owner[micro] !== firstOwner) this.isOrderOpen = true;
    }
    addOverwrites(this.found, this.txns, readers, updaters, blind);
  }
}
