/** The seeds that reveal the planted bugs. The other bugs of Raft have scripted scenarios, in raft/bugs. */
import type { CampaignOptions } from '../../harness/campaign/campaign.ts';

interface Finding {
  readonly seed: number;
  /** The invariant or checker that reports the bug. */
  readonly kind: string;
  /** Whether invariants are turned off, so that the history alone must show the bug. */
  readonly clientsOnly: boolean;
}

export interface Pin extends Finding {
  readonly bug: string;
  readonly options: CampaignOptions;
}

type Row = readonly [bug: string, options: Partial<CampaignOptions>, ...findings: Finding[]];

const seed = (seed: number, kind: string): Finding => ({ seed, kind, clientsOnly: false });
const clients = (seed: number, kind: string): Finding => ({ seed, kind, clientsOnly: true });

function pinsOf(defaults: Omit<CampaignOptions, 'set'>, rows: readonly Row[]): readonly Pin[] {
  return rows.flatMap(([bug, options, ...findings]) =>
    findings.map((finding) => ({ bug, options: { set: [], ...defaults, ...options }, ...finding })),
  );
}

const failover = 'failover=highest-log';

const leaderFollower = pinsOf({ model: 'leader-follower', timeLimit: 5 }, [
  ['no-fencing', { set: [failover] }, seed(1, 'one-leader-per-epoch')],
  ['promise-not-persisted', { set: [failover], profile: 'crash' }, seed(1, 'epochs-never-decrease')],
  ['ack-before-replication', { set: [failover] }, seed(2, 'linearizable')],
  [
    'counts-same-follower-twice',
    { set: [failover], nodes: 5, profile: 'partition' },
    seed(2, 'safe-entries-survive'),
  ],
  ['ack-received-not-persisted', { profile: 'crash' }, seed(1, 'safe-entries-stay')],
  ['rejoin-keeps-suffix', { set: [failover] }, seed(2, 'log-matching')],
  ['promotes-any-follower', { set: [failover], profile: 'leaders' }, seed(11, 'safe-entries-survive')],
  ['gap-skipped', { profile: 'crash' }, seed(4, 'safe-entries-stay')],
  [
    'snapshot-without-sessions',
    { set: ['snapshotEntries=4'], workload: 'append', profile: 'leaders' },
    seed(19, 'linearizable'),
  ],
  [
    'statements-split',
    { set: ['machine=sql'], timeLimit: 2, workload: 'bank' },
    seed(1, 'snapshot-isolation'),
  ],
  ['stale-leader-read', { set: [failover], profile: 'partition' }, seed(1, 'linearizable')],
  ['shows-unconfirmed', { set: [failover, 'reads=any'], profile: 'swarm' }, seed(21, 'writes-follow-reads')],
  ['follower-read-without-index', { set: ['proxy=on'] }, seed(1, 'linearizable')],
]);

const raft = pinsOf({ model: 'raft', timeLimit: 4, nodes: 3 }, [
  ['failed-sync-ignored', { faults: 'disk-error' }, seed(1, 'crash')],
  ['corrupt-entry-ends-log', { faults: 'corrupt' }, seed(1, 'monotonic-commit')],
]);

const proxy = pinsOf({ timeLimit: 4 }, [
  ['retries-unsafe', { model: 'raft', workload: 'append', set: ['proxy=on'] }, seed(1, 'linearizable')],
  [
    'retries-unsafe',
    { model: 'leader-follower', workload: 'append', set: ['proxy=on', failover] },
    seed(1, 'linearizable'),
  ],
  [
    'definite-error-after-send',
    { model: 'raft', profile: 'partition', set: ['proxy=on'] },
    seed(1, 'linearizable'),
  ],
  [
    'definite-error-after-send',
    { model: 'leader-follower', profile: 'partition', set: ['proxy=on'] },
    seed(5, 'linearizable'),
  ],
  ['stale-leader-cached', { model: 'raft', set: ['proxy=on'] }, seed(1, 'latest-leader')],
  [
    'stale-leader-cached',
    { model: 'leader-follower', set: ['proxy=on', failover] },
    seed(1, 'latest-leader'),
  ],
]);

const quorum = pinsOf({ model: 'quorum', timeLimit: 8 }, [
  ['ack-before-write', { profile: 'crash' }, seed(1, 'replica-forward')],
  ['hint-lost-on-crash', { profile: 'crash' }, seed(1, 'hints-durable')],
  ['hint-overwrites-newer', { profile: 'partition' }, seed(1, 'replica-forward')],
  ['hints-count-as-writes', { profile: 'slow' }, seed(1, 'promise-kept')],
  ['no-write-back', { profile: 'slow' }, seed(10, 'promise-kept')],
  ['no-timestamp-query', { profile: 'partition' }, seed(2, 'linearizable')],
  ['quorum-of-live-nodes', { profile: 'partition' }, seed(2, 'promise-kept')],
  ['definite-error-after-write', { profile: 'partition' }, seed(16, 'linearizable')],
  ['counts-same-replica-twice', { profile: 'slow' }, seed(2, 'promise-kept')],
  [
    'last-range-skipped',
    { set: ['handoff=off', 'readRepair=off', 'r=1', 'w=1'], profile: 'partition', nodes: 3 },
    seed(2, 'convergence'),
  ],
]);

const eventual = pinsOf({ model: 'eventual', timeLimit: 4, profile: 'partition' }, [
  ['put-ignores-context', { set: ['resolve=siblings'], workload: 'session' }, clients(1, 'only-concurrent')],
  ['tombstone-dropped', { workload: 'deletion' }, clients(1, 'no-lost-writes')],
]);

const crdt = pinsOf({ model: 'crdt', timeLimit: 8, profile: 'partition' }, [
  [
    'merge-adds',
    { set: ['type=g-counter'], workload: 'counter' },
    seed(1, 'merges-invent-nothing'),
    clients(1, 'no-lost-writes'),
  ],
  [
    'decrements-in-same-map',
    { set: ['type=pn-counter'], workload: 'counter' },
    seed(1, 'states-inflate'),
    clients(1, 'no-lost-writes'),
  ],
  [
    'counter-not-durable',
    { set: ['type=g-counter'], workload: 'counter', profile: 'crash' },
    seed(1, 'states-inflate'),
    clients(1, 'no-lost-writes'),
  ],
  [
    'remove-unseen',
    { set: ['type=or-set'], workload: 'set' },
    seed(1, 'states-inflate'),
    clients(1, 'set-full'),
  ],
  [
    'dot-reused-after-restart',
    { set: ['type=or-set'], workload: 'set', profile: 'crash' },
    seed(1, 'states-inflate'),
    clients(6, 'no-lost-writes'),
  ],
  [
    'lww-by-arrival',
    { set: ['type=lww-register'], workload: 'register' },
    seed(1, 'states-inflate'),
    clients(1, 'no-lost-writes'),
  ],
  [
    'mv-keeps-dominated',
    { set: ['type=mv-register'], workload: 'register' },
    seed(1, 'states-inflate'),
    clients(1, 'only-concurrent'),
  ],
  [
    'escrow-without-transfer-record',
    { set: ['type=bounded-counter'], workload: 'inventory' },
    seed(1, 'merges-invent-nothing'),
    clients(1, 'never-oversold'),
  ],
  [
    'delta-dropped-on-loss',
    { set: ['type=or-set', 'sync=delta'], workload: 'set' },
    seed(1, 'kept-is-there'),
    clients(1, 'convergence'),
  ],
]);

const causal = pinsOf(
  { model: 'causal', workload: 'session', timeLimit: 4, profile: 'slow', rate: 100, concurrency: 6 },
  [
    [
      'dependencies-ignored',
      { set: ['syncInterval=300'], rate: 300, concurrency: 12 },
      seed(1, 'causally-closed'),
      clients(17, 'ccv'),
    ],
    [
      'own-writes-only-as-dependencies',
      { set: ['syncInterval=300'], rate: 300, concurrency: 12 },
      seed(1, 'writes-know-their-past'),
      clients(17, 'ccv'),
    ],
    ['context-ignored', { set: ['sessions=roaming'] }, clients(1, 'ccv')],
    ['lamport-not-advanced-on-receive', {}, seed(1, 'writes-know-their-past'), clients(1, 'ccv')],
    [
      'applied-vector-not-journaled',
      { set: ['keptWrites=1'], profile: 'crash' },
      seed(1, 'vector-forward'),
      clients(17, 'convergence'),
    ],
    ['gap-skipped', {}, seed(1, 'same-vector-same-state'), clients(5, 'ccv')],
    ['last-arrival-wins', {}, seed(1, 'versions-forward'), clients(2, 'ccv')],
    ['state-overwrites', { set: ['keptWrites=1'] }, seed(1, 'versions-forward'), clients(1, 'ccv')],
  ],
);

export const pins: readonly Pin[] = [
  ...raft,
  ...leaderFollower,
  ...proxy,
  ...quorum,
  ...eventual,
  ...crdt,
  ...causal,
];

/** Seeds of eventual/turmoil.ts, which drives the cores directly. */
export const turmoilSeeds: Readonly<Record<string, number>> = {
  'first-key-tie-break': 3,
  'merge-keeps-local-clock': 1,
  'receive-ticks-clock': 1,
  'counter-not-durable': 1,
  'tombstone-dropped': 1,
  'missing-entry-as-equal': 1,
  'put-ignores-context': 1,
  'unreachable-peer-given-up': 2,
};

/** Bugs that no seed or scenario reveals, as `'MODEL BUG': 'reason'`. */
export const unpinned: Readonly<Record<string, string>> = {};
