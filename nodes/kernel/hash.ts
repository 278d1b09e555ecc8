/**
 * Non-cryptographic hashes for comparing replicas. 64 bits make it very unlikely that two states of a key collide.
 * The hash is two lanes of FNV-1a over UTF-16 code units, with a final avalanche step because hashes are combined by
 * XOR.
 */

export type Hash = readonly [high: number, low: number];

/** The hash of the empty set. */
export const emptyHash: Hash = [0, 0];

/** O(length). */
export function hashOf(text: string): Hash {
  let high = 0x811c9dc5;
  let low = 0x9e3779b9;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    high = Math.imul(high ^ unit, 0x01000193);
    low = Math.imul((low << 5) ^ (low >>> 27) ^ unit, 0x85ebca6b);
  }
  return [avalanche(high), avalanche(low ^ high)];
}

/** XORs two hashes, which adds a hash to a combined hash or removes it again. */
export function xorHashes([high, low]: Hash, [otherHigh, otherLow]: Hash): Hash {
  return [(high ^ otherHigh) >>> 0, (low ^ otherLow) >>> 0];
}

export function hexOf([high, low]: Hash): string {
  return high.toString(16).padStart(8, '0') + low.toString(16).padStart(8, '0');
}

/** An unsigned 32-bit hash. Different seeds give independent hashes. O(length). */
export function hash32(text: string, seed = 0): number {
  let hash = 0x811c9dc5 ^ seed;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return avalanche(hash);
}

/** 53 bits: the most that a JSON number holds exactly. */
export function digestOf(text: string): number {
  return (hash32(text, 0x9e3779b9) >>> 11) * 2 ** 32 + hash32(text);
}

/** The MurmurHash3 finalizer: each input bit flips about half of the output bits. */
function avalanche(word: number): number {
  let mixed = word ^ (word >>> 16);
  mixed = Math.imul(mixed, 0x85ebca6b);
  mixed ^= mixed >>> 13;
  mixed = Math.imul(mixed, 0xc2b2ae35);
  return (mixed ^ (mixed >>> 16)) >>> 0;
}
