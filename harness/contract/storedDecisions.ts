/** What a gradebook remembers of the teacher's table of decisions, and notes in the grades that they change. */
import type { Coded } from './messages/message.ts';

export interface StoredDecisions {
  /** The table, relative to the gradebook. Later gradings read it again. */
  readonly file: string;
  readonly separator: string;
  readonly records: readonly DecisionRecord[];
  readonly rejected: readonly RejectedDecision[];
  /** What the gradebooks before this one had decided, and the table no longer does. */
  readonly removed?: readonly DecisionRecord[];
  /** The rows, as lines of the table, that would confirm the stale decisions. Absent if there are none. */
  readonly confirmations?: readonly string[];
}

/** A cell of points, as the teacher wrote it. */
export interface Amount {
  /** Not negative. The rubric's points, unless `outOf` or `isPercent` gives another scale. */
  readonly points: number;
  /** The 5 of `4.5/5`. */
  readonly outOf?: number;
  /** It is taken from the total. */
  readonly isPenalty?: true;
  /** For a penalty: `points` is a percentage of what the submission earned. */
  readonly isPercent?: true;
}

/** A row of the table of decisions, with the submission's `hash` and the `max` for which it was written. */
export interface DecisionRecord extends Amount {
  readonly submission: string;
  /** Absent for the total. */
  readonly item?: string;
  readonly reason: string;
  readonly hash: string;
  readonly max: number;
  /** For a total: the decisions about items that it was written beside, as `id=points`. */
  readonly itemsDecided?: readonly string[];
}

/** A row of that table which could not be applied. */
export interface RejectedDecision extends Coded {
  readonly row: number;
  readonly why: string;
  /** Those that it may be about. Their marks wait. */
  readonly submissions?: readonly string[];
  /** Lines of the table, of which the teacher may choose one. */
  readonly replacements?: readonly string[];
}

/** Why the teacher set the points of an item or of a submission. */
export interface Decision {
  readonly reason: string;
  /** The submission's files or the maximum have changed since, so the mark waits until the teacher confirms it. */
  readonly isStale?: true;
}

/** What the teacher takes from a score, after all other decisions. */
export interface Penalty extends Decision {
  /** The score without it. */
  readonly before: number;
  /** In the rubric's points. They may exceed `before`. */
  readonly points: number;
  /** If it was written as a percentage of `before`. */
  readonly percent?: number;
}
