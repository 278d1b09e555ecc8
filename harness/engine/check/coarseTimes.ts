/**
 * Histories whose times are too coarse to order all operations (history/formats/byTime.ts): what is wrong in them counts
 * only if it does not rest on an order that somebody had to choose.
 */
import type { History } from '../../history/columns/history.ts';
import { inconclusive, type CheckPlan } from '../../verdict/checkPlan.ts';
import { comparesTimes } from './untimed.ts';

const reason = 'some operations begin at the very time at which others end, and finer times would decide it';

/** Whether none of these events begins at the time at which another process ended something before. */
export function isProved({ events }: History, indices: readonly number[]): boolean {
  const { type, process, timeNs } = events;
  const ascending = [...indices].sort((a, b) => a - b);
  return !ascending.some(
    (index, at) =>
      type[index] === 0 &&
      ascending
        .slice(0, at)
        .some(
          (before) =>
            type[before] === 1 && timeNs[before] === timeNs[index] && process[before] !== process[index],
        ),
  );
}

/** The same plan of a history with less order than there was: that a level holds there proves nothing. */
export function relaxedPlan(plan: CheckPlan): CheckPlan {
  return inconclusive(plan, reason, comparesTimes);
}
