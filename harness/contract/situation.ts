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
 * Simulated histories, and those of earlier releases, have no `ended`.
 */
export const situationEvents = {
  tried: 'situation',
  arose: 'situation-arose',
  ended: 'situation-ended',
} as const;

export interface SituationReport {
  /** How often the run began to bring it about. It is 0 if the time ran out first. */
  readonly tried: number;
  /** How often it was seen to arise. */
  readonly arose: number;
}

/** Every situation that was planned. */
export type SituationReports = Readonly<Partial<Record<SituationName, SituationReport>>>;
