/**
 * The zone theorem of Gibbons & Korach. A zone is forward if its first completion precedes its last start: the
 * register held its value for that whole interval. Otherwise it is backward: all its operations overlap, so one
 * common moment is enough. A history is linearizable if and only if no two forward zones overlap and no backward zone
 * lies inside a forward zone. In either conflict, each of the two values has an operation that completed before an
 * operation of the other started.
 *
 * Event indices are distinct, so zones can be swept in order of their last starts without sorting.
 */
import { none } from './scratch.ts';

export interface Zones {
  /** Indexed by zone. */
  readonly firstEnd: Int32Array;
  readonly lastStart: Int32Array;
  /** Per zone, 0 if it must be ignored. */
  readonly counts: Int32Array;
}

export interface Conflict {
  /** A forward zone. */
  readonly outer: number;
  readonly inner: number;
}

/**
 * Returns the earliest pair of conflicting zones that the sweep finds, or undefined. `zoneOf` maps each operation to
 * its zone (or `none`), and `start` to its start. Operations must be sorted by start. O(operations).
 *
 * The sweep runs from the last start to the first. As long as forward zones are disjoint, only the most recently
 * visited one can contain the next zone.
 */
export function conflictIn(
  length: number,
  zoneOf: Int32Array,
  start: Int32Array,
  { firstEnd, lastStart, counts }: Zones,
): Conflict | undefined {
  let forward: number = none;
  let forwardEnd = 0;
  let forwardStart = 0;
  let outer: number = none;
  let inner: number = none;
  for (let at = length - 1; at >= 0; at--) {
    const zone = zoneOf[at] ?? none;
    if (zone === none || lastStart[zone] !== start[at] || counts[zone] === 0) continue;
    const from = firstEnd[zone] ?? 0;
    const to = lastStart[zone] ?? 0;
    if (forward !== none && forwardEnd < to && from < forwardStart) {
      outer = forward;
      inner = zone;
    }
    if (from < to) {
      forward = zone;
      forwardEnd = from;
      forwardStart = to;
    }
  }
  return outer === none ? undefined : { outer, inner };
}
