/**
 * A checker computes a verdict from a history alone. It is pure, with no clock and no I/O. If the caller's budget
 * runs out, it returns `unknown`.
 */
import type { Evidence } from '../contract/evidence.ts';
import type { Coded } from '../contract/messages/index.ts';
import type { History } from '../history/columns/history.ts';
import type { Linearization } from '../contract/linearization.ts';
import type { Verdict } from '../contract/verdict.ts';

/** Limits a checker's work. Real runs count time, and the simulator counts search nodes. */
export interface Budget {
  /** Charges `nodes` search nodes. Returns false if the budget is exhausted, in which case the checker must stop. */
  spend(nodes: number): boolean;
  /** A sub-budget with this fraction (0 to 1) of what is left. Spending from it also charges this budget. */
  share?(part: number): Budget;
}

export interface Checker extends UserChecker {
  /** What must have been observed for its valid verdict to count. */
  readonly evidence: Evidence;
  /** Its verdict does not rest on the operations. So none has to succeed, and no subset of them is a counterexample. */
  readonly ignoresOperations?: true;
}

/** A checker as users write it. It gets the default evidence (evidence.ts). */
export interface UserChecker extends Coded {
  /** The checker's key in results.json: the guarantee that it checks, or a name of its own. */
  readonly name: string;
  readonly meaning: string;
  /** The name of another checker that runs the same search, so that the two can share a verdict. */
  readonly sameAs?: string;
  check(history: History, budget: Budget): Verdict;
  /** For a measurement: like `check`, but may omit the statistics that its one-line summary does not show. */
  readonly checkForSummary?: Checker['check'];
  /** Finds, for reports, the order in which the operations on each key took effect. */
  linearize?(history: History, budget: Budget): readonly Linearization[];
}
