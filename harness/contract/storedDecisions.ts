/** What a gradebook remembers of the teacher's table of decisions. */
import type { Coded } from './messages/message.ts';

export interface StoredDecisions {
  /** The table, relative to the gradebook. Later gradings read it again. */
  readonly file: string;
  readonly separator: string;
  readonly records: readonly DecisionRecord[];
  readonly rejected: readonly RejectedDecision[];
  /** What the gradebooks before this one had decided, and the table no longer does. */
  readonly removed?: readonly DecisionRecord[];
}

/** A row of the table of decisions, with the submission's `hash` and the `max` for which it was written. */
export interface DecisionRecord {
  readonly submission: string;
  /** Absent for the total. */
  readonly item?: string;
  readonly points: number;
  readonly reason: string;
  readonly hash: string;
  readonly max: number;
}

/** A row of that table which could not be applied. */
export interface RejectedDecision extends Coded {
  readonly row: number;
  readonly why: string;
}
