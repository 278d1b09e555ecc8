/**
 * Reduces transactions to what constrains their order: their external reads and the keys that they wrote. Reads that
 * no order can explain, such as aborted or internally inconsistent reads, have been reported before this stage.
 */
import { GrowableArray } from '../../../history/columns/growing.ts';
import type { Operations } from '../../../history/columns/operations.ts';
import type { Analysis } from '../analysis.ts';
import { wwEdge } from '../edges.ts';
import { initialSource, unknownSource } from '../inference.ts';
import { readMicro } from '../../../history/columns/microScanner.ts';
import { committed, type Transactions } from '../transactions.ts';

/** Committed transactions, numbered in invocation order. */
export interface Footprints {
  readonly count: number;
  readonly keyCount: number;
  /** Per transaction: its row in `operations`. */
  readonly row: Int32Array;
  readonly operations: Operations;
  /**
   * The reads of transaction t are `firstRead[t] … firstRead[t + 1] − 1`. Each has a key, and a writer or
   * `initialSource`.
   */
  readonly firstRead: Int32Array;
  readonly readKey: Int32Array;
  readonly readFrom: Int32Array;
  /** The distinct keys that each transaction wrote, in the same layout. */
  readonly firstWrite: Int32Array;
  readonly writeKey: Int32Array;
  /** The write order known from lists: transaction `earlier[i]` committed before `later[i]` started. */
  readonly earlier: Int32Array;
  readonly later: Int32Array;
}

/** O(micro-operations + edges). */
export function footprintsOf({ txns, graph, found }: Analysis): Footprints {
  const { status, length, firstMicro, key, kind, owner } = txns;
  const numberOf = new Int32Array(length).fill(-1);
  const row = new GrowableArray(Int32Array);
  for (let txn = 0; txn < length; txn++) {
    if (status[txn] !== committed) continue;
    numberOf[txn] = row.length;
    row.push(txn);
  }
  const builder = new FootprintsBuilder(row.length);
  const writtenBy = new Int32Array(txns.keyCount).fill(-1);
  for (let txn = 0; txn < row.length; txn++) {
    const own = row.at(txn) ?? 0;
    for (let micro = firstMicro[own] ?? 0; micro < (firstMicro[own + 1] ?? 0); micro++) {
      const keyId = key[micro] ?? 0;
      if (kind[micro] !== readMicro) {
        if (writtenBy[keyId] !== txn) builder.write(keyId);
        writtenBy[keyId] = txn;
      } else if (isNewRead(txns, micro)) {
        const source = found.source(micro);
        if (source === initialSource) builder.read(keyId, initialSource);
        else if (source !== unknownSource) builder.read(keyId, numberOf[owner[source] ?? 0] ?? initialSource);
      }
    }
    builder.end(txn);
  }
  for (let from = 0; from < length; from++)
    for (let edge = graph.offset[from] ?? 0; edge < (graph.offset[from + 1] ?? 0); edge++)
      if (graph.kind[edge] === wwEdge)
        builder.follow(numberOf[from] ?? 0, numberOf[graph.to[edge] ?? 0] ?? 0);
  return builder.footprints(row.filled(), txns.history.operations, txns.keyCount);
}

/** Whether a read is external and differs from its transaction's previous read of the key. */
function isNewRead({ isExternal, earlier, token, listStart, listEnd }: Transactions, read: number): boolean {
  const before = earlier[read] ?? -1;
  if (isExternal[read] !== 1) return false;
  if (before < 0 || token[before] !== token[read]) return true;
  return (listEnd[before] ?? 0) - (listStart[before] ?? 0) !== (listEnd[read] ?? 0) - (listStart[read] ?? 0);
}

/** Builds footprints one transaction at a time. */
export class FootprintsBuilder {
  private readonly firstRead: Int32Array;
  private readonly readKey = new GrowableArray(Int32Array);
  private readonly readFrom = new GrowableArray(Int32Array);
  private readonly firstWrite: Int32Array;
  private readonly writeKey = new GrowableArray(Int32Array);
  private readonly earlier = new GrowableArray(Int32Array);
  private readonly later = new GrowableArray(Int32Array);

  constructor(transactions: number) {
    this.firstRead = new Int32Array(transactions + 1);
    this.firstWrite = new Int32Array(transactions + 1);
  }

  read(key: number, from: number): void {
    this.readKey.push(key);
    this.readFrom.push(from);
  }

  write(key: number): void {
    this.writeKey.push(key);
  }

  end(txn: number): void {
    this.firstRead[txn + 1] = this.readKey.length;
    this.firstWrite[txn + 1] = this.writeKey.length;
  }

  follow(earlier: number, later: number): void {
    this.earlier.push(earlier);
    this.later.push(later);
  }

  footprints(row: Int32Array, operations: Operations, keyCount: number): Footprints {
    return {
      count: row.length,
      keyCount,
      row,
      operations,
      firstRead: this.firstRead,
      readKey: this.readKey.filled(),
      readFrom: this.readFrom.filled(),
      firstWrite: this.firstWrite,
      writeKey: this.writeKey.filled(),
      earlier: this.earlier.filled(),
      later: this.later.filled(),
    };
  }
}
