/**
 * A situation is a short sequence of faults, each of which ends when the system has reacted. A default run on real processes
 * consists of them (harness/run/situations).
 */

/** The names are stored in schedules, histories and results. */
export const situationNames = [
  'leader-in-minority',
  'lagging-node-returns',
  'leaders-in-succession',
  'leader-crashes',
  'leader-pauses',
  'behind-snapshot',
  'slow-election',
  'late-replies',
  'lost-replies',
  'late-messages',
  'partial-partition',
  'full-restart',
  'long-split',
  'shifting-majority',
  'crash-while-cut-off',
  'node-crashes',
  'node-pauses',
] as const;
export type SituationName = (typeof situationNames)[number];

/**
 * The nemesis events that open a turn, confirm that its situation arose, and close it. Their value has the situation's `name`.
 * A history may lack `ended`, as simulated ones do.
 */
export const situationEvents = {
  tried: 'situation',
  arose: 'situation-arose',
  ended: 'situation-ended',
} as const;

export type Takeover = {
  readonly node: string;
  /** When the new leader was first seen, since the start of the turn. */
  readonly atMs: number;
};

/** The value of the event that ends a turn. */
export type TurnOutcome = {
  readonly name: SituationName;
  readonly arose: boolean;
  /** Whether the cluster served again after the faults, did not within the wait, or the run ended first. */
  readonly ending: 'serving' | 'not-serving' | 'cut-short';
  /** The `entry` of each fault that makes the situation. Those that only prepare or vary it are left out. */
  readonly entries: readonly number[];
  /** Empty also if the leader is unknown. */
  readonly takeovers: readonly Takeover[];
  /** A node that was behind the leader's snapshot, and now has the entries that it missed. */
  readonly caughtUp?: string;
  /** The writes that succeeded, and the longest time for which all attempts failed or waited. Absent if none was tried. */
  readonly writes?: { readonly count: number; readonly longestGapMs: number };
  /** All operations that succeeded. Present if the workload does not tell reads apart, so that `writes` may include them. */
  readonly operations?: number;
};

export interface SituationReport {
  /** How often the run began to bring it about. It is 0 if the time ran out first. */
  readonly tried: number;
  /** How often it was seen to arise. */
  readonly arose: number;
  /** The run ended during its only turn, before it arose. */
  readonly isCutShort?: true;
}

/** Every situation that was planned. */
export type SituationReports = Readonly<Partial<Record<SituationName, SituationReport>>>;
