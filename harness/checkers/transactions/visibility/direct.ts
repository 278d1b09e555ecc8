/** Finds conflicts under read atomic, where a transaction sees the transactions that it read from. */
import type { Footprints } from '../search/footprints.ts';
import type { Conflicts } from './conflicts.ts';
import type { VisibilityGraph } from './graph.ts';

/** Scans the shorter key list of each writer and reader pair: O(n √n) in reads and writes. */
export function directConflicts(footprints: Footprints, graph: VisibilityGraph, conflicts: Conflicts): void {
  const { count, keyCount, firstRead, readKey, firstWrite, writeKey } = footprints;
  const written = new KeysWritten(footprints);
  /** Per key: 1 + the current transaction's read of it. */
  const readOf = new Int32Array(keyCount);
  for (let txn = 0; txn < count; txn++) {
    const from = firstRead[txn] as number;
    const to = firstRead[txn + 1] as number;
    for (let read = from; read < to; read++) readOf[readKey[read] as number] = read + 1;
    for (const source of new Set(graph.seenBy(txn))) {
      const writes = writeKey.subarray(firstWrite[source], firstWrite[source + 1]);
      if (writes.length <= to - from) {
        for (const key of writes) {
          const read = (readOf[key] as number) - 1;
          if (read >= 0) conflicts.add(source, txn, read);
        }
      } else {
        const keys = written.by(source);
        for (let read = from; read < to; read++)
          if (keys.has(readKey[read] as number)) conflicts.add(source, txn, read);
      }
    }
    for (let read = from; read < to; read++) readOf[readKey[read] as number] = 0;
  }
}

/** Lazily built key sets for transactions with many writes. */
class KeysWritten {
  private readonly footprints: Footprints;
  private readonly cache = new Map<number, ReadonlySet<number>>();

  constructor(footprints: Footprints) {
    this.footprints = footprints;
  }

  by(txn: number): ReadonlySet<number> {
    const { firstWrite, writeKey } = this.footprints;
    const keys = this.cache.get(txn) ?? new Set(writeKey.subarray(firstWrite[txn], firstWrite[txn + 1]));
    this.cache.set(txn, keys);
    return keys;
  }
}
