/** Budgets that count search nodes, which need no clock, and budgets that count time on a caller-supplied clock. */
import type { Budget } from './checker.ts';

/** A budget of `nodes` search nodes. It gives the same verdict on every machine. */
export function nodeBudget(nodes: number): Budget {
  let left = nodes;
  return {
    spend(count) {
      left -= count;
      return left >= 0;
    },
    share: (part) =>
      within(nodeBudget(Math.max(0, Math.floor(left * part))), { spend: (count) => (left -= count) >= 0 }),
  };
}

/** A budget that runs out `ms` milliseconds from now, as measured by `nowMs`. */
export function deadlineBudget(nowMs: () => number, ms: number): Budget {
  const deadlineMs = nowMs() + ms;
  return {
    spend: () => nowMs() <= deadlineMs,
    share: (part) => deadlineBudget(nowMs, Math.max(0, deadlineMs - nowMs()) * part),
  };
}

/** A budget that never runs out. */
export const unlimited: Budget = { spend: () => true };

/** A fraction (0 to 1) of the remaining budget. A budget that cannot be divided is returned whole. */
export function shareOf(budget: Budget, part: number): Budget {
  return budget.share?.(part) ?? budget;
}

/** Caps a budget at `nodes` search nodes, a limit that is the same on every machine. */
export function atMost(nodes: number, budget: Budget): Budget {
  return within(nodeBudget(nodes), budget);
}

/** Charges both budgets, and runs out when either does. */
function within(inner: Budget, outer: Budget): Budget {
  return {
    spend(count) {
      const hasInnerLeft = inner.spend(count);
      return outer.spend(count) && hasInnerLeft;
    },
    share: (part) => within(shareOf(inner, part), outer),
  };
}
