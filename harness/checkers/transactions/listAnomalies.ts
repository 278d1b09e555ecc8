/** List anomalies that can be found without a cycle search (Adya §4.2; Elle §4.3 and §5). */
import { garbageRead } from '../explain.ts';
import type { AnomalyKind, Findings } from './findings.ts';
import { notPrefix, type ListOrder } from './listOrder.ts';
import { appendMicro, endOfValue, readMicro } from '../../history/columns/microScanner.ts';
import type { Describer } from './describer.ts';
import { aborted, committed, unseen, type Transactions } from './transactions.ts';
import type { Writers } from './writers.ts';

export class ListAnomalies {
  /** Per key: whether its element order is unreliable, so that no dependencies can be derived from it. */
  readonly isCorrupt: Uint8Array;
  /** Per append: 1 + the position of its element, or 0 if it was never read. */
  readonly placeOf: Int32Array;
  private readonly txns: Transactions;
  private readonly writers: Writers;
  private readonly order: ListOrder;
  private readonly findings: Findings;
  private readonly describer: Describer;

  constructor(
    txns: Transactions,
    writers: Writers,
    order: ListOrder,
    findings: Findings,
    describer: Describer,
  ) {
    this.txns = txns;
    this.writers = writers;
    this.order = order;
    this.findings = findings;
    this.describer = describer;
    this.isCorrupt = new Uint8Array(txns.keyCount);
    this.placeOf = new Int32Array(txns.kind.length);
  }

  /**
   * Finds all such anomalies, and marks open transactions whose appends were read as committed. O(size of the
   * responses).
   */
  find(): void {
    for (let key = 0; key < this.txns.keyCount; key++) this.checkOrder(key);
    const { kind, owner } = this.txns;
    for (let micro = 0; micro < kind.length; micro++)
      if (kind[micro] === readMicro && this.order.seen[micro] === notPrefix) this.checkMismatch(micro);
    for (let micro = 0; micro < kind.length; micro++) {
      if (kind[micro] === readMicro) this.checkRead(micro);
      else if (kind[micro] === appendMicro && this.txns.status[owner[micro] ?? 0] === committed)
        this.checkAppend(micro);
    }
  }

  /** Checks the longest read for garbage elements, duplicates, and aborted elements followed by committed ones. */
  private checkOrder(key: number): void {
    const { firstPlace, writer, longest, element } = this.order;
    const reader = longest[key] ?? -1;
    let dirty = -1;
    for (let place = firstPlace[key] ?? 0; place < (firstPlace[key + 1] ?? 0); place++) {
      const micro = writer[place] ?? -1;
      if (micro < 0) this.garbage(reader, element[place] ?? 0);
      else if (this.placeOf[micro] !== 0) this.duplicate(reader, micro);
      else {
        this.placeOf[micro] = place + 1;
        const isAborted = this.markObserved(micro);
        if (isAborted && dirty < 0) dirty = micro;
        if (!isAborted && dirty >= 0) {
          this.dirtyUpdate(dirty, micro, reader);
          dirty = -1;
        }
      }
    }
  }

  /** Marks the transaction of an observed append as committed, unless it aborted. Returns whether it aborted. */
  private markObserved(micro: number): boolean {
    const { status, owner } = this.txns;
    const txn = owner[micro] ?? 0;
    if (status[txn] === unseen) status[txn] = committed;
    return status[txn] === aborted;
  }

  /**
   * Checks a read that is not a prefix of the longest: it has a garbage or duplicate element, or an incompatible
   * order.
   */
  private checkMismatch(read: number): void {
    const { txns, writers, describer } = this;
    const { bytes, listStart, listEnd, tokens, key, owner } = txns;
    const keyId = key[read] ?? 0;
    const found = new Set<number>();
    let isExplained = false;
    for (let at = listStart[read] ?? 0; at < (listEnd[read] ?? 0);) {
      const end = endOfValue(bytes, at);
      const element = tokens.of(bytes, at, end);
      const micro = writers.find(keyId, element);
      isExplained ||= micro < 0 || found.has(micro);
      if (micro < 0) this.garbage(read, element);
      else if (found.has(micro)) this.duplicate(read, micro);
      else if (this.markObserved(micro)) this.abortedRead(read, micro);
      found.add(micro);
      at = end + 1;
    }
    this.isCorrupt[keyId] = 1;
    if (isExplained) return;
    const other = this.findings.keeps('incompatible-order') ? this.contradicting(read) : read;
    this.findings.add('incompatible-order', [owner[read] ?? 0, owner[other] ?? 0], keyId, () => {
      const lists = `${describer.who(owner[other] ?? 0)} read ${describer.key(read)} as ${describer.read(other)}, but ${describer.who(owner[read] ?? 0)} read ${describer.read(read)}`;
      return `${lists}: neither list is a prefix of the other${describer.difference(other, read)}, so no order of the appends explains both.`;
    });
  }

  /** The shortest in-order read that has a different element at the position where `read` diverges. O(reads). */
  private contradicting(read: number): number {
    const { bytes, listStart, listEnd, tokens, key, kind } = this.txns;
    const { seen, element, firstPlace, longest } = this.order;
    const keyId = key[read] ?? 0;
    let common = 0;
    for (let at = listStart[read] ?? 0; at < (listEnd[read] ?? 0); common++) {
      const end = endOfValue(bytes, at);
      if (tokens.of(bytes, at, end) !== element[(firstPlace[keyId] ?? 0) + common]) break;
      at = end + 1;
    }
    let shortest = longest[keyId] ?? 0;
    for (let micro = 0; micro < kind.length; micro++) {
      const length = seen[micro] ?? 0;
      if (kind[micro] !== readMicro || key[micro] !== keyId || length <= common) continue;
      if (length < (seen[shortest] ?? 0)) shortest = micro;
    }
    return shortest;
  }

  /** Checks for a read of an aborted append (G1a) or of a transaction's intermediate state (G1b). */
  private checkRead(read: number): void {
    const { order, txns } = this;
    const { status, owner, nextWrite, key } = txns;
    const keyId = key[read] ?? 0;
    const seen = order.seen[read] ?? 0;
    if (seen <= 0) return;
    const first = order.firstPlace[keyId] ?? 0;
    const failed = this.firstAborted(keyId);
    if (failed >= 0 && failed < first + seen) this.abortedRead(read, order.writer[failed] ?? 0);
    const last = order.writer[first + seen - 1] ?? -1;
    if (last < 0 || owner[last] === owner[read] || status[owner[last] ?? 0] === aborted) return;
    const next = nextWrite[last] ?? -1;
    if (next >= 0) this.intermediateRead(read, last, next);
  }

  private readonly firstAbortedOf = new Map<number, number>();

  /** The first position in a key's order that holds an aborted element, or −1. */
  private firstAborted(key: number): number {
    const known = this.firstAbortedOf.get(key);
    if (known !== undefined) return known;
    const { firstPlace, writer } = this.order;
    const { status, owner } = this.txns;
    let place = firstPlace[key] ?? 0;
    const end = firstPlace[key + 1] ?? 0;
    while (place < end && !((writer[place] ?? -1) >= 0 && status[owner[writer[place] ?? 0] ?? 0] === aborted))
      place++;
    const first = place < end ? place : -1;
    this.firstAbortedOf.set(key, first);
    return first;
  }

  /** Checks that a transaction's appends appear in the order in which it made them. */
  private checkAppend(micro: number): void {
    const { txns, describer, order } = this;
    let before = txns.earlier[micro] ?? -1;
    while (before >= 0 && txns.kind[before] !== appendMicro) before = txns.earlier[before] ?? -1;
    if (before < 0 || this.placeOf[micro] === 0) return;
    const place = this.placeOf[before] ?? 0;
    if (place !== 0 && place < (this.placeOf[micro] ?? 0)) return;
    const key = txns.key[micro] ?? 0;
    const reader = order.longest[key] ?? 0;
    const txn = txns.owner[micro] ?? 0;
    // An element that was never read counts as coming after the longest read.
    this.isCorrupt[key] = 1;
    this.findings.add('incompatible-order', [txn, txns.owner[reader] ?? 0], key, () => {
      const saw = `${describer.who(txns.owner[reader] ?? 0)} read ${describer.read(reader)}`;
      return `${describer.who(txn)} appended ${describer.element(before)} to ${describer.key(micro)} before ${describer.element(micro)}, but ${saw}.`;
    });
  }

  private garbage(read: number, element: number): void {
    this.isCorrupt[this.txns.key[read] ?? 0] = 1;
    this.report(
      'garbage-read',
      read,
      [],
      () => `, but ${garbageRead('appended', this.describer.token(element))}`,
    );
  }

  private duplicate(read: number, micro: number): void {
    const { describer, txns } = this;
    this.isCorrupt[txns.key[read] ?? 0] = 1;
    this.report(
      'duplicate-elements',
      read,
      [micro],
      () =>
        `: ${describer.element(micro)} appears twice but was appended only once, by ${this.ownerOf(micro)}`,
    );
  }

  private abortedRead(read: number, micro: number): void {
    this.report(
      'G1a',
      read,
      [micro],
      () =>
        `, but ${this.describer.element(micro)} was only appended by ${this.ownerOf(micro)}, which aborted`,
    );
  }

  private intermediateRead(read: number, last: number, next: number): void {
    const { describer } = this;
    this.report(
      'G1b',
      read,
      [last],
      () =>
        `, an intermediate state: ${this.ownerOf(last)} appended ${describer.element(last)} and then ${describer.element(next)}`,
    );
  }

  private dirtyUpdate(failed: number, micro: number, read: number): void {
    const { describer, findings, txns } = this;
    const all = [failed, micro, read].map((each) => txns.owner[each] ?? 0);
    findings.add('dirty-update', all, txns.key[read] ?? 0, () => {
      const onTop = `${this.ownerOf(micro)} appended ${describer.element(micro)} after ${describer.element(failed)}, and ${this.ownerOf(read)} read ${describer.read(read)}`;
      return `${this.ownerOf(failed)} aborted, but its append of ${describer.element(failed)} to ${describer.key(failed)} was not rolled back: ${onTop}.`;
    });
  }

  /** Reports an anomaly in one read. `why` continues the sentence that describes the read. */
  private report(kind: AnomalyKind, read: number, others: readonly number[], why: () => string): void {
    const { describer, findings, txns } = this;
    const owners = [read, ...others].map((micro) => txns.owner[micro] ?? 0);
    findings.add(kind, owners, txns.key[read] ?? 0, () => `${describer.readBy(read)}${why()}.`);
  }

  private ownerOf(micro: number): string {
    return this.describer.who(this.txns.owner[micro] ?? 0);
  }
}
