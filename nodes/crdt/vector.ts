/**
 * Counts by replica index, starting at 0. Missing entries are 0, and trailing zeros are trimmed to keep it canonical.
 */
export type Vector = readonly number[];

export function countOf(vector: Vector, replica: number): number {
  return vector[replica] ?? 0;
}

/** The entry-wise maximum; `a` itself if `b` adds nothing. O(replicas). */
export function joined(a: Vector, b: Vector): Vector {
  if (b.every((count, replica) => count <= countOf(a, replica))) return a;
  const length = Math.max(a.length, b.length);
  return trimmed(Array.from({ length }, (_, replica) => Math.max(countOf(a, replica), countOf(b, replica))));
}

/** A vector with a single non-zero entry. */
export function singleEntry(replica: number, count: number): Vector {
  return trimmed(Array.from({ length: replica + 1 }, (_, at) => (at === replica ? count : 0)));
}

export function sumOf(vector: Vector): number {
  return vector.reduce((sum, count) => sum + count, 0);
}

/** The maximum, or 0 for an empty array. Unlike `Math.max(...numbers)`, it handles arrays of any length. */
export function maxOf(numbers: readonly number[]): number {
  return numbers.reduce((greatest, number) => Math.max(greatest, number), 0);
}

/** Pads with zeros to the cluster size, as clients and external programs expect. */
export function padded(vector: Vector, size: number): Vector {
  return Array.from({ length: Math.max(size, vector.length) }, (_, replica) => countOf(vector, replica));
}

function trimmed(counts: readonly number[]): Vector {
  return counts.slice(0, counts.findLastIndex((count) => count !== 0) + 1);
}
