/** The transactions that each transaction directly read from, and through which key. */
import { GrowableArray } from '../../../history/columns/growing.ts';
import type { Footprints } from '../search/footprints.ts';

export interface Sources {
  /** The sources of transaction t are `first[t] … first[t + 1] − 1`. */
  readonly first: Int32Array;
  readonly from: Int32Array;
  readonly key: Int32Array;
}

/** For registers, the sources are the writers of the values read. O(reads). */
export function sourcesInRegisters({ count, firstRead, readKey, readFrom }: Footprints): Sources {
  const builder = new SourcesBuilder(count);
  for (let txn = 0; txn < count; txn++) {
    for (let read = firstRead[txn] ?? 0; read < (firstRead[txn + 1] ?? 0); read++)
      if ((readFrom[read] ?? -1) >= 0) builder.add(readFrom[read] ?? 0, readKey[read] ?? 0);
    builder.end(txn);
  }
  return builder.sources();
}

/** Builds sources one transaction at a time. */
export class SourcesBuilder {
  private readonly first: Int32Array;
  private readonly from = new GrowableArray(Int32Array);
  private readonly key = new GrowableArray(Int32Array);

  constructor(transactions: number) {
    this.first = new Int32Array(transactions + 1);
  }

  add(from: number, key: number): void {
    this.from.push(from);
    this.key.push(key);
  }

  end(txn: number): void {
    this.first[txn + 1] = this.from.length;
  }

  sources(): Sources {
    return { first: this.first, from: this.from.filled(), key: this.key.filled() };
  }
}
