/** What a run or a campaign shows about the replacement of its leader. */

/**
 * Whether a pass needs a failover. It does not if the system claims none, if the user gave the schedule or the time limit, or
 * if no fault of the run can be held on the leader.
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

/**
 * Why no change of leader was seen, the most telling first.
 * - `kept`: a fault was held to its limit.
 * - `kept-keys`: the same in a sharded store, where the other shards went on.
 * - `one-writer`: clients write only at the first node, so they could not see another take over.
 * - `unstated`: the manifest does not say whether a node can take over, and the run did not find out.
 */
export const untestedReasons = [
  'kept',
  'kept-keys',
  'one-writer',
  'too-short',
  'fixed-leader',
  'unstated',
  'own-timing',
  'no-leader',
  'no-fault',
] as const;
export type UntestedReason = (typeof untestedReasons)[number];

export interface FailoverReport {
  /** Those that were seen. */
  readonly leaderChanges: number;
  /** Set if there were none, unless the others served without each node. */
  readonly untested?: UntestedReason;
  /** The cluster has one node, so nothing is said about its leader. */
  readonly isSingleNode?: true;
  /** No leader was identified, so its changes could not be counted. */
  readonly isLeaderUnknown?: true;
  /** Each node was taken away, and the others accepted a write within this time. */
  readonly servedWithinMs?: number;
  /** For `kept` and `kept-keys`: how long the node was away, if not `holdLimitSeconds`. */
  readonly awaySeconds?: number;
}
