/**
 * Role transitions:
 *
 *     follower ──timeout──▶ asking ──promises, and the most up-to-date log──▶ leader
 *        ▲                    │                                                 │
 *        └──── discovers a leader or a later epoch, or loses its majority ──────┘
 *
 * Without failover, node 1 is always the leader and no node enters `asking`.
 */
import { assert } from '../../harness/base/assert.ts';
import type { Epoch } from './messages.ts';
import { Progress } from './progress.ts';
import { rejectReader } from './followerReads.ts';
import { appendEntries, formatResponse, setEpoch, type Replica } from './replica.ts';

/** Restarts the leader timeout. With failover it is randomized, so that nodes rarely start a failover together. */
export function resetLeaderTimer({ options, out, prng }: Replica): void {
  const { heartbeatTimeout, failover } = options;
  const jitter = failover === 'none' ? 1 : 1 + prng.next();
  out.setTimer('silence', jitter * heartbeatTimeout);
}

/** Becomes leader of the current epoch. With failover, appends a first entry to confirm those of earlier leaders. */
export function becomeLeader(replica: Replica): void {
  const { log, epoch, options, self, now } = replica;
  replica.role = 'leader';
  replica.leader = self;
  replica.tally = null;
  const next = log.lastIndex + 1;
  if (options.failover !== 'none') {
    appendEntries(replica, [{ epoch, index: next, command: { type: 'epoch-begins' } }]);
  }
  replica.leadership = {
    followers: new Map(replica.peers.map((peer) => [peer, new Progress(next, now.monotonicMs)])),
    startIndex: log.lastIndex,
    round: 1,
    confirmedRound: 0,
    writes: new Map(),
    reads: [],
  };
  replica.alive = [self, ...replica.peers];
  replica.out.cancelTimer('silence');
  replica.out.setTimer('heartbeat', options.heartbeatInterval);
  replica.out.probe('leadership-began');
  replica.out.log(`epoch ${epoch}: became the leader`);
}

/** Steps down, whether or not a later epoch is known, and responds to all pending requests. */
export function stepDown(replica: Replica): void {
  const { leadership } = replica;
  assert(leadership !== null, 'only a leader steps down');
  replica.role = 'follower';
  replica.leader = null;
  replica.leadership = null;
  replica.alive = [replica.self];
  replica.out.cancelTimer('heartbeat');
  replica.out.probe('leader-stepped-down');
  replica.out.log(`epoch ${replica.epoch}: stepped down`);
  resetLeaderTimer(replica);
  for (const { id, form } of leadership.writes.values()) {
    // The entry may already be on other nodes, so the next leader may or may not keep it.
    const why = 'the leader stepped down before the entry was confirmed';
    replica.out.reply(id, formatResponse(form, { type: 'refused', error: 'timeout', why }));
  }
  for (const { reader } of leadership.reads) rejectReader(replica, reader);
}

/** Enters a later epoch as a follower, which fences earlier leaders. */
export function enterEpoch(replica: Replica, epoch: Epoch): void {
  assert(epoch >= replica.epoch, 'epochs never decrease');
  setEpoch(replica, epoch);
  if (replica.leadership !== null) stepDown(replica);
  replica.role = 'follower';
  replica.tally = null;
  replica.leader = null;
}
