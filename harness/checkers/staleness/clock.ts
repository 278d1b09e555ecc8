/**
 * Makes timestamps consistent with the event order, which is authoritative. A timestamp that goes backwards is
 * replaced by the latest one before it.
 */
import type { Events } from '../../history/columns/events.ts';

/** Per event, a non-decreasing time in nanoseconds. O(events). */
export function clockOf({ length, timeNs }: Events): Float64Array {
  const clock = new Float64Array(length);
  let latest = -Infinity;
  for (let index = 0; index < length; index++) {
    const time = timeNs[index] ?? 0;
    if (time > latest && time < Infinity) latest = time;
    clock[index] = latest === -Infinity ? 0 : latest;
  }
  return clock;
}
