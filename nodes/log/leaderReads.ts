/**
 * Reads that wait at the leader (ReadIndex, Ongaro 2014, §6.4). A read is confirmed once a majority has acknowledged a
 * heartbeat round that started after the read arrived, so one round confirms many reads.
 */
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import type { Query } from '../machines/index.ts';
import { unavailable, type MachineResult } from '../machines/machine.ts';
import type { Ticket } from './followerReads.ts';

/** A follower that needs a read index for a client of its own. */
export interface FollowerReader extends Ticket {
  readonly kind: 'node';
  readonly node: NodeId;
}

export type Reader =
  | { readonly kind: 'client'; readonly id: RequestId; readonly query: Query }
  | FollowerReader;

export interface LeaderRead {
  readonly reader: Reader;
  readonly sinceMs: number;
  /** The heartbeat round that confirms it; 0 if it needs none. */
  readonly round: number;
}

/** The part of a leader's state that confirms reads. */
export interface Rounds<Read extends LeaderRead = LeaderRead> {
  /** The latest heartbeat round. Every message carries it, and every response echoes it. */
  round: number;
  /** The latest round that a majority has acknowledged. */
  confirmedRound: number;
  /** In arrival order. */
  reads: Read[];
}

/** The maximum number of unconfirmed rounds. More rounds lower read latency and cost more messages. */
const openRoundsMax = 2;

/** Whether a new round should start now. Later reads wait for later rounds, so the last read decides. */
export function isRoundDue({ reads, round, confirmedRound }: Rounds): boolean {
  return (reads.at(-1)?.round ?? 0) > round && round - confirmedRound < openRoundsMax;
}

/** Removes and returns the reads that match. */
export function takeReads<Read extends LeaderRead>(
  rounds: Rounds<Read>,
  matches: (read: Read) => boolean,
): Read[] {
  const taken = rounds.reads.filter(matches);
  if (taken.length > 0) rounds.reads = rounds.reads.filter((read) => !matches(read));
  return taken;
}

export const unconfirmedRead = unavailable('this node could not confirm its leadership with a majority');

/** The definite error for a request that only a leader can serve. Names the leader if one is known. */
export function notLeader(node: {
  readonly self: NodeId;
  readonly leader: NodeId | null;
}): MachineResult | { readonly type: 'not-leader'; readonly leader: NodeId } {
  const { leader, self } = node;
  return leader !== null && leader !== self
    ? { type: 'not-leader', leader }
    : unavailable('no leader is known');
}
