/**
 * A replica's data: the versions of each key, a hash per key, and a hash per bucket of keys for comparing replicas
 * cheaply (a one-level Merkle tree). Each change updates the hashes in O(versions of the key).
 *
 * One level suits thousands of keys, and saves the round trips of a deeper tree.
 */
import { hashOf, hexOf, emptyHash, xorHashes, type Hash } from '../kernel/hash.ts';
import type { Entries } from './messages.ts';
import { textOfVersion, valuesOf, type Versions } from './versions.ts';

export const bucketCount = 64;

interface Item {
  readonly versions: Versions;
  readonly hash: Hash;
  readonly bucket: number;
  /** The value of `changes` when this key last changed. */
  readonly changedAt: number;
}

export class Store {
  /** Counts key changes. Meaningful only within this incarnation. */
  changes = 0;
  deleted = 0;
  conflicts = 0;
  private readonly items = new Map<string, Item>();
  private readonly buckets: Hash[] = Array.from({ length: bucketCount }, () => emptyHash);

  get size(): number {
    return this.items.size;
  }

  versionsOf(key: string): Versions {
    return this.items.get(key)?.versions ?? [];
  }

  /** Sets a key's versions. An empty list removes the key. */
  set(key: string, versions: Versions): void {
    const before = this.items.get(key);
    const bucket = before?.bucket ?? bucketOf(key);
    if (before !== undefined) this.count(before, -1);
    const hash = hashOf(textOf(key, versions));
    const item: Item = { versions, hash, bucket, changedAt: ++this.changes };
    if (versions.length === 0) this.items.delete(key);
    else {
      this.items.set(key, item);
      this.count(item, 1);
    }
  }

  /** All entries, or those whose key passes `isWanted`. O(keys). */
  entries(isWanted: (key: string) => boolean = () => true): Entries {
    return [...this.items].flatMap(([key, { versions }]) =>
      isWanted(key) ? [[key, versions] as const] : [],
    );
  }

  /** Whether the key has changed since `changes` had the value `change`. */
  hasChangedSince(key: string, change: number): boolean {
    return (this.items.get(key)?.changedAt ?? 0) > change;
  }

  hashOfKey(key: string): string | undefined {
    const item = this.items.get(key);
    return item && hexOf(item.hash);
  }

  /** The key's bucket, cached for existing keys. */
  bucketOf(key: string): number {
    return this.items.get(key)?.bucket ?? bucketOf(key);
  }

  bucketHashes(): readonly string[] {
    return this.buckets.map(hexOf);
  }

  /** The keys in these buckets, with their hashes. O(keys). */
  hashesIn(buckets: readonly number[]): readonly (readonly [key: string, hash: string])[] {
    const isWanted = new Set(buckets);
    return [...this.items].flatMap(([key, { bucket, hash }]) =>
      isWanted.has(bucket) ? [[key, hexOf(hash)] as const] : [],
    );
  }

  /** Adds an item to the counters and its bucket's hash, or removes it. */
  private count({ versions, hash, bucket }: Item, sign: 1 | -1): void {
    const values = valuesOf(versions).length;
    if (values === 0) this.deleted += sign;
    if (values > 1) this.conflicts += sign;
    this.buckets[bucket] = xorHashes(this.buckets[bucket] ?? emptyHash, hash);
  }
}

function bucketOf(key: string): number {
  return hashOf(key)[0] % bucketCount;
}

/** A canonical string for a key and its versions. */
function textOf(key: string, versions: Versions): string {
  return JSON.stringify([key, ...versions.map(textOfVersion)]);
}
