/**
 * The simulated disk of one node: a journal of records with a durable prefix. A sync makes durable everything written
 * before it started; a crash loses an arbitrary suffix of the rest. Compaction is atomic: a crash leaves either the
 * old journal or the new one, never a mixture.
 *
 * A power loss may also corrupt one record and leave later ones intact. A journal that validates its records ends at
 * the first corrupt one, as the real one does (nodes/host/journalFormat.ts), so the result is again a prefix.
 */
import type { Prng } from '../base/prng.ts';
import type { Corrupt, DiskFailure } from '../contract/diskTrouble.ts';

export const journalName = 'journal';

/** One write: a record to append, or a journal that replaces all earlier records. */
type Write = { readonly record: unknown } | { readonly journal: readonly unknown[] };

export class SimDisk {
  private durable: unknown[] = [];
  private unsynced: Write[] = [];
  /** How many of the unsynced writes the running sync covers. */
  private syncing = 0;
  /** A failed sync has lost records, so a later one that reaches the disk leaves a hole. */
  private hasLostRecords = false;
  /** The index of the first durable record that cannot be read. */
  unreadableAt: number | undefined;

  append(record: unknown): void {
    this.unsynced.push({ record });
  }

  /** Replaces everything, atomically. */
  compact(journal: readonly unknown[]): void {
    this.unsynced.push({ journal });
  }

  /** Starts a sync, which covers everything written so far. */
  startSync(): void {
    this.syncing = this.unsynced.length;
  }

  endSync(): void {
    this.makeDurable(this.syncing);
  }

  /** As on Linux, what it covered never reaches the disk. */
  failSync(): void {
    this.unsynced.splice(0, this.syncing);
    this.syncing = 0;
    this.hasLostRecords = true;
  }

  /** Makes all writes durable, as in a graceful shutdown. */
  flush(): void {
    this.makeDurable(this.unsynced.length);
  }

  /** A power loss: a random prefix of the unsynced writes survives, or none if `prng` is null. */
  crash(prng: Prng | null): void {
    if (this.unsynced.length > 0) this.makeDurable(prng?.int(0, this.unsynced.length + 1) ?? 0);
    this.unsynced = [];
    this.syncing = 0;
  }

  /**
   * A power loss that corrupts one unsynced record. That record and all later ones are lost, unless `skipsCorrupt`
   * simulates a flawed journal that keeps the intact records after it. Returns the number of unsynced records.
   */
  damage(prng: Prng, skipsCorrupt: boolean): number {
    const { length } = this.unsynced;
    if (length === 0) return 0;
    const damagedAt = prng.int(0, length);
    const rest = skipsCorrupt ? this.unsynced.slice(damagedAt + 1) : [];
    this.makeDurable(damagedAt);
    this.unsynced = rest;
    this.makeDurable(rest.length);
    return length;
  }

  /** Makes one durable record unreadable, and says where it would be in a file of JSON lines. */
  strike({ how, files, sparesEnd }: Corrupt, prng: Prng): DiskFailure | undefined {
    const count = this.durable.length - Number(sparesEnd);
    const pattern = new RegExp(
      `^${files
        .split('*')
        .map((part) => RegExp.escape(part))
        .join('.*')}$`,
    );
    if (count <= 0 || !pattern.test(journalName)) return undefined;
    const index = (this.unreadableAt = prng.int(0, count));
    const bytesOf = (from: number, to?: number): number =>
      JSON.stringify(this.durable.slice(from, to)).length - 1;
    const bytes = { flip: 1, zero: bytesOf(index, index + 1), truncate: bytesOf(index) }[how];
    return { how, file: journalName, at: index === 0 ? 0 : bytesOf(0, index), bytes };
  }

  /** Loses even synced records, which only a broken disk does. */
  corrupt(keptRecords: number): void {
    this.durable = this.durable.slice(0, keptRecords);
    this.unreadableAt = undefined;
  }

  /** The journal that the next incarnation recovers. */
  recover(): readonly unknown[] {
    this.hasLostRecords = false;
    return this.durable.slice();
  }

  private makeDurable(writes: number): void {
    for (let at = 0; at < writes; at++) {
      const write = this.unsynced[at] as Write;
      if ('journal' in write) {
        this.durable = write.journal.slice();
        this.hasLostRecords = false;
        this.unreadableAt = undefined;
        continue;
      }
      if (this.hasLostRecords) this.unreadableAt ??= this.durable.length;
      this.durable.push(write.record);
    }
    this.unsynced = writes === this.unsynced.length ? [] : this.unsynced.slice(writes);
    this.syncing = 0;
  }
}
