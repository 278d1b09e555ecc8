/**
 * The leader appends client writes, sends each follower its missing entries, and counts confirmations. A heartbeat is
 * an `append` without entries. A heartbeat round acknowledged by a majority proves that the leader had not been
 * replaced when the round started.
 */
import { assert } from '../../harness/base/assert.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import { majority, highestReachedBy } from '../kernel/quorum.ts';
import { takeReads, unconfirmedRead } from '../log/leaderReads.ts';
import { rejectReader } from './followerReads.ts';
import type { Index, Message } from './messages.ts';
import type { Progress } from './progress.ts';
import { formatResponse, type Leadership, type Replica } from './replica.ts';
import { stepDown } from './roles.ts';

type FollowerResponse = Extract<Message, { type: 'confirmed' | 'mismatch' }>;

/** The maximum number of entries per message. A follower that is far behind catches up in several batches. */
const batchEntriesMax = 128;

/** Checks which followers are alive, expires old requests, and starts a heartbeat round. */
export function onHeartbeatTimeout(replica: Replica): void {
  const { leadership, options, now } = replica;
  assert(leadership !== null, 'only leaders send heartbeats');
  const { heartbeatTimeout, heartbeatInterval } = options;
  updateAlive(replica, leadership);
  if (options.failover !== 'none' && !hasQuorumContact(replica, leadership)) {
    // The other nodes may have a new leader by now, so further writes here would probably be lost.
    stepDown(replica);
    return;
  }
  expireRequests(replica, leadership, now.monotonicMs - 2 * heartbeatTimeout);
  const retryMs = Math.max(heartbeatInterval, heartbeatTimeout / 3);
  for (const progress of leadership.followers.values()) progress.retry(now.monotonicMs - retryMs);
  leadership.round++;
  replica.out.setTimer('heartbeat', heartbeatInterval);
}

function updateAlive(replica: Replica, { followers }: Leadership): void {
  const { now, options, self } = replica;
  const sinceMs = now.monotonicMs - options.heartbeatTimeout;
  const alive = [self, ...replica.peers.filter((peer) => (followers.get(peer)?.lastHeardMs ?? 0) > sinceMs)];
  if (alive.length < replica.alive.length) replica.out.probe('follower-fell-silent');
  if (alive.join() === replica.alive.join()) return;
  replica.alive = alive;
  replica.out.log(`epoch ${replica.epoch}: in contact with ${alive.slice(1).join(', ') || 'no follower'}`);
}

function hasQuorumContact({ now, options }: Replica, { followers }: Leadership): boolean {
  const heardMs = [...followers.values()].map(({ lastHeardMs }) => lastHeardMs);
  const sinceMs = now.monotonicMs - 2 * options.heartbeatTimeout;
  return highestReachedBy(majority(followers.size + 1), [now.monotonicMs, ...heardMs]) > sinceMs;
}

/** Times out old requests: writes with an unknown outcome, and reads that no majority has confirmed. */
function expireRequests(replica: Replica, leadership: Leadership, beforeMs: number): void {
  for (const [index, { id, form, sinceMs }] of leadership.writes) {
    if (sinceMs > beforeMs) break;
    leadership.writes.delete(index);
    const why = 'too few followers confirmed the write in time; it may still take effect';
    replica.out.reply(id, formatResponse(form, { type: 'refused', error: 'timeout', why }));
  }
  for (const { reader } of takeReads(leadership, ({ sinceMs }) => sinceMs <= beforeMs))
    rejectReader(replica, reader, unconfirmedRead);
}

/** Handles a follower's response. Even a mismatch shows that the follower accepts this leader in this epoch. */
export function onFollowerResponse(replica: Replica, from: NodeId, message: FollowerResponse): void {
  const progress = replica.leadership?.followers.get(from);
  if (progress === undefined || message.epoch !== replica.epoch) return;
  progress.lastHeardMs = replica.now.monotonicMs;
  progress.ackedRound = Math.max(progress.ackedRound, message.round);
  if (message.type === 'confirmed') {
    progress.confirmed(Math.min(message.matchIndex, replica.log.lastIndex));
    return;
  }
  const possible = replica.log.lastPossibleMatch(message.conflictIndex, message.conflictEpoch);
  progress.mismatched(message.previousIndex, possible);
}

/** The highest index that has `copies` copies, or 0 if that entry is from an earlier epoch. */
function replicatedIndex(replica: Replica, { followers }: Leadership, copies: number): Index {
  const { log, rules, epoch } = replica;
  const matches = [...followers.values()].map(({ match }) => match);
  const index = highestReachedBy(copies, rules.copiesThatCount(log.lastIndex, matches));
  return rules.countsCopies(log.termAt(index), epoch) ? index : 0;
}

/** Advances the safe and visible indexes according to the followers' confirmations. */
export function advanceIndexes(replica: Replica, leadership: Leadership): void {
  const { toBeVisible, toBeSafe } = replica.copies;
  replica.safeIndex = Math.max(replica.safeIndex, replicatedIndex(replica, leadership, toBeSafe));
  replica.shownIndex = Math.max(replica.shownIndex, replicatedIndex(replica, leadership, toBeVisible));
}

/** Acknowledges the writes that have enough copies. */
export function acknowledgeWrites(replica: Replica, leadership: Leadership): void {
  if (leadership.writes.size === 0) return;
  const last = replicatedIndex(replica, leadership, replica.copies.toAck);
  for (const [index, { id, form, result }] of leadership.writes) {
    if (index > last || result === null) return;
    leadership.writes.delete(index);
    replica.out.reply(id, formatResponse(form, result));
  }
}

/** Sends each follower its missing entries, and always the latest round. */
export function replicate(replica: Replica, leadership: Leadership): void {
  for (const [follower, progress] of leadership.followers) {
    if (progress.shouldSend(replica.log.lastIndex)) sendMissing(replica, leadership, follower, progress);
    if (progress.sentRound < leadership.round) sendHeartbeat(replica, leadership, follower, progress);
  }
}

function sendMissing(replica: Replica, leadership: Leadership, follower: NodeId, progress: Progress): void {
  const { log, snapshot, epoch, now } = replica;
  progress.sentRound = leadership.round;
  if (log.termAt(progress.next - 1) !== null) {
    const entries = log.slice(progress.next, batchEntriesMax);
    progress.sent(progress.next - 1 + entries.length, now.monotonicMs);
    sendAppend(replica, leadership, follower, progress.next - 1, entries);
    return;
  }
  assert(snapshot !== null, 'compacted entries must be covered by a snapshot');
  progress.sent(snapshot.index, now.monotonicMs);
  replica.out.send(follower, { type: 'install', to: follower, epoch, round: leadership.round, snapshot });
}

/** A heartbeat refers only to entries that the follower has already confirmed. */
function sendHeartbeat(replica: Replica, leadership: Leadership, follower: NodeId, progress: Progress): void {
  progress.sentRound = leadership.round;
  const agreed = replica.log.termAt(progress.match) === null ? 0 : progress.match;
  sendAppend(replica, leadership, follower, agreed, []);
}

function sendAppend(
  { out, log, epoch, shownIndex, safeIndex }: Replica,
  { round }: Leadership,
  to: NodeId,
  previousIndex: Index,
  entries: ReturnType<Replica['log']['slice']>,
): void {
  const previousEpoch = log.termAt(previousIndex) ?? 0;
  out.send(to, {
    type: 'append',
    to,
    epoch,
    round,
    previousIndex,
    previousEpoch,
    entries,
    shownIndex,
    safeIndex,
  });
}
