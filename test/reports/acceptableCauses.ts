/**
 * The causes that are true of each planted bug and of each mistake in the catalogue (model-labelled). Stating none is always
 * acceptable. Any other cause is wrong until it is listed here.
 */
import assert from 'node:assert/strict';
import type { RunConfig } from '../../harness/contract/config.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { Results } from '../../harness/contract/results.ts';
import type { SimTrace } from '../../harness/contract/trace.ts';
import { anomaliesOf, type FoundAnomaly } from '../../reports/data/anomalies.ts';
import { historyDataOf } from '../../reports/data/view.ts';
import type { Cause } from '../../reports/story/causeNames.ts';
import { en } from '../../reports/story/en.ts';
import { describeViolation } from '../../reports/story/explanation.ts';

interface Labels {
  /** The mistake is among the things that the cause's fix says to check. */
  readonly exact: readonly string[];
  /** The observation is true and leads to the right part of the protocol, but the fix does not name the mistake. */
  readonly vague?: readonly string[];
}

const forgets = [
  'log-not-persisted',
  'ack-received-not-persisted',
  'ack-before-write',
  'counter-not-durable',
  'never-loads',
  'journal-capped',
  'followers-forget',
];
const forgetsPart = ['commit-not-journaled', 'applied-vector-not-journaled', 'snapshot-loses-keys'];
const electsTwo = ['votes-twice', 'vote-not-persisted', 'term-not-persisted', 'promise-not-persisted'];
const acknowledgesEarly = ['ack-before-commit', 'ack-before-replication', 'acknowledges-at-once'];
const miscounts = ['majority-off-by-one', 'counts-same-follower-twice'];
const shrinksQuorums = [
  'hints-count-as-writes',
  'quorum-of-live-nodes',
  'counts-same-replica-twice',
  'ignores-failures',
];
const readsUnconfirmed = ['stale-leader-read', 'read-confirmed-by-old-acks', 'leader-reads-locally'];
const overrunsLease = ['lease-too-long', 'lease-from-receive-time', 'lease-survives-transfer'];
const reportsFailure = [
  'definite-error-after-append',
  'definite-error-after-send',
  'definite-error-after-write',
];
const repeats = [
  'no-request-dedup',
  'sessions-not-in-snapshot',
  'snapshot-without-sessions',
  'retries-unsafe',
];
const ignoresVersions = ['lww-by-arrival', 'last-arrival-wins', 'state-overwrites', 'hint-overwrites-newer'];
const changesVersions = ['merge-keeps-local-clock', 'receive-ticks-clock'];
const miscompares = ['missing-entry-as-equal', 'versions-as-text', 'ranks-as-text'];
const reusesVersions = ['eventual counter-not-durable', 'applied-vector-not-journaled'];
const mixesLogs = [
  'leader-follower gap-skipped',
  'rejoin-keeps-suffix',
  'no-fencing',
  'accepts-stale-append',
  'follows-old-leader',
  'no-previous-term-check',
  'keeps-conflicts',
];

/** A mistake is `model name`, or its name alone if it is the same in every model. */
const labels: Readonly<Partial<Record<Cause, Labels>>> = {
  'volatile-state': { exact: forgets, vague: forgetsPart },
  'unsynced-write': { exact: [], vague: [...forgets, ...forgetsPart] },
  'minority-write': {
    exact: [...acknowledgesEarly, ...miscounts, ...shrinksQuorums],
    vague: ['match-from-last'],
  },
  'lost-in-failover': {
    exact: [
      ...acknowledgesEarly,
      'no-election-restriction',
      'election-restriction-by-length',
      'longer-log-wins',
      'compares-terms-only',
      'promotes-any-follower',
      'keeps-own-log',
      'longest-log-wins',
      'read-before-own-term-commit',
      'ack-received-not-persisted',
      'followers-forget',
      'truncates-always',
    ],
    vague: [...miscounts, ...mixesLogs, 'match-from-last', ...electsTwo, 'log-not-persisted'],
  },
  'deposed-leader': {
    exact: [...readsUnconfirmed, ...overrunsLease],
    vague: [...miscounts, ...electsTwo, 'no-fencing'],
  },
  'local-read': {
    exact: [...readsUnconfirmed, ...shrinksQuorums, 'follower-read-without-index', 'reads-locally'],
    // With r=1, a read that does not wait for its write-back consults no other node.
    vague: [...overrunsLease, 'majority-off-by-one', 'no-write-back'],
  },
  'lagging-read': {
    exact: ['follower-read-without-index', 'reads-locally'],
    vague: [
      ...readsUnconfirmed,
      ...overrunsLease,
      ...shrinksQuorums,
      'majority-off-by-one',
      'quorum-read-of-commit-index',
    ],
  },
  'no-write-back': { exact: ['no-write-back'], vague: shrinksQuorums },
  'failed-write-applied': { exact: reportsFailure },
  'failed-cas-applied': { exact: [...reportsFailure, ...repeats], vague: mixesLogs },
  'applied-twice': { exact: [...repeats, 'merge-adds'] },
  'lost-update': { exact: ['one-total'] },
  'waits-for-all': { exact: ['needs-all'], vague: ['needs-a-peer'] },
  'no-retransmission': {
    exact: ['unreachable-peer-given-up', 'delta-dropped-on-loss', 'sends-once', 'never-repairs'],
    vague: [
      'hint-lost-on-crash',
      'last-range-skipped',
      'causal gap-skipped',
      'applied-vector-not-journaled',
      'history-capped',
    ],
  },
  'no-read-repair': { exact: ['never-repairs'] },
  'no-tombstone': { exact: ['tombstone-dropped'] },
  'wall-clock': { exact: ['wall-clock'] },
  'older-wins': {
    exact: [
      ...ignoresVersions,
      ...changesVersions,
      'lamport-not-advanced-on-receive',
      'no-timestamp-query',
      'version-from-own-copy',
      'version-wraps',
      'greatest-value-wins',
    ],
    vague: [...miscompares, ...reusesVersions],
  },
  'no-total-order': {
    exact: [
      ...ignoresVersions,
      ...changesVersions,
      'first-key-tie-break',
      'no-tie-break',
      'one-version-twice',
    ],
    vague: [...miscompares, ...reusesVersions, 'lamport-not-advanced-on-receive'],
  },
  'missing-dependency': {
    exact: ['dependencies-ignored', 'own-writes-only-as-dependencies', 'context-ignored', 'ignores-causes'],
    vague: ['causal gap-skipped'],
  },
};

export type Score = 'exact' | 'vague' | 'none';

export interface Recorded {
  readonly config?: RunConfig | undefined;
  readonly history: readonly Op[];
  readonly results: Results;
  readonly trace: SimTrace;
}

/** `planted` is the model's name and the mistake's. Returns how well the first stated cause fits it. */
export function assertNoFalseCause(planted: string, run: Recorded): Score {
  const [found] = anomaliesOf({ ...historyDataOf(run.history), ...run });
  if (found?.lostWrite !== undefined) scoreOf(planted, found.lostWrite);
  return found === undefined ? 'none' : scoreOf(planted, found);
}

/** Throws if the cause is false. */
function scoreOf(planted: string, found: Pick<FoundAnomaly, 'anomaly' | 'diagnosis'>): Score {
  const { cause } = found.diagnosis;
  if (cause === undefined) return 'none';
  const { exact = [], vague = [] } = labels[cause] ?? {};
  const isPlanted = (name: string): boolean => name === planted || name === planted.replace(/^\S+ /, '');
  if (exact.some(isPlanted)) return 'exact';
  assert.ok(vague.some(isPlanted), `${planted} is blamed on ${cause}: ${describeViolation(en, found)}`);
  return 'vague';
}
