/** What a run or a campaign shows about the replacement of its leader. */

/**
 * Whether a pass needs a failover, once a leader is known. It does not if no other node could take over, if the user gave
 * the schedule or the time limit, or if no fault of the run can be held on the leader.
 */
export type FailoverDemand = 'required' | 'fixed-leader' | 'own-timing' | 'no-fault';

/** Twice the 30 s for which Redis Sentinel and Patroni wait by default. */
export const holdLimitSeconds = 60;

export interface LeaderObservations {
  /** The nodes' state or status named one leader. */
  readonly isNamed: boolean;
  /** It was named, was the only node to accept writes, or a program's route gave it and no write disagreed. */
  readonly isKnown: boolean;
  readonly changes: number;
}

/** Why no change of leader was seen, the most telling first. `kept`: a fault was held to its limit. */
export const untestedReasons = [
  'kept',
  'too-short',
  'fixed-leader',
  'own-timing',
  'no-leader',
  'no-fault',
] as const;
export type UntestedReason = (typeof untestedReasons)[number];

export interface FailoverReport {
  readonly leaderChanges: number;
  /** Set if there were none. */
  readonly untested?: UntestedReason;
}
