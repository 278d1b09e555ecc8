/**
 * What each bug of a reference model costs under its built-in rubric, with any seeds. A row follows from the titles of the items,
 * never from a grading. A blocked item counts as lost.
 */

/** Ids of items. */
export interface Losses {
  /** The mistake contradicts their titles, in a way that a directed test can provoke. */
  readonly must: readonly string[];
  /** It can contradict them as well, or hide their answers. */
  readonly may: readonly string[];
}

type Rows = Readonly<Record<string, Losses>>;

/** Every mistake may break the guarantee under random faults. */
const loses = (must: readonly string[], may: readonly string[] = []): Losses => ({
  must,
  may: [...may, 'faults'],
});

const forgets = loses(['durable']);
/** Replicas that merge wrongly may also fail to take a write after a partition, a restart or a skewed clock. */
const merging = ['conflicts', 'newer-wins', 'clocks', 'catches-up', 'durable'];

const eventual: Rows = {
  'first-key-tie-break': loses(['conflicts']),
  'merge-keeps-local-clock': loses(['newer-wins'], merging),
  'receive-ticks-clock': loses(['newer-wins'], merging),
  'counter-not-durable': forgets,
  'tombstone-dropped': loses(['newer-wins']),
  'missing-entry-as-equal': loses(['conflicts'], merging),
  'put-ignores-context': loses(['newer-wins'], merging),
  'unreachable-peer-given-up': loses(['catches-up', 'conflicts'], ['newer-wins', 'durable']),
};

const causal: Rows = {
  'last-arrival-wins': loses(['conflicts']),
  'dependencies-ignored': loses(['causes']),
  'own-writes-only-as-dependencies': loses(['causes']),
  'context-ignored': loses(['causes']),
  'lamport-not-advanced-on-receive': loses(['newer-wins'], [...merging, 'causes']),
  'applied-vector-not-journaled': forgets,
  'gap-skipped': loses(['catches-up', 'conflicts'], ['causes', 'newer-wins', 'durable']),
  'state-overwrites': loses(['causes'], merging),
};

/** Every item is observed through the merged value. */
const mergesWrongly = loses(['sum'], ['once', 'catches-up', 'durable']);

const crdt: Rows = {
  'merge-adds': loses(['once'], ['sum', 'catches-up', 'durable']),
  'decrements-in-same-map': loses(['sum']),
  'counter-not-durable': forgets,
  'remove-unseen': mergesWrongly,
  'dot-reused-after-restart': forgets,
  'lww-by-arrival': mergesWrongly,
  'mv-keeps-dominated': mergesWrongly,
  'escrow-without-transfer-record': loses(['sum']),
  'delta-dropped-on-loss': loses(['catches-up'], ['sum', 'durable']),
};

/** A replica's versions and repairs can be seen only through reads. */
const ordersWrongly = loses(['versions'], ['fresh-reads', 'read-repair']);
const lacksMajority = loses(['majority'], ['fresh-reads', 'read-repair', 'versions']);

const quorum: Rows = {
  'no-write-back': loses(['read-repair']),
  'ack-before-write': forgets,
  'hint-lost-on-crash': loses(['durable'], ['catches-up']),
  'hint-overwrites-newer': ordersWrongly,
  'hints-count-as-writes': lacksMajority,
  'no-timestamp-query': ordersWrongly,
  'quorum-of-live-nodes': loses(['majority', 'fresh-reads'], ['read-repair', 'versions']),
  'definite-error-after-write': loses([], ['fresh-reads', 'read-repair']),
  'counts-same-replica-twice': lacksMajority,
  'last-range-skipped': loses(['catches-up']),
};

/** Logs that differ lose writes at a change of leader, which a crash brings about too. */
const logs = ['leader-lost', 'replaced', 'durable'];
const electsWrongly = loses(['leader-lost'], logs);
const keepsOldTerm = loses(['replaced'], logs);
const rarelyBreaksLogs = loses([], logs);
const deposedLeaderReads = loses(['fresh-reads'], ['replaced']);
const rarelyStale = loses([], ['fresh-reads', 'replaced']);
const acknowledgesEarly = loses(['majority'], [...logs, 'fresh-reads', 'whole']);
/** A write that only the leader has is lost with it. */
const acknowledgesAlone = loses(['majority', 'leader-lost'], acknowledgesEarly.may);
const stopsServing = loses(['available'], [...logs, 'fresh-reads', 'majority', 'refusals']);
/** A node without its log and its term can also be elected wrongly, and apply a retry again. */
const forgetsLog = loses(['durable'], [...logs, 'refusals']);

const leaders: Rows = {
  'statements-split': loses(['whole']),
  'stale-leader-read': deposedLeaderReads,
  'follower-read-without-index': loses(['fresh-reads'], ['replaced', 'whole', 'refusals']),
  'retries-unsafe': loses(['refusals']),
  'definite-error-after-send': loses(['refusals']),
  'stale-leader-cached': stopsServing,
};

const leaderFollower: Rows = {
  ...leaders,
  // Two leaders number different writes alike, so a follower can confirm one that it does not have.
  'no-fencing': loses(['replaced', 'leader-lost'], [...logs, 'majority']),
  'promise-not-persisted': rarelyBreaksLogs,
  'ack-before-replication': acknowledgesAlone,
  'counts-same-follower-twice': acknowledgesEarly,
  'ack-received-not-persisted': forgetsLog,
  'rejoin-keeps-suffix': keepsOldTerm,
  'promotes-any-follower': electsWrongly,
  // A node with a gap serves reads without a write that the others still have.
  'gap-skipped': loses(['replaced'], [...logs, 'fresh-reads']),
  'snapshot-without-sessions': loses(['refusals']),
  'shows-unconfirmed': loses(['replaced'], ['fresh-reads']),
};

const raft: Rows = {
  ...leaders,
  'votes-twice': keepsOldTerm,
  'truncates-always': electsWrongly,
  'vote-not-persisted': rarelyBreaksLogs,
  'term-not-persisted': keepsOldTerm,
  'log-not-persisted': forgetsLog,
  // It also skips the no-op, so a new leader serves no read until a client writes.
  'old-term-committed-by-count': stopsServing,
  'majority-off-by-one': loses(['majority', 'leader-lost', 'replaced'], acknowledgesEarly.may),
  'no-election-restriction': electsWrongly,
  'election-restriction-by-length': electsWrongly,
  'stale-votes-counted': rarelyBreaksLogs,
  'accepts-stale-append': keepsOldTerm,
  'no-previous-term-check': keepsOldTerm,
  'commit-past-last-new-entry': rarelyBreaksLogs,
  'match-from-last': loses(['leader-lost'], [...logs, 'majority']),
  'ack-before-commit': acknowledgesAlone,
  'definite-error-after-append': loses(['refusals']),
  'no-request-dedup': loses(['refusals']),
  'sessions-not-in-snapshot': loses(['refusals']),
  'installs-older-snapshot': rarelyBreaksLogs,
  'read-confirmed-by-old-acks': deposedLeaderReads,
  'read-before-own-term-commit': rarelyStale,
  'quorum-read-of-commit-index': deposedLeaderReads,
  'lease-from-receive-time': rarelyStale,
  'lease-too-long': deposedLeaderReads,
  'lease-survives-transfer': rarelyStale,
  'restart-votes-at-once': rarelyStale,
  'members-changed-before-own-commit': rarelyBreaksLogs,
  'two-changes-at-once': rarelyBreaksLogs,
  'commit-not-journaled': forgets,
};

/** By model, then by bug. */
export const expectedLosses: Readonly<Record<string, Rows>> = {
  causal,
  crdt,
  eventual,
  'leader-follower': leaderFollower,
  quorum,
  raft,
};
