/** Version vectors (Parker et al. 1983): one counter per node, keyed by node number. A missing entry is 0. */

export type Vector = Readonly<Record<string, number>>;

/** Names may come from clients, so inherited properties (`constructor`) are not entries. */
export function counterOf(vector: Vector, node: string): number {
  const counter = vector[node];
  return typeof counter === 'number' ? counter : 0;
}

export function withEntry(vector: Vector, node: string, counter: number): Vector {
  return { ...vector, [node]: counter };
}

/** Whether `whole` is at least `part` in every entry. O(entries). */
export function covers(whole: Vector, part: Vector): boolean {
  return Object.entries(part).every(([node, counter]) => counter <= counterOf(whole, node));
}

/** The entry-wise maximum. O(entries). */
export function joined(one: Vector, other: Vector): Vector {
  const greater = Object.entries(other).filter(([node, counter]) => counter > counterOf(one, node));
  return greater.length === 0 ? one : { ...one, ...Object.fromEntries(greater) };
}

/** The sum of all counters. If one vector dominates another, it has the larger sum. */
export function sumOf(vector: Vector): number {
  return Object.values(vector).reduce((sum, counter) => sum + counter, 0);
}
