/**
 * What each planted mistake costs under the built-in rubrics: the catalogue's mistakes, then the reference model's bugs. A row
 * follows from the titles of the items, never from a grading. A blocked item counts as lost.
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
const neverResends = loses(['catches-up'], ['conflicts', 'newer-wins', 'durable']);

const replicas: Rows = {
  'never-loads': forgets,
  'journal-capped': forgets,
  'no-tie-break': loses(['conflicts']),
  'wall-clock': loses(['clocks']),
};

const eventual: Rows = {
  ...replicas,
  'last-arrival-wins': loses(['newer-wins'], merging),
  'sends-once': neverResends,
  'needs-a-peer': loses(['alone'], ['conflicts', 'newer-wins', 'durable']),
  'versions-as-text': loses(['newer-wins'], merging),
  'version-wraps': loses(['newer-wins']),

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
  ...replicas,
  'ignores-causes': loses(['causes']),
  'last-arrival-wins': loses(['conflicts']),
  'ranks-as-text': loses(['newer-wins'], [...merging, 'causes']),
  'history-capped': loses(['catches-up'], ['newer-wins', 'durable']),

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
  'never-loads': forgets,
  'journal-capped': forgets,
  'merge-adds': loses(['once'], ['sum', 'catches-up', 'durable']),
  'one-total': loses(['sum']),
  'sends-once': loses(['catches-up'], ['sum', 'durable']),
  'shares-as-text': mergesWrongly,
  'share-wraps': mergesWrongly,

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
const readsWrongly = loses(['fresh-reads'], ['versions', 'read-repair', 'catches-up']);
const ordersWrongly = loses(['versions'], ['fresh-reads', 'read-repair']);
const lacksMajority = loses(['majority'], ['fresh-reads', 'read-repair', 'versions']);

const quorum: Rows = {
  'never-loads': forgets,
  'journal-capped': forgets,
  'last-arrival-wins': ordersWrongly,
  'no-tie-break': ordersWrongly,
  'reads-locally': readsWrongly,
  'no-write-back': loses(['read-repair']),
  'never-repairs': loses(['read-repair', 'catches-up']),
  'version-from-own-copy': ordersWrongly,
  'one-version-twice': ordersWrongly,
  'greatest-value-wins': readsWrongly,
  'ignores-failures': lacksMajority,
  'needs-all': loses(['available'], ['fresh-reads', 'majority', 'versions', 'read-repair', 'catches-up']),
  'versions-as-text': ordersWrongly,
  'version-wraps': ordersWrongly,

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
  'never-loads': forgetsLog,
  'journal-capped': forgets,
  'leader-reads-locally': deposedLeaderReads,
  'acknowledges-at-once': acknowledgesEarly,
  'compares-before-the-log': loses(['whole']),
  'needs-all': stopsServing,
  'catch-up-capped': loses(['leader-lost'], ['available']),

  'statements-split': loses(['whole']),
  'stale-leader-read': deposedLeaderReads,
  'follower-read-without-index': loses(['fresh-reads'], ['replaced', 'whole', 'refusals']),
  'retries-unsafe': loses(['refusals']),
  'definite-error-after-send': loses(['refusals']),
  'stale-leader-cached': stopsServing,
};

const leaderFollower: Rows = {
  ...leaders,
  'keeps-own-log': electsWrongly,
  'longest-log-wins': electsWrongly,
  'followers-forget': forgetsLog,
  'never-fails-over': stopsServing,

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
  'vote-in-memory': keepsOldTerm,
  'counts-late-votes': keepsOldTerm,
  'compares-terms-only': electsWrongly,
  'longer-log-wins': electsWrongly,
  'fixed-leader': stopsServing,
  'follows-old-leader': keepsOldTerm,
  'commits-old-terms': electsWrongly,
  'keeps-conflicts': keepsOldTerm,
  'truncates-always': electsWrongly,
  'truncates-in-memory': loses(['durable'], logs),
  'snapshot-loses-keys': loses(['durable'], ['leader-lost']),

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

/** By model, then by mistake. */
export const expectedLosses: Readonly<Record<string, Rows>> = {
  causal,
  crdt,
  eventual,
  'leader-follower': leaderFollower,
  quorum,
  raft,
};
