/**
 * Leadership transfer (§3.10). The leader stops accepting entries, brings the target up to date, and sends it
 * TimeoutNow to start an election. If no node takes over within the maximum election timeout, the leader resumes.
 */
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import { notLeader } from '../log/leaderReads.ts';
import { unavailable } from '../machines/machine.ts';
import { type Leadership, type Raft } from './raft.ts';
import { endLease } from './reads.ts';

export function onTransferRequest(raft: Raft, id: RequestId, to: NodeId): void {
  const { leadership, membership, self } = raft;
  if (leadership === null) {
    raft.out.reply(id, notLeader(raft));
    return;
  }
  if (!membership.includes(to)) {
    raft.out.reply(id, { type: 'refused', error: 'malformed-request', why: `${to} is not a member` });
    return;
  }
  if (to === self) {
    raft.out.reply(id, { type: 'transferred', leader: self });
    return;
  }
  if (leadership.transfer !== null || leadership.change !== null || raft.transferClient !== null) {
    raft.out.reply(id, unavailable('a leadership transfer or membership change is in progress'));
    return;
  }
  leadership.transfer = { to, timeoutNowSent: false };
  endLease(raft, leadership);
  raft.transferClient = { id, to, term: raft.term };
  raft.out.setTimer('transfer', 2 * raft.options.electionTimeoutMs);
}

/** Sends TimeoutNow as soon as the target has the whole log. */
export function advanceTransfer(raft: Raft, leadership: Leadership): void {
  const { transfer } = leadership;
  if (transfer === null || transfer.timeoutNowSent) return;
  if (leadership.followers.get(transfer.to)?.match !== raft.log.lastIndex) return;
  leadership.transfer = { ...transfer, timeoutNowSent: true };
  raft.out.send(transfer.to, { type: 'timeout-now', term: raft.term });
}

/** Aborts a transfer that timed out. Leases stay disabled, because the target may still start its election. */
export function onTransferTimeout(raft: Raft): void {
  if (raft.leadership !== null) raft.leadership.transfer = null;
  const { transferClient } = raft;
  raft.transferClient = null;
  if (transferClient === null) return;
  raft.out.reply(transferClient.id, {
    type: 'refused',
    error: 'timeout',
    why: `it is unknown whether ${transferClient.to} became the leader`,
  });
}

/** Responds to the transfer request once the leader of a later term is known. */
export function resolveTransfer(raft: Raft): void {
  const { transferClient, leader } = raft;
  if (transferClient === null || leader === null || raft.term === transferClient.term) return;
  if (leader !== transferClient.to) {
    onTransferTimeout(raft);
    return;
  }
  raft.transferClient = null;
  raft.out.cancelTimer('transfer');
  raft.out.reply(transferClient.id, { type: 'transferred', leader });
  raft.out.probe('leadership-transferred');
  raft.out.log(`term ${raft.term}: transferred leadership to ${leader}`);
}
