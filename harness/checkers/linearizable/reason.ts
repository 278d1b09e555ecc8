/** What an explanation of a non-linearizable key starts from, and what it arrives at. */
import type { History } from '../../history/columns/history.ts';
import type { Automaton } from './automaton.ts';
import type { Effort } from './effort.ts';
import type { Furthest } from './furthest.ts';
import type { Problem } from './problem.ts';

/** A key that is not linearizable. */
export interface Violation {
  readonly history: History;
  readonly key: string | undefined;
  readonly problem: Problem;
  readonly automaton: Automaton;
  readonly furthest: Furthest;
  /** Whether to search for the conflicting operations, which takes a few milliseconds. */
  readonly isDetailed: boolean;
  readonly effort: Effort;
}

/** A reason for the violation, and the operations that it mentions. */
export interface Reason {
  readonly sentence: string;
  readonly rows: readonly number[];
  /** Set if these operations and the blocked one are a violation in themselves. */
  readonly isComplete?: boolean;
}
