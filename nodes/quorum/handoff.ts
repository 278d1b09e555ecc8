/**
 * Hint delivery. Hints are sent periodically, and immediately after a node has acknowledged its previous batch. A
 * hint is kept until its target acknowledges the key at that timestamp or a later one.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Timestamp } from './messages.ts';
import type { Replica } from './replica.ts';

export function onHandoffTimeout(replica: Replica): void {
  const { hints, options, out } = replica;
  for (const node of hints.nodes) deliverHints(replica, node);
  if (hints.size > 0) out.setTimer('handoff', options.handoffInterval);
}

function deliverHints(replica: Replica, node: NodeId): void {
  for (const [key, version] of replica.hints.batch(node, (hinted) => isUnderWay(replica, hinted))) {
    replica.out.send(node, { type: 'write', key, version, isHandoff: true });
  }
}

/** Whether a write of the key is so recent that its own messages may still arrive. */
function isUnderWay({ storing, now, options }: Replica, key: string): boolean {
  return [...(storing.get(key) ?? [])].some(
    ({ write, sinceMs }) => write !== null && now.monotonicMs - sinceMs < options.resendAfterMs,
  );
}

/** Drops the hint that this acknowledgement covers, and sends the next batch if the last one is complete. */
export function onDelivered(replica: Replica, node: NodeId, key: string, timestamp: Timestamp): void {
  const { hints, options, changes } = replica;
  const result = hints.drop(node, key, timestamp);
  if (result === null) return;
  changes.push({ type: 'delivered', node, key, timestamp: result.dropped });
  if (!result.isReady || !options.handoff) return;
  replica.out.probe('hints-handed-over');
  replica.out.log(`handed a batch of hints over to ${node}`);
  deliverHints(replica, node);
}
