/** Finds the nodes that are down at the end of a run because they could not restart. */
import { downNodes } from '../../checkers/objects/silence.ts';
import { nsPerMs } from '../../contract/event.ts';
import type { FaultEvent } from '../../contract/faultEvent.ts';
import { listOf, message, withCoded } from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import type { Gap } from '../../contract/results.ts';
import { startFailureIn } from '../../faults/failedStarts.ts';
import { faultNamed } from '../../faults/index.ts';
import type { History } from '../../history/columns/history.ts';
import { oneLine } from './errors.ts';

/** A node may listen before it loads its data. If it exits this soon after a restart, the restart failed. */
const startupMs = 5000;

/** Healing retries a failed start, so a node that came back at last leaves no gap. */
export function restartGap(history: History, events: readonly FaultEvent[]): Gap | undefined {
  const failures = downNodes(history).flatMap((node) => {
    const error = restartError(events, node);
    return error === undefined ? [] : [{ node, error: oneLine(error) }];
  });
  const [first] = failures;
  if (first === undefined) return undefined;
  const nodes = failures.map(({ node }) => node);
  const { error } = first;
  return withCoded({
    code: 'no-restart',
    text: message('no-restart', { nodes: listOf(nodes, 'and'), error: storedPhrase(error) }),
    nodes,
    error,
  });
}

/** Why the last restart of a node failed, if it did. */
function restartError(events: readonly FaultEvent[], node: string): string | undefined {
  let restartedNs = -Infinity;
  let error: string | undefined;
  for (const event of events) {
    if (restarts(event, node)) {
      restartedNs = event.timeNs;
      error = undefined;
    }
    if (event.kind === 'node-exited' && event.node === node)
      error = event.timeNs - restartedNs < startupMs * nsPerMs ? event.why : undefined;
    error = startFailureIn(event, node, restarts(event, node)) ?? error;
  }
  return error;
}

function restarts(event: FaultEvent, node: string): boolean {
  if (event.kind === 'node-released' || event.kind === 'node-ready' || event.kind === 'node-not-ready')
    return event.node === node;
  if (event.kind === 'heal') return event.started.includes(node);
  if (event.kind !== 'stop') return false;
  const kind = faultNamed(event.fault)?.kind;
  return (kind === 'crashes' || kind === 'disks') && (event.nodes?.includes(node) ?? true);
}
