/**
 * Classic Raft bugs, planted with `--bug NAME`. Each overrides one or two rules from rules.ts, and the tests include
 * a run that exposes it.
 */
import { bugsOf, journalBugs, type Bug } from '../kernel/bugs.ts';
import { correctRules, type Rules } from './rules.ts';

const bugs: readonly Bug<Rules>[] = [
  {
    name: 'vote-not-persisted',
    mistake: 'the vote is kept in memory only',
    revealedBy:
      'the one-vote-per-term and election-safety checks fail when voters crash and restart during an election',
    needs: { fault: 'crashes' },
    rules: { hardStateRecord: (term) => ({ type: 'hard-state', term, votedFor: null }) },
  },
  {
    name: 'term-not-persisted',
    mistake: 'the term and the vote are kept in memory only',
    revealedBy: 'the one-vote-per-term and election-safety checks fail when nodes crash and restart',
    needs: { fault: 'crashes' },
    rules: { hardStateRecord: () => null },
  },
  {
    name: 'log-not-persisted',
    mistake: 'entries are acknowledged but never written to the journal',
    revealedBy: 'the durable-log, leader-completeness and linearizable checks fail when a majority crashes',
    needs: { fault: 'crashes' },
    rules: { entriesRecord: () => null },
  },
  {
    name: 'old-term-committed-by-count',
    mistake:
      'a leader commits entries of earlier terms by counting replicas (Ongaro, Figure 3.7), and skips its initial no-op',
    revealedBy:
      'the leader-completeness and state-machine-safety checks fail when successive leaders crash or are partitioned',
    rules: { commitsByCount: () => true, appendsNoOp: false },
  },
  {
    name: 'majority-off-by-one',
    mistake: 'the quorum size is half of the members, rounded down',
    revealedBy: 'the state-machine-safety and election-safety checks fail during partitions',
    rules: { quorumOf: (members) => Math.max(1, Math.floor(members / 2)) },
  },
  {
    name: 'votes-twice',
    mistake: 'a node grants a vote without checking whether it has already voted in this term',
    revealedBy: 'the one-vote-per-term and election-safety checks fail when there are two candidates at once',
    rules: { mayVoteFor: () => true },
  },
  {
    name: 'no-election-restriction',
    mistake: "a node grants a vote without checking that the candidate's log is up to date",
    revealedBy: 'the leader-completeness and linearizable checks fail when a lagging node is elected',
    rules: { isUpToDate: () => true },
  },
  {
    name: 'election-restriction-by-length',
    mistake: 'elections compare logs by length and ignore terms',
    revealedBy: 'the leader-completeness check fails when a deposed leader has many uncommitted entries',
    rules: { isUpToDate: (candidate, voter) => candidate.lastIndex >= voter.lastIndex },
  },
  {
    name: 'stale-votes-counted',
    mistake: 'a candidate counts votes from earlier terms',
    revealedBy: 'the election-safety check fails when votes arrive late',
    rules: { countsVote: () => true },
  },
  {
    name: 'accepts-stale-append',
    mistake: 'a follower accepts entries from a deposed leader',
    revealedBy: 'the state-machine-safety check fails when an isolated leader rejoins',
    options: { checkQuorum: 'off' },
    rules: { acceptsAppend: () => true },
  },
  {
    name: 'no-previous-term-check',
    mistake: 'the AppendEntries consistency check compares the index but not the term',
    revealedBy: 'the log-matching and state-machine-safety checks fail when an isolated leader rejoins',
    rules: {
      matchesPrevious: (log, previousIndex) => previousIndex <= log.lastIndex,
    },
  },
  {
    name: 'truncates-always',
    mistake: 'a follower truncates its log after every AppendEntries, even a stale one',
    revealedBy:
      'the state-machine-safety and linearizable checks fail when messages are delayed or duplicated',
    rules: {
      firstNewEntry: (log, entries) => entries.find(({ index }) => index > log.baseIndex) ?? null,
    },
  },
  {
    name: 'commit-past-last-new-entry',
    mistake:
      "a follower commits up to the leader's commit index, even where its own log may differ from the leader's",
    revealedBy: 'the state-machine-safety check fails when a deposed leader receives the new commit index',
    rules: { followerCommit: (leaderCommit, _lastNewIndex, lastIndex) => Math.min(leaderCommit, lastIndex) },
  },
  {
    name: 'match-from-last',
    mistake: 'the leader treats an acknowledgement as covering its whole log, not only the entries it sent',
    revealedBy: 'the leader-completeness and linearizable checks fail when a leader fails under load',
    rules: { matchOfAcknowledgement: (_matchIndex, leaderLastIndex) => leaderLastIndex },
  },
  {
    name: 'ack-before-commit',
    mistake: 'the leader acknowledges a write as soon as it has appended it',
    revealedBy: 'the linearizable check fails when a leader is partitioned',
    rules: { respondsBeforeCommit: true },
  },
  {
    name: 'definite-error-after-append',
    mistake: 'a leader that steps down reports pending writes as failed, although they may still commit',
    revealedBy: 'the linearizable check fails when a leader is partitioned or transfers leadership',
    rules: { outcomeAfterStepDown: 'temporarily-unavailable' },
  },
  {
    name: 'statements-split',
    mistake: 'each statement of a request runs in its own transaction (machine=sql)',
    revealedBy: 'the snapshot-isolation check fails as soon as a transfer fails halfway (bank workload)',
    options: { machine: 'sql' },
    needs: { options: { machine: ['sql'] }, workload: 'bank' },
    rules: { appliesAtomically: false },
  },
  {
    name: 'no-request-dedup',
    mistake: 'a retried request is applied again',
    revealedBy: 'the linearizable check fails when responses are lost (append workload)',
    rules: { deduplicates: false },
  },
  {
    name: 'sessions-not-in-snapshot',
    mistake: 'snapshots omit the deduplication table',
    revealedBy:
      'the linearizable check fails when a request is retried after a restart or snapshot transfer (append workload)',
    options: { snapshotEntries: 4 },
    needs: { defaults: { snapshotEntries: 4 } },
    rules: { snapshotSessions: () => [] },
  },
  {
    name: 'installs-older-snapshot',
    mistake: 'a follower installs a snapshot that is older than its own state',
    revealedBy: 'the monotonic-commit check fails when snapshot chunks arrive late or twice',
    needs: { defaults: { snapshotEntries: 4 } },
    rules: { installsSnapshot: () => true },
  },
  {
    name: 'stale-leader-read',
    mistake: 'a leader serves reads without confirming that it is still the leader',
    revealedBy: 'the linearizable check fails when a leader is partitioned or paused',
    options: { checkQuorum: 'off' },
    needs: { options: { reads: ['read-index', 'lease'] } },
    rules: { confirmsReads: false },
  },
  {
    name: 'read-confirmed-by-old-acks',
    mistake: 'a read is confirmed by a heartbeat round that started before the read arrived',
    revealedBy:
      'the linearizable check fails when a leader is partitioned and old acknowledgements arrive late',
    options: { checkQuorum: 'off' },
    needs: { options: { reads: ['read-index', 'lease'] } },
    rules: { roundOfRead: (_latestRound, confirmedRound) => confirmedRound + 1 },
  },
  {
    name: 'read-before-own-term-commit',
    mistake: 'a new leader serves reads before it has committed an entry of its own term',
    revealedBy: 'the linearizable check fails when leaders change',
    rules: { mayServeReads: () => true },
  },
  {
    name: 'follower-read-without-index',
    mistake: 'a follower serves a read without getting a read index from the leader (proxy=on)',
    revealedBy: 'the linearizable check fails as soon as a follower lags',
    options: { proxy: 'on' },
    needs: { options: { proxy: ['on'], proxyReads: ['follower'], reads: ['read-index', 'lease', 'leader'] } },
    rules: { followersNeedReadIndex: false },
  },
  {
    name: 'quorum-read-of-commit-index',
    mistake: 'a quorum read collects commit indexes instead of last log indexes (proxyReads=quorum)',
    revealedBy: 'the linearizable check fails when followers learn of a commit after the client does',
    options: { proxy: 'on', proxyReads: 'quorum' },
    needs: { options: { proxy: ['on'], proxyReads: ['quorum'] } },
    rules: { endForReads: (_lastIndex, commitIndex) => commitIndex },
  },
  {
    name: 'lease-from-receive-time',
    mistake: 'a lease starts when the acknowledgement arrives, not when the heartbeat was sent (reads=lease)',
    revealedBy: 'the linearizable check fails when acknowledgements are slow and the leader is partitioned',
    options: { reads: 'lease' },
    needs: { options: { reads: ['lease'] } },
    rules: { leaseStartMs: (_sentAtMs, acknowledgedAtMs) => acknowledgedAtMs },
  },
  {
    name: 'lease-too-long',
    mistake: 'a lease lasts as long as the longest election timeout (reads=lease)',
    revealedBy: 'the linearizable check fails when a leader is partitioned',
    options: { reads: 'lease' },
    needs: { options: { reads: ['lease'] } },
    rules: { leaseDurationMs: (electionTimeoutMs) => 2 * electionTimeoutMs },
  },
  {
    name: 'lease-survives-transfer',
    mistake: 'a leader keeps its lease during a leadership transfer (reads=lease)',
    revealedBy: 'the linearizable check fails when leadership is transferred',
    options: { reads: 'lease' },
    needs: { options: { reads: ['lease'] }, request: 'POST /transfer' },
    rules: { transferEndsLease: false },
  },
  {
    name: 'restart-votes-at-once',
    mistake:
      "a restarted node votes immediately, although the leader's lease may still be valid (reads=lease)",
    revealedBy: 'the linearizable check fails when followers restart and the leader is partitioned',
    options: { reads: 'lease' },
    needs: { options: { reads: ['lease'] }, fault: 'crashes' },
    rules: { restartWithholdsVotes: false },
  },
  {
    name: 'members-changed-before-own-commit',
    mistake:
      'a leader changes the membership before committing an entry of its own term (a flaw that Ongaro fixed in 2015)',
    revealedBy:
      'the election-safety and state-machine-safety checks fail when leaders change during membership changes',
    needs: { fault: 'members' },
    rules: { mayChangeMembers: ({ isChanging }) => !isChanging },
  },
  {
    name: 'two-changes-at-once',
    mistake: 'a membership change starts before the previous one is committed',
    revealedBy:
      'the leader-completeness and election-safety checks fail when partitions overlap membership changes (sim --profile members)',
    needs: { fault: 'members' },
    rules: { mayChangeMembers: ({ term, committedTerm }) => committedTerm === term },
  },
  {
    name: 'commit-not-journaled',
    mistake: 'the commit index is lost on restart (reads=follower)',
    revealedBy: 'the monotonic-reads check fails when followers restart',
    options: { reads: 'follower' },
    needs: { options: { reads: ['follower'] }, fault: 'crashes' },
    rules: { journalsCommit: false },
  },
  {
    name: journalBugs.ignoresFailedSync,
    mistake: 'a node takes a failed sync of its journal for a successful one',
    revealedBy: 'the durable-log check fails, or the node cannot start, after a disk error and a restart',
    needs: { fault: 'disk-error' },
    rules: {},
  },
  {
    name: journalBugs.endsAtDamage,
    mistake: 'a node takes a corrupt entry for the end of its log, and drops the rest',
    revealedBy: 'the monotonic-commit and durable-log checks fail when a journal is corrupted',
    needs: { fault: 'corrupt' },
    rules: {},
  },
];

export const { bugSpecs, rulesOf } = bugsOf('raft', correctRules, bugs);
