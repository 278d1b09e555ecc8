/**
 * Handles timestamps that are too coarse to order all operations (history/formats/byTime.ts). A violation counts only
 * if it does not depend on how ties were broken.
 */
import type { History } from '../history/columns/history.ts';
import { inconclusive, type CheckPlan } from '../verdict/checkPlan.ts';
import { comparesTimes } from '../verdict/levels.ts';
import { message } from '../contract/messages/index.ts';

const reason = message('check.coarse-times');

/** Whether none of these operations starts at the instant at which another process completed one. */
export function isOrderProven({ events }: History, indices: readonly number[]): boolean {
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

/** The plan for a history whose ties were made concurrent. Passing a real-time level then proves nothing. */
export function relaxedPlan(plan: CheckPlan): CheckPlan {
  return inconclusive(plan, reason, comparesTimes);
}
