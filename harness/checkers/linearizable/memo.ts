/**
 * The set of visited configurations (Lowe's memo). Each has the next completion to reach, the state, a mask of the
 * in-flight operations that have taken effect, and counts of the open operations used.
 *
 * - Hashes only select candidates. Equality is decided on the full key.
 * - Open operations are optional. So if two configurations differ only in the open operations used, the one that used
 *   fewer subsumes the other. A configuration counts as visited if a stored one subsumes it.
 */
import type { MemoryAllowance } from './automaton.ts';
import { resized, zeros } from '../graph/arrays.ts';

/**
 * Entry layout: the next entry with the same key but different counts (or -1), the hash, the completion number and
 * the state, followed by the mask and the counts.
 */
const nextWord = 0;
const hashWord = 1;
export const numberWord = 2;
export const stateWord = 3;
export const maskWord = 4;

/** Returned by `add` for a configuration that was already visited. */
export const alreadyVisited = -1;

/** Bounds on the initial capacity, which is a power of two. */
const entriesMin = 32;
const entriesMax = 4096;

export class Memo {
  /** The entries, stored contiguously. An entry is identified by its offset. */
  arena: Int32Array;
  /** Words in use. */
  used = 0;
  readonly entryWords: number;
  private readonly slotWords: number;
  private readonly guards: Int32Array;
  private readonly allowance: MemoryAllowance;
  /** The newest entry of each key, or -1. */
  private table: Int32Array;
  private keys = 0;

  /** `expected` is an estimate of the number of configurations. */
  constructor(slotWords: number, guards: Int32Array, allowance: MemoryAllowance, expected: number) {
    this.slotWords = slotWords;
    this.guards = guards;
    this.allowance = allowance;
    this.entryWords = maskWord + slotWords + guards.length;
    const entries = 1 << (32 - Math.clz32(Math.min(Math.max(expected, entriesMin), entriesMax) - 1));
    this.arena = zeros(entries * this.entryWords);
    this.table = zeros(2 * entries).fill(-1);
    allowance.wordsLeft -= this.arena.length + this.table.length;
  }

  /** Adds a configuration, with its mask and counts in `current`. Returns the entry, or `alreadyVisited` if it is subsumed. */
  add(number: number, state: number, current: Int32Array): number {
    const { table } = this;
    const hash = this.hash(number, state, current);
    const mask = table.length - 1;
    let slot = hash & mask;
    let head = table[slot] as number;
    while (head !== -1 && !this.matches(head, hash, number, state, current)) {
      slot = (slot + 1) & mask;
      head = table[slot] as number;
    }
    if (head !== -1) {
      if (this.guards.length === 0) return alreadyVisited;
      for (let entry = head; entry !== -1; entry = this.arena[entry + nextWord] as number)
        if (this.usesAtMost(entry, current)) return alreadyVisited;
    }
    const entry = this.store(head, hash, number, state, current);
    table[slot] = entry;
    if (head === -1 && 2 * ++this.keys > table.length) this.rehash();
    return entry;
  }

  /** Releases the memory. The memo cannot be used afterwards. */
  close(): void {
    this.arena = new Int32Array(0);
    this.table = new Int32Array(0);
    this.used = 0;
  }

  private hash(number: number, state: number, current: Int32Array): number {
    // As few multiplications as possible, because `Math.imul` is a function call in unoptimised code.
    let hash = number + 65_537 * state;
    for (let word = 0; word < this.slotWords; word++) {
      hash = Math.imul(hash ^ (current[word] as number), 0xcc9e2d51);
      hash ^= hash >>> 15;
    }
    return hash;
  }

  private matches(entry: number, hash: number, number: number, state: number, current: Int32Array): boolean {
    const { arena } = this;
    if (arena[entry + hashWord] !== hash) return false;
    if (arena[entry + numberWord] !== number || arena[entry + stateWord] !== state) return false;
    for (let word = 0; word < this.slotWords; word++)
      if (arena[entry + maskWord + word] !== current[word]) return false;
    return true;
  }

  /** Whether every count of the entry is at most the current count. A larger field borrows from its guard bit. */
  private usesAtMost(entry: number, current: Int32Array): boolean {
    const { arena, guards, slotWords } = this;
    const counts = entry + maskWord + slotWords;
    for (let word = 0; word < guards.length; word++) {
      const guard = guards[word] as number;
      const difference = ((current[slotWords + word] as number) | guard) - (arena[counts + word] as number);
      if ((difference & guard) !== guard) return false;
    }
    return true;
  }

  private store(next: number, hash: number, number: number, state: number, current: Int32Array): number {
    const entry = this.used;
    this.used += this.entryWords;
    if (this.used > this.arena.length) {
      this.allowance.wordsLeft -= this.arena.length;
      this.arena = resized(this.arena, 2 * this.arena.length);
    }
    const { arena } = this;
    arena[entry + nextWord] = next;
    arena[entry + hashWord] = hash;
    arena[entry + numberWord] = number;
    arena[entry + stateWord] = state;
    const words = this.entryWords - maskWord;
    for (let word = 0; word < words; word++) arena[entry + maskWord + word] = current[word] as number;
    return entry;
  }

  private rehash(): void {
    const old = this.table;
    this.allowance.wordsLeft -= old.length;
    this.table = zeros(2 * old.length).fill(-1);
    const { arena, table } = this;
    const mask = table.length - 1;
    for (let at = 0; at < old.length; at++) {
      const entry = old[at] as number;
      if (entry === -1) continue;
      let slot = (arena[entry + hashWord] as number) & mask;
      while (table[slot] !== -1) slot = (slot + 1) & mask;
      table[slot] = entry;
    }
  }
}
