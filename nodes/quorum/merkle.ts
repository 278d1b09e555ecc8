/**
 * A Merkle tree over ranges of key hashes (DeCandia et al. 2007, §4.7). Replicas with equal root digests hold the
 * same versions. Otherwise they find the differing leaves in one exchange per level. A "place" is a position in a
 * level.
 *
 *     level 0                 root
 *     level 1       place 0 … place 31
 *     level 2    32 places each: 1024 leaves, selected by the first ten bits of the key's hash
 *
 * A leaf is the XOR of its versions' digests, so a write costs O(1). Inner digests are computed from their children
 * on demand, and those of level 1 are cached until a leaf below changes.
 */
import { digestOf, hash32 } from '../kernel/hash.ts';
import type { Version } from './messages.ts';

/** Children per inner node. */
export const fanOut = 32;
/** The level of the leaves. */
export const leafLevel = 2;
const leafCount = fanOut ** leafLevel;
const lowBits = 2 ** 32;
const offsets = Array.from({ length: fanOut }, (_, at) => at);

/** Which leaf a key belongs to. */
export function leafOf(key: string): number {
  return hash32(key, 0x51ed270b) >>> 22;
}

/** A digest of a version's key, timestamp and value. */
export function versionDigest(key: string, { timestamp, value }: Version): number {
  return digestOf(JSON.stringify([key, timestamp, value]));
}

export class MerkleTree {
  // Digests have 53 bits, but bitwise operators handle only 32, so each leaf is stored in two halves.
  private readonly high = new Uint32Array(leafCount);
  private readonly low = new Uint32Array(leafCount);
  /** Cached digests of level 1. Null if a leaf below has changed. */
  private readonly inner: (number | null)[] = offsets.map(() => null);

  /** Adds or removes a version's digest; with XOR these are the same operation. O(1). */
  toggle(key: string, digest: number): void {
    const leaf = leafOf(key);
    this.high[leaf] = (this.high[leaf] ?? 0) ^ Math.floor(digest / lowBits);
    this.low[leaf] = (this.low[leaf] ?? 0) ^ (digest % lowBits);
    this.inner[Math.floor(leaf / fanOut)] = null;
  }

  /** The digest of a place. O(fan-out) for each place below that has changed. */
  digest(level: number, position: number): number {
    if (level === leafLevel) return (this.high[position] ?? 0) * lowBits + (this.low[position] ?? 0);
    if (level === 0) return this.digestOfChildren(level, position);
    return (this.inner[position] ??= this.digestOfChildren(level, position));
  }

  private digestOfChildren(level: number, position: number): number {
    const children = childrenOf(position).map((child) => this.digest(level + 1, child));
    return digestOf(children.join());
  }
}

/** The places below a place, on the next level. */
export function childrenOf(position: number): readonly number[] {
  return offsets.map((at) => position * fanOut + at);
}
