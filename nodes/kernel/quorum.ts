/** Quorum arithmetic. The models' safety arguments rely on any two majorities intersecting. */

/** The smallest number that is more than half. */
export function majority(nodes: number): number {
  return Math.floor(nodes / 2) + 1;
}

/**
 * The highest value that at least `quorum` nodes have reached, or -∞ if there are fewer nodes. Used for commit indexes,
 * heartbeat rounds and times of last contact. Sorts `values` in place.
 */
export function highestReachedBy(quorum: number, values: number[]): number {
  // Insertion sort, highest first: clusters are small, and a leader calls this in every step.
  for (let next = 1; next < values.length; next++) {
    const value = values[next] as number;
    let at = next;
    for (; at > 0 && (values[at - 1] as number) < value; at--) values[at] = values[at - 1] as number;
    values[at] = value;
  }
  return values[quorum - 1] ?? Number.NEGATIVE_INFINITY;
}
