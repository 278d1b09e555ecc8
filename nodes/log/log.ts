/**
 * A replicated log: consecutive entries after a base index, up to which a snapshot replaces them. Appending extends
 * the shared array, while truncation and compaction allocate a new one, so existing views never change.
 */
import { assert } from '../../harness/base/assert.ts';

/** A position in the log, starting at 1. 0 means "before the first entry". */
export type Index = number;
/** Numbers successive leaders. An entry has the term of the leader that created it. */
export type Term = number;

/** The fields common to all entries. Each model has its own name for the term, and supplies an accessor for it. */
export interface LogEntry {
  readonly index: Index;
  readonly command: unknown;
}
type TermOf<E> = (entry: E) => Term;

export class Log<E extends LogEntry> {
  private readonly termOf: TermOf<E>;
  private entries: E[] = [];
  private base: Index = 0;
  private termOfBase: Term = 0;
  private latestView: LogView<E> | null = null;

  constructor(termOf: TermOf<E>) {
    this.termOf = termOf;
  }

  get baseIndex(): Index {
    return this.base;
  }

  get baseTerm(): Term {
    return this.termOfBase;
  }

  get lastIndex(): Index {
    return this.base + this.entries.length;
  }

  get lastTerm(): Term {
    const last = this.entries.at(-1);
    return last === undefined ? this.termOfBase : this.termOf(last);
  }

  /** The term of the entry at `index`, or null if it is compacted or past the end of the log. */
  termAt(index: Index): Term | null {
    if (index === this.base) return this.termOfBase;
    const entry = this.entryAt(index);
    return entry === undefined ? null : this.termOf(entry);
  }

  entryAt(index: Index): E | undefined {
    return index > this.base ? this.entries[index - this.base - 1] : undefined;
  }

  /** Up to `count` entries starting at `from`, which must not be compacted. */
  slice(from: Index, count: number): E[] {
    assert(from > this.base, 'compacted entries cannot be read');
    const start = from - this.base - 1;
    return this.entries.slice(start, start + count);
  }

  /** Appends entries, which must directly follow the current last entry. */
  append(entries: readonly E[]): void {
    for (const entry of entries) {
      assert(entry.index === this.lastIndex + 1, 'a log has no gaps');
      this.entries.push(entry);
    }
  }

  /** Deletes the entry at `index` and all that follow it. */
  truncateFrom(index: Index): void {
    assert(index > this.base, 'compacted entries cannot be truncated');
    if (index > this.lastIndex) return;
    this.entries = this.entries.slice(0, index - this.base - 1);
  }

  /** Discards the entries up to and including `index`, which must be in the log. */
  compactTo(index: Index): void {
    const term = this.termAt(index);
    assert(term !== null, 'the compaction index must be within the log');
    this.entries = this.entries.slice(index - this.base);
    this.base = index;
    this.termOfBase = term;
  }

  /** Empties the log after a snapshot, with `index` as the new base. */
  reset(index: Index, term: Term): void {
    this.entries = [];
    this.base = index;
    this.termOfBase = term;
  }

  /**
   * The highest index ≤ `index` whose term is ≤ `term`: the last position at which a log that has `term` at `index`
   * can match this log. Terms never decrease along a log, so both leader and follower can skip everything in between,
   * and one rejection skips a whole term of conflicting entries (Ongaro §3.5). O(entries skipped).
   */
  lastPossibleMatch(index: Index, term: Term): Index {
    let candidate = Math.min(index, this.lastIndex);
    while (candidate > this.base && (this.termAt(candidate) ?? 0) > term) candidate--;
    return candidate;
  }

  /** O(1), because the view shares the entries. Returns the same view until the log changes. */
  view(): LogView<E> {
    if (this.latestView?.shows(this.entries) !== true)
      this.latestView = new LogView(this.base, this.termOfBase, this.entries, this.termOf);
    return this.latestView;
  }
}

/** The maximum number of entries in a view's JSON form. A whole log may be too long for one string. */
const shownEntriesMax = 20;

export interface LogJson<E> {
  readonly baseIndex: Index;
  readonly baseTerm: Term;
  readonly length: number;
  readonly lastEntries: readonly E[];
}

/** A point-in-time view of a log. The shared array may have grown since, so only its first `length` entries count. */
export class LogView<E extends LogEntry> {
  readonly baseIndex: Index;
  readonly baseTerm: Term;
  readonly length: number;
  private readonly shared: readonly E[];
  private readonly termOf: TermOf<E>;

  constructor(baseIndex: Index, baseTerm: Term, entries: readonly E[], termOf: TermOf<E>) {
    this.baseIndex = baseIndex;
    this.baseTerm = baseTerm;
    this.length = entries.length;
    this.shared = entries;
    this.termOf = termOf;
  }

  get lastIndex(): Index {
    return this.baseIndex + this.length;
  }

  /** Whether this view covers exactly this array at its current length. */
  shows(entries: readonly E[]): boolean {
    return entries === this.shared && entries.length === this.length;
  }

  /** A copy of the view's entries. */
  get entries(): readonly E[] {
    return this.shared.slice(0, this.length);
  }

  entryAt(index: Index): E | undefined {
    return index > this.baseIndex && index <= this.lastIndex
      ? this.shared[index - this.baseIndex - 1]
      : undefined;
  }

  /** The term at `index`, or null if it is compacted or past the end of the log. */
  termAt(index: Index): Term | null {
    if (index === this.baseIndex) return this.baseTerm;
    const entry = this.entryAt(index);
    return entry === undefined ? null : this.termOf(entry);
  }

  /**
   * The first index at which this view may differ from `before`; one past the end of `before` if the log was only
   * appended to. O(1), or O(entries) if the log has since been truncated, compacted or recovered from the journal.
   */
  firstChangeSince(before: LogView<E>): Index {
    if (before.shared === this.shared) return before.lastIndex + 1;
    const last = Math.min(before.lastIndex, this.lastIndex);
    let index = Math.max(before.baseIndex, this.baseIndex) + 1;
    while (index <= last && before.entryAt(index) === this.entryAt(index)) index++;
    return index;
  }

  /** Serializes the view's last entries, excluding any that were appended to the shared array later. */
  toJSON(): LogJson<E> {
    const { baseIndex, baseTerm, length } = this;
    const lastEntries = this.shared.slice(Math.max(0, length - shownEntriesMax), length);
    return { baseIndex, baseTerm, length, lastEntries };
  }
}
