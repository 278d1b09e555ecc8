/** The accesses of a history in event order. */
import { never } from '../../history/columns/operations.ts';
import type { Accesses } from '../accesses.ts';

/**
 * Per event: access + 1 if an access starts there, -(access + 1) if one completes there, and otherwise 0.
 * `eventCount` is the length of the history. O(events).
 */
export function timelineOf({ length, start, end }: Accesses, eventCount: number): Int32Array {
  const timeline = new Int32Array(eventCount);
  for (let at = 0; at < length; at++) {
    timeline[start[at] ?? 0] = at + 1;
    if (end[at] !== never) timeline[end[at] ?? 0] = -at - 1;
  }
  return timeline;
}
