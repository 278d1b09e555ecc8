/** Direct visibility: a transaction sees those that it read from, and its predecessor in its session. */
import { GrowableArray } from '../../../history/columns/growing.ts';
import { noTransaction, type Sessions } from './sessions.ts';
import type { Sources } from './sources.ts';

export class VisibilityGraph {
  readonly count: number;
  /** Pairs of transactions; `to` sees `from`. */
  readonly from: Int32Array;
  readonly to: Int32Array;
  readonly sources: Sources;
  private readonly sessions: Sessions | undefined;

  /** Without sessions, a transaction sees only those that it read from. O(sources). */
  constructor(sources: Sources, sessions: Sessions | undefined) {
    this.count = sources.first.length - 1;
    this.sources = sources;
    this.sessions = sessions;
    const capacity = sources.from.length + sources.first.length;
    const from = new GrowableArray(Int32Array, capacity);
    const to = new GrowableArray(Int32Array, capacity);
    for (let txn = 0; txn < this.count; txn++) {
      this.pushSeenBy(txn, from);
      while (to.length < from.length) to.push(txn);
    }
    this.from = from.filled();
    this.to = to.filled();
  }

  /** Whether visibility is transitive. */
  get isTransitive(): boolean {
    return this.sessions !== undefined;
  }

  seenBy(txn: number): readonly number[] {
    const seen: number[] = [];
    this.pushSeenBy(txn, seen);
    return seen;
  }

  private pushSeenBy(txn: number, seen: { push(txn: number): unknown }): void {
    const { first, from } = this.sources;
    for (let at = first[txn] ?? 0; at < (first[txn + 1] ?? 0); at++) seen.push(from[at] ?? 0);
    const before = this.sessions?.before[txn] ?? noTransaction;
    if (before !== noTransaction) seen.push(before);
  }

  /** The key through which `txn` directly read from `seen`, or undefined if there is none. */
  keyBetween(txn: number, seen: number): number | undefined {
    const { first, from, key } = this.sources;
    const at = from.indexOf(seen, first[txn]);
    return at >= 0 && at < (first[txn + 1] ?? 0) ? key[at] : undefined;
  }

  /** A shortest visibility path from `goal` to `txn`, including both. */
  pathTo(txn: number, goal: number): readonly number[] {
    const next = new Map([[txn, txn]]);
    for (const [at] of next) {
      if (at === goal) break;
      if (!this.isTransitive && at !== txn) continue;
      for (const seen of this.seenBy(at)) if (!next.has(seen)) next.set(seen, at);
    }
    const path = [goal];
    for (let at = goal; at !== txn; at = next.get(at) ?? txn) path.push(next.get(at) ?? txn);
    return path;
  }
}
