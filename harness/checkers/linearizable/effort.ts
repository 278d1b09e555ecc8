/**
 * The budget of one explanation. A violation is conclusive without an explanation, so explaining must not delay the
 * verdict for long. An explanation gets a fraction of the budget that remains when it is requested, plus a small free
 * allowance that is enough for short histories.
 */
import { shareOf } from '../budget.ts';
import type { Budget } from '../checker.ts';

/** Nodes that a full explanation may use even if the budget is exhausted: less than a tenth of a second. */
const freeNodes = 65_536;
/** The same for a brief explanation, of which there may be many. */
const freeNodesBrief = 4_096;
/** The fraction of the remaining budget that one explanation may use. */
export const explanationShare = 1 / 8;

export class Effort {
  /** Whether the effort ran out, so that some work was skipped. */
  isCutShort = false;
  private readonly budget: Budget;
  private freeLeft: number;

  constructor(budget: Budget, isDetailed: boolean) {
    this.freeLeft = isDetailed ? freeNodes : freeNodesBrief;
    this.budget = shareOf(budget, explanationShare);
  }

  /** Charges `nodes` search nodes. Returns false once the effort is exhausted. */
  spend(nodes: number): boolean {
    this.freeLeft -= nodes;
    if (this.freeLeft < 0 && !this.budget.spend(nodes)) this.isCutShort = true;
    return !this.isCutShort;
  }
}
