/** An absence is the turn of one node when a run takes each away (harness/run/absences). */

/** The nemesis event that follows each. */
export const absenceEvent = 'absence';

/** The value of that event. Times count from the moment at which the node was taken away. */
export type Absence = {
  readonly node: string;
  readonly awayMs: number;
  /** When the others first acknowledged a write, or null if they did not. */
  readonly servedMs: number | null;
  /** Clients write only at the absent node, so the others had no write to acknowledge. */
  readonly isUnasked?: true;
  /** The node had keys of its own, so only a write of one of those counted. */
  readonly isShard?: true;
};

/** In milliseconds. */
export const absenceLimits = {
  /** How long a node stays away at most. */
  usualMs: 30_000,
  /** The same where the others are not expected to serve. It outlasts an ordinary timeout. */
  shortMs: 3000,
  /** How long it gets at most to find its place again. */
  returnMs: 10_000,
} as const;
