/**
 * The number of copies of an entry, including the leader's, that each guarantee requires. Any two majorities
 * intersect, so a failover that queries a majority finds every entry stored on a majority.
 */
import { majority } from '../kernel/quorum.ts';
import type { LeaderFollowerOptions } from './options.ts';

/** Replication thresholds, as numbers of copies. */
export interface Copies {
  /** Required to acknowledge the write. */
  readonly toAck: number;
  /** Required to make the entry visible to reads. */
  readonly toBeVisible: number;
  /** Required for the entry to survive any change of leader. */
  readonly toBeSafe: number;
}

/**
 * Without failover, entries on the leader's disk are never lost, so they are safe and visible immediately, and
 * confirmations only delay the response. With failover, a read should not see an entry that the next leader may lack.
 * But if writes are acknowledged before they reach a majority, reads cannot wait for one either, or a client would
 * miss its own acknowledged write.
 */
export function copiesOf({ ack, failover }: LeaderFollowerOptions, nodes: number): Copies {
  const toAck = copiesToAck(ack, nodes);
  if (failover === 'none') return { toAck, toBeVisible: 1, toBeSafe: 1 };
  return { toAck, toBeVisible: Math.min(toAck, majority(nodes)), toBeSafe: majority(nodes) };
}

function copiesToAck(ack: LeaderFollowerOptions['ack'], nodes: number): number {
  switch (ack) {
    case 'none':
      return 1;
    case 'majority':
      return majority(nodes);
    case 'all':
      return nodes;
    default:
      return ack + 1;
  }
}
