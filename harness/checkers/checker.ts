/**
 * A checker decides from a history alone. It is pure, with no clock and no I/O. When the caller's budget runs out, it
 * returns `unknown`.
 */
import type { History } from '../history/columns/history.ts';
import type { Linearization } from '../contract/linearization.ts';
import type { Verdict } from '../contract/verdict.ts';

/** How much a checker may still do. Real runs count time, the simulator counts search nodes. */
export interface Budget {
  /** Uses up `nodes` search nodes; false when nothing is left, and the checker must stop. */
  spend(nodes: number): boolean;
  /** A budget of this part (0 to 1) of what is left; what it spends is spent of this one too. */
  share?(part: number): Budget;
}

export interface Checker {
  /** The guarantee it decides, or its own name: the key in results.json. */
  readonly name: string;
  readonly meaning: string;
  /** The name of the checker that decides the same question by the same search, if there is one. */
  readonly sameAs?: string;
  check(history: History, budget: Budget): Verdict;
  /** For reports: the order in which the operations took effect, key by key. */
  linearize?(history: History, budget: Budget): readonly Linearization[];
}
