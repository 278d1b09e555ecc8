/**
 * A hash table from (key, token) to the micro-operation that wrote it. If a value was written twice to a key, or
 * equals the initial value, reads of it cannot be traced to one write (Elle calls this property recoverability).
 */
import { describeValue } from '../../specs/describe.ts';
import type { Json } from '../../base/json.ts';
import { readMicro } from '../../history/columns/microScanner.ts';
import { aborted, noToken, type Transactions } from './transactions.ts';

export class Writers {
  private readonly txns: Transactions;
  /** Each slot holds 1 + a micro-operation, or 0 if empty. At most half full. */
  private readonly slots: Int32Array;
  /** Per slot: whether reads of its value cannot be matched to one write. */
  private readonly isAmbiguous: Uint8Array;
  /** The keys of such slots. */
  private readonly ambiguousKeys = new Set<number>();
  /** Describes one ambiguous value. Undefined if every value has a single writer. */
  ambiguity: string | undefined;
  repeatedValues = 0;

  /** O(micro-operations). */
  constructor(txns: Transactions) {
    this.txns = txns;
    let size = 16;
    while (size < 2 * txns.kind.length) size *= 2;
    this.slots = new Int32Array(size);
    this.isAmbiguous = new Uint8Array(size);
    // Enter failed writes last, so that they are ignored if another transaction wrote the same value.
    this.insertAll(false);
    this.insertAll(true);
  }

  /** The micro-operation that wrote the token to the key, or −1. */
  find(key: number, token: number): number {
    return (this.slots[this.slotOf(key, token)] ?? 0) - 1;
  }

  private insertAll(failed: boolean): void {
    const { kind, key, token, owner, status } = this.txns;
    for (let micro = 0; micro < kind.length; micro++) {
      if (kind[micro] === readMicro || (status[owner[micro] ?? 0] === aborted) !== failed) continue;
      const slot = this.slotOf(key[micro] ?? 0, token[micro] ?? 0);
      const known = (this.slots[slot] ?? 0) - 1;
      const isInitial = token[micro] === noToken;
      if (!failed && (known >= 0 || isInitial)) {
        this.isAmbiguous[slot] = 1;
        this.repeatedValues++;
        this.ambiguousKeys.add(key[micro] ?? 0);
        this.ambiguity ??= isInitial ? this.writtenInitial(micro) : this.writtenTwice(known, micro);
      }
      if (known < 0) this.slots[slot] = micro + 1;
    }
  }

  /**
   * Whether a micro-operation must be excluded as ambiguous: for registers, the reads and writes of the ambiguous
   * value; for lists, everything on the key. If the full history has a valid order, so does the rest.
   */
  isExcluded(micro: number): boolean {
    const { key, token, dialect } = this.txns;
    const keyId = key[micro] ?? 0;
    if (!this.ambiguousKeys.has(keyId)) return false;
    return dialect !== 'registers' || this.isAmbiguous[this.slotOf(keyId, token[micro] ?? noToken)] === 1;
  }

  private slotOf(key: number, token: number): number {
    const { slots, txns } = this;
    const mask = slots.length - 1;
    let hash = Math.imul(key, 0x9e3779b1) ^ Math.imul(token, 0x85ebca6b);
    hash ^= hash >>> 15;
    let slot = hash & mask;
    for (;;) {
      const micro = (slots[slot] ?? 0) - 1;
      if (micro < 0 || (txns.key[micro] === key && txns.token[micro] === token)) return slot;
      slot = (slot + 1) & mask;
    }
  }

  private writtenInitial(write: number): string {
    const op = this.txns.history.operations.start[this.txns.owner[write] ?? 0];
    const value = describeValue(JSON.parse(this.txns.initialText(this.txns.key[write] ?? 0)) as Json);
    return `op ${op} writes ${value}, which is also the initial value: reads cannot distinguish the two`;
  }

  private writtenTwice(first: number, second: number): string {
    const { txns } = this;
    const { start } = txns.history.operations;
    const [a, b] = [first, second].map((micro) => start[txns.owner[micro] ?? 0]);
    const element = describeValue(JSON.parse(txns.tokens.textOf(txns.token[first] ?? 0)) as Json);
    const key = txns.keyText(txns.key[first] ?? 0);
    const on = key === '' ? '' : ` to ${describeValue(JSON.parse(key) as Json)}`;
    return `${element} was written twice${on} (ops ${a} and ${b}), so reads of it cannot be matched to a write`;
  }
}
