/**
 * Role transitions (Figure 3.3):
 *
 *     follower ──timeout──▶ pre-candidate ──pre-votes──▶ candidate ──votes──▶ leader
 *        ▲                        │                          │                  │
 *        └──── discovers a leader or a higher term, or loses its majority ──────┘
 */
import { assert } from '../../harness/base/assert.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import { unavailable } from '../machines/machine.ts';
import type { Term } from './messages.ts';
import { Progress } from './progress.ts';
import { appendEntries, setHardState, type Leadership, type Raft } from './raft.ts';
import { rejectPendingReads } from './reads.ts';

/** Restarts the election timer with a new random timeout, so that split votes do not repeat (§3.4). */
export function resetElectionTimer(raft: Raft): void {
  const { electionTimeoutMs } = raft.options;
  raft.out.setTimer('election', electionTimeoutMs + raft.prng.next() * electionTimeoutMs);
}

/** Becomes a follower in the current or a higher term. `leader` is null if it is not known yet. */
export function becomeFollower(raft: Raft, term: Term, leader: NodeId | null): void {
  assert(term >= raft.term, 'terms never decrease');
  const { leadership } = raft;
  const why =
    term > raft.term ? 'because a later term has begun' : 'because it lost its majority or left the cluster';
  if (term > raft.term) setHardState(raft, term, null);
  raft.role = 'follower';
  raft.leader = leader;
  raft.votes = new Set();
  raft.leadership = null;
  if (leadership === null) return;
  raft.out.probe('leader-stepped-down');
  raft.out.log(`term ${term}: stepped down, ${why}`);
  raft.out.cancelTimer('heartbeat');
  resetElectionTimer(raft);
  failPendingRequests(raft, leadership);
}

/** Responds to all pending requests when the leader steps down. */
function failPendingRequests(raft: Raft, leadership: Leadership): void {
  // The entries may already be on other nodes, so the next leader may or may not commit them.
  const error = raft.rules.outcomeAfterStepDown;
  for (const id of leadership.pending.values()) {
    raft.out.reply(id, {
      type: 'refused',
      error,
      why: 'the leader stepped down before the entry was committed',
    });
  }
  rejectPendingReads(raft, leadership);
  const { change } = leadership;
  if (change?.phase === 'catching-up') {
    raft.out.reply(change.id, unavailable('the leader stepped down'));
  }
  if (change?.phase === 'committing') {
    raft.out.reply(change.id, {
      type: 'refused',
      error: 'timeout',
      why: 'the leader stepped down before the change was committed',
    });
  }
}

/** Enters the pre-vote phase, which tests whether an election can be won without disrupting the cluster (§9.6). */
export function becomePreCandidate(raft: Raft): void {
  assert(raft.role !== 'leader', 'a leader does not run for election');
  raft.role = 'pre-candidate';
  raft.leader = null;
  raft.votes = new Set([raft.self]);
}

/** Increments the term and votes for itself (§3.4). */
export function becomeCandidate(raft: Raft): void {
  assert(raft.role !== 'leader', 'a leader does not run for election');
  setHardState(raft, raft.term + 1, raft.self);
  raft.role = 'candidate';
  raft.leader = null;
  raft.votes = new Set([raft.self]);
  raft.out.probe('election-started');
  raft.out.log(`term ${raft.term}: started an election`);
}

/** Becomes leader, and appends a no-op to establish the commit index (§6.4). The first heartbeat round carries it. */
export function becomeLeader(raft: Raft): void {
  assert(raft.role === 'candidate', 'only candidates are elected');
  const { now, log, self } = raft;
  raft.role = 'leader';
  raft.leader = self;
  raft.incoming = null;
  raft.leadership = {
    followers: new Map(
      raft.membership.members
        .filter((member) => member !== self)
        .map((member) => [member, new Progress(log.lastIndex + 1, now.monotonicMs)]),
    ),
    round: 1,
    heartbeatAtMs: now.monotonicMs,
    openRounds: [{ round: 1, sentAtMs: now.monotonicMs }],
    confirmedRound: 0,
    leaseUntilMs: 0,
    leaseEnded: false,
    pending: new Map(),
    reads: [],
    change: null,
    transfer: null,
  };
  if (raft.rules.appendsNoOp) {
    appendEntries(raft, [{ term: raft.term, index: log.lastIndex + 1, command: { type: 'no-op' } }]);
  }
  raft.out.cancelTimer('election');
  raft.out.setTimer('heartbeat', raft.options.heartbeatMs);
  raft.out.probe('election-won');
  raft.out.log(`term ${raft.term}: elected by ${[...raft.votes].join(', ')}`);
}
