/**
 * Planted bugs for `--bug NAME`. Each overrides a few rules from rules.ts, and the tests include a run that exposes
 * it.
 */
import { bugsOf, type Bug } from '../kernel/bugs.ts';
import { correctRules, type Rules } from './rules.ts';

const bugs: readonly Bug<Rules>[] = [
  {
    name: 'no-fencing',
    mistake: "a new leader reuses the old leader's epoch, so both keep leading",
    revealedBy:
      'the one-leader-per-epoch, leader-terms and linearizable checks fail when a leader is partitioned (failover=highest-log)',
    options: { failover: 'highest-log' },
    needs: { options: { failover: ['highest-log'] } },
    rules: {
      nextEpoch: (epoch) => epoch,
      mayPromise: (requested, epoch) => requested >= epoch,
      mayStart: () => true,
    },
  },
  {
    name: 'promise-not-persisted',
    mistake: 'a node does not persist its promise to follow a new epoch',
    revealedBy:
      'the epochs-never-decrease check fails when nodes restart during a failover (failover=highest-log)',
    options: { failover: 'highest-log' },
    needs: { options: { failover: ['highest-log'] }, fault: 'crashes' },
    rules: { epochRecord: () => null },
  },
  {
    name: 'ack-before-replication',
    mistake: 'the leader acknowledges a write as soon as it has appended it, ignoring the ack option',
    revealedBy: 'the linearizable check fails when a leader is partitioned or killed (failover=highest-log)',
    options: { failover: 'highest-log' },
    needs: { options: { failover: ['highest-log'], ack: ['majority', 'all', '1', '2', '3', '4', '5', '6'] } },
    rules: { copies: (copies) => ({ ...copies, toAck: 1, toBeVisible: 1 }) },
  },
  {
    name: 'counts-same-follower-twice',
    mistake: "the leader counts a follower's acknowledgement twice",
    revealedBy:
      'the safe-entries-survive and linearizable checks fail when a leader can reach only one of four followers (failover=highest-log)',
    options: { failover: 'highest-log' },
    needs: { options: { failover: ['highest-log'] }, nodesDefault: 5 },
    rules: { copiesThatCount: (own, matches) => [own, ...matches, ...matches] },
  },
  {
    name: 'ack-received-not-persisted',
    mistake: 'a follower acknowledges entries without writing them to disk',
    revealedBy:
      'the durable-log and safe-entries-stay checks fail when followers are killed (a follower may also fail to recover from its journal)',
    options: { failover: 'highest-log' },
    needs: { fault: 'crashes' },
    rules: {
      entriesRecord: (entries, role) => (role === 'leader' ? { type: 'entries', entries } : null),
    },
  },
  {
    name: 'rejoin-keeps-suffix',
    mistake: 'a former leader keeps its unconfirmed entries when it rejoins as a follower',
    revealedBy:
      'the log-matching and safe-entries-agree checks fail when an isolated leader rejoins (failover=highest-log)',
    options: { failover: 'highest-log' },
    needs: { options: { failover: ['highest-log'] } },
    rules: {
      newEntries: (log, { previousIndex, entries }) =>
        previousIndex > log.lastIndex ? null : entries.filter(({ index }) => index > log.lastIndex),
    },
  },
  {
    name: 'promotes-any-follower',
    mistake: 'the first node to start a failover becomes leader, without comparing logs',
    revealedBy:
      'the safe-entries-survive and linearizable checks fail when a lagging follower takes over (failover=highest-log)',
    options: { failover: 'highest-log' },
    needs: { options: { failover: ['highest-log'] } },
    rules: { mostAdvanced: (_ends, self) => self },
  },
  {
    name: 'gap-skipped',
    mistake: 'a follower appends entries although earlier ones are missing',
    revealedBy: 'the log-matching check fails when messages are lost or a follower was down',
    options: { failover: 'highest-log' },
    rules: {
      newEntries: (log, { entries }) =>
        entries
          .filter(({ index }) => index > log.lastIndex)
          .map((entry, at) => ({ ...entry, index: log.lastIndex + 1 + at })),
    },
  },
  {
    name: 'snapshot-without-sessions',
    mistake: 'snapshots omit the deduplication table',
    revealedBy:
      'the linearizable check fails when a request is retried after a restart or snapshot transfer (append workload)',
    options: { snapshotEntries: 4 },
    needs: { defaults: { snapshotEntries: 4 } },
    rules: { snapshotSessions: () => [] },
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
    name: 'stale-leader-read',
    mistake: 'a leader serves reads without confirming that it is still the leader',
    revealedBy: 'the linearizable check fails when a leader is partitioned or paused (failover=highest-log)',
    options: { failover: 'highest-log' },
    needs: { options: { failover: ['highest-log'], reads: ['leader'] } },
    rules: { confirmsReads: false },
  },
  {
    name: 'shows-unconfirmed',
    mistake: 'reads see unconfirmed entries, which a failover may lose',
    revealedBy:
      'the monotonic-reads and writes-follow-reads checks fail when a leader is partitioned (failover=highest-log, reads=any)',
    options: { failover: 'highest-log', reads: 'any' },
    needs: { options: { failover: ['highest-log'] } },
    rules: { copies: (copies) => ({ ...copies, toBeVisible: 1 }) },
  },
  {
    name: 'follower-read-without-index',
    mistake: 'a follower serves a read without getting a read index from the leader (proxy=on)',
    revealedBy: 'the linearizable check fails as soon as a follower lags',
    options: { proxy: 'on' },
    needs: { options: { proxy: ['on'], proxyReads: ['follower'], reads: ['leader'] } },
    rules: { followersNeedReadIndex: false },
  },
];

export const { bugSpecs, rulesOf } = bugsOf('leader-follower', correctRules, bugs);
