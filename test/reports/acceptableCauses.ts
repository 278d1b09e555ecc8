/** The causes that are true of each planted bug. Stating none is always acceptable, and is all that is for a bug not listed. */
import assert from 'node:assert/strict';
import type { Op } from '../../harness/contract/event.ts';
import type { Results } from '../../harness/contract/results.ts';
import type { SimTrace } from '../../harness/contract/trace.ts';
import { anomaliesOf } from '../../reports/data/anomalies.ts';
import { historyDataOf } from '../../reports/data/view.ts';
import type { Cause } from '../../reports/story/causeNames.ts';
import { en } from '../../reports/story/en.ts';
import { describeViolation } from '../../reports/story/explanation.ts';

const forgets: readonly Cause[] = ['volatile-state', 'unsynced-write'];
const acknowledgesEarly: readonly Cause[] = ['minority-write', 'lost-in-failover'];
const readsUnconfirmed: readonly Cause[] = ['deposed-leader', 'local-read', 'lagging-read'];
const smallQuorums: readonly Cause[] = ['minority-write', 'local-read', 'lagging-read', 'no-write-back'];
const misorders: readonly Cause[] = ['older-wins', 'no-total-order'];

/** By `model bug`, or by the bug's name alone if it is the same mistake in every model. */
const acceptable: Readonly<Record<string, readonly Cause[]>> = {
  'log-not-persisted': forgets,
  'commit-not-journaled': forgets,
  'ack-received-not-persisted': forgets,
  'ack-before-write': forgets,
  'crdt counter-not-durable': forgets,
  'eventual counter-not-durable': [...forgets, ...misorders],
  'majority-off-by-one': [...acknowledgesEarly, ...readsUnconfirmed],
  'match-from-last': acknowledgesEarly,
  'ack-before-commit': acknowledgesEarly,
  'ack-before-replication': acknowledgesEarly,
  'counts-same-follower-twice': acknowledgesEarly,
  'no-election-restriction': ['lost-in-failover'],
  'election-restriction-by-length': ['lost-in-failover'],
  'promotes-any-follower': ['lost-in-failover'],
  'stale-leader-read': readsUnconfirmed,
  'read-confirmed-by-old-acks': readsUnconfirmed,
  'lease-too-long': readsUnconfirmed,
  'follower-read-without-index': ['local-read', 'lagging-read'],
  'quorum-read-of-commit-index': ['lagging-read'],
  'definite-error-after-append': ['failed-write-applied'],
  'definite-error-after-send': ['failed-write-applied'],
  'definite-error-after-write': ['failed-write-applied'],
  'no-request-dedup': ['applied-twice'],
  'sessions-not-in-snapshot': ['applied-twice'],
  'snapshot-without-sessions': ['applied-twice'],
  'retries-unsafe': ['applied-twice'],
  'merge-adds': ['applied-twice'],
  'hints-count-as-writes': smallQuorums,
  'quorum-of-live-nodes': smallQuorums,
  'counts-same-replica-twice': smallQuorums,
  // With r=1, a read that does not wait for its write-back consults no other node.
  'no-write-back': ['no-write-back', 'local-read'],
  'hint-lost-on-crash': ['no-retransmission'],
  'last-range-skipped': ['no-retransmission'],
  'unreachable-peer-given-up': ['no-retransmission'],
  'delta-dropped-on-loss': ['no-retransmission'],
  'tombstone-dropped': ['no-tombstone'],
  'first-key-tie-break': ['no-total-order'],
  'missing-entry-as-equal': misorders,
  'merge-keeps-local-clock': misorders,
  'receive-ticks-clock': misorders,
  'lww-by-arrival': misorders,
  'lamport-not-advanced-on-receive': misorders,
  'last-arrival-wins': misorders,
  'state-overwrites': misorders,
  // The node reuses a version, so its peers reject the new write, or seem to have it already.
  'applied-vector-not-journaled': [...forgets, ...misorders, 'no-retransmission'],
  'dependencies-ignored': ['missing-dependency'],
  'own-writes-only-as-dependencies': ['missing-dependency'],
  'context-ignored': ['missing-dependency'],
  'causal gap-skipped': ['missing-dependency', 'no-retransmission'],
};

interface Recorded {
  readonly history: readonly Op[];
  readonly results: Results;
  readonly trace: SimTrace;
}

/** `planted` is the model's name and the bug's. */
export function assertNoFalseCause(planted: string, run: Recorded): void {
  const [found] = anomaliesOf({ ...historyDataOf(run.history), ...run });
  const cause = found?.diagnosis.cause;
  if (found === undefined || cause === undefined) return;
  const causes = acceptable[planted] ?? acceptable[planted.replace(/^\S+ /, '')] ?? [];
  assert.ok(causes.includes(cause), `${planted} is blamed on ${cause}: ${describeViolation(en, found)}`);
}
