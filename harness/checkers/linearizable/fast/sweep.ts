/**
 * Finds the linearizable registers of a long history in one sweep over all keys. It applies the theorem of `zones.ts`
 * in history order rather than key by key, for cache locality: the operations and values of one key are far apart in
 * memory, while a value that is read soon after its write is still cached.
 *
 * The sweep never refutes. It gives up on a key if a value is not unique to one write (it is written twice, was
 * already seen on another key, or is the initial value), if an operation is not a plain read or write, or if zones
 * conflict. Such keys are then decided one by one. The sweep distinguishes values that the spec treats as equal
 * (`emptyIsAbsent`), which is stricter than necessary and therefore safe.
 */
import type { Json } from '../../../base/json.ts';
import type { History } from '../../../history/columns/history.ts';
import { never, okOutcome, type Operations } from '../../../history/columns/operations.ts';
import type { SequentialSpec } from '../../../specs/spec.ts';
import { initialId, accessKind } from '../../accesses.ts';

/** The keys of a history. */
export interface Keys {
  readonly count: number;
  /** Per row, its key, or `noKey` if the row is irrelevant. */
  readonly ofRow: Int32Array;
}

const noKey = -1;

/** Shorter histories fit in the CPU caches, so the access order does not matter. */
export const sweepRowsMin = 1 << 15;

/** Per key, 1 if it is linearizable and 0 if the sweep is inconclusive. O(operations + values). */
export function sweptKeys(
  history: History,
  spec: SequentialSpec,
  keys: Keys,
  initial: Json | undefined,
): Uint8Array {
  if (!spec.accesses) return new Uint8Array(keys.count);
  const sweep = new Sweep(history, spec, keys, initialId(history, spec, initial));
  sweep.buildClusters();
  sweep.findConflicts();
  return sweep.isLinearizable;
}

/** How an operation accesses its key. */
const otherAccess = 0;
const plainRead = 1;
const plainWrite = 2;

/** An event index before all operations, used for the virtual write of the initial value. */
const before = -1;

/**
 * Uses clusters as in `clusters.ts`. The clusters of initial values come first, numbered by key, followed by those of
 * all other values, numbered by value id.
 */
class Sweep {
  /** Per key, 1 until the sweep gives up on it. */
  readonly isLinearizable: Uint8Array;
  private remainingCount: number;
  private readonly operations: Operations;
  private readonly keys: Keys;
  private readonly initial: number;
  /** Indexed by id in `fNames`. */
  private readonly accessOf: Uint8Array;
  /** Per cluster, its key + 1, negated while its value has been read but not written. 0 if not encountered yet. */
  private readonly owner: Int32Array;
  private readonly firstEnd: Int32Array;
  private readonly lastStart: Int32Array;
  /** Per row, its cluster. Invalid if the sweep gave up on the key. */
  private readonly clusterOf: Int32Array;

  constructor({ operations, events }: History, spec: SequentialSpec, keys: Keys, initial: number) {
    const clusterCount = keys.count + events.values.size;
    this.isLinearizable = new Uint8Array(keys.count).fill(1);
    this.remainingCount = keys.count;
    this.operations = operations;
    this.keys = keys;
    this.initial = initial;
    this.accessOf = Uint8Array.from({ length: events.fNames.size }, (_, id) =>
      plainAccess(spec, events.fNames.get(id)),
    );
    this.owner = new Int32Array(clusterCount);
    this.firstEnd = new Int32Array(clusterCount).fill(before, 0, keys.count);
    this.lastStart = new Int32Array(clusterCount).fill(before, 0, keys.count);
    for (let key = 0; key < keys.count; key++) this.owner[key] = key + 1;
    this.clusterOf = new Int32Array(operations.length);
  }

  /** Builds the clusters. */
  buildClusters(): void {
    const { isLinearizable, initial, accessOf, clusterOf, owner, firstEnd, lastStart } = this;
    const { count, ofRow } = this.keys;
    const { length, f, outcome, input, output, start, end } = this.operations;
    /** Per key, the number of values that have been read but not yet written. */
    const unwritten = new Int32Array(count);
    for (let row = 0; row < length && this.remainingCount > 0; row++) {
      const key = ofRow[row] as number;
      if (key === noKey || isLinearizable[key] === 0) continue;
      const access = accessOf[f[row] as number] as number;
      const isRead = access === plainRead;
      const to = outcome[row] === okOutcome ? (end[row] as number) : never;
      if (access === otherAccess || (isRead && to === never)) {
        this.giveUp(key);
        continue;
      }
      const value = (isRead ? output[row] : input[row]) as number;
      const cluster = value === initial ? key : count + value;
      const clusterOwner = owner[cluster] as number;
      const first = firstEnd[cluster] as number;
      clusterOf[row] = cluster;
      if (clusterOwner === 0) {
        owner[cluster] = isRead ? -key - 1 : key + 1;
        if (isRead) unwritten[key] = (unwritten[key] as number) + 1;
        firstEnd[cluster] = to;
      } else if (isRead && (clusterOwner === key + 1 || clusterOwner === -key - 1)) {
        if (to < first) firstEnd[cluster] = to;
      } else if (clusterOwner === -key - 1 && (start[row] as number) < first) {
        // This write started after some reads of its value, but overlaps all of them.
        owner[cluster] = key + 1;
        unwritten[key] = (unwritten[key] as number) - 1;
        if (to < first) firstEnd[cluster] = to;
      } else {
        this.giveUp(key);
        continue;
      }
      // Rows are sorted by start.
      lastStart[cluster] = start[row] as number;
    }
    for (let key = 0; key < count; key++) if (unwritten[key] !== 0) this.giveUp(key);
  }

  /** Gives up on every key with conflicting zones. This is `conflictIn` for all keys at once. */
  findConflicts(): void {
    const { isLinearizable, clusterOf, firstEnd, lastStart } = this;
    const { count, ofRow } = this.keys;
    const { length, start } = this.operations;
    // Per key, the most recently visited forward zone. The initial bounds contain nothing.
    const forwardEnd = new Int32Array(count).fill(never);
    const forwardStart = new Int32Array(count);
    for (let row = length - 1; row >= 0 && this.remainingCount > 0; row--) {
      const key = ofRow[row] as number;
      if (key === noKey || isLinearizable[key] === 0) continue;
      const cluster = clusterOf[row] as number;
      const to = lastStart[cluster] as number;
      if (to !== start[row]) continue;
      // An open write that was never read may not have taken effect. It ends at `never`, so no zone contains it.
      const from = firstEnd[cluster] as number;
      if ((forwardEnd[key] as number) < to && from < (forwardStart[key] as number)) this.giveUp(key);
      if (from >= to) continue;
      forwardEnd[key] = from;
      forwardStart[key] = to;
    }
  }

  private giveUp(key: number): void {
    if (this.isLinearizable[key] === 0) return;
    this.isLinearizable[key] = 0;
    this.remainingCount--;
  }
}

function plainAccess(spec: SequentialSpec, f: string): number {
  const kind = accessKind(spec, f);
  return kind === 'read' ? plainRead : kind === 'write' ? plainWrite : otherAccess;
}
