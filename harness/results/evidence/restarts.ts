/** Finds the nodes that are down at the end of a run because they could not restart. */
import { downNodes } from '../../checkers/objects/silence.ts';
import { nsPerMs } from '../../contract/event.ts';
import type { FaultEvent } from '../../contract/faultEvent.ts';
import { endingIn } from '../../contract/functionEvents.ts';
import { joined, listOf, message, withCoded } from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import { startupMs } from '../../contract/processFailure.ts';
import type { Gap } from '../../contract/results.ts';
import { startFailureIn, type FailedStart } from '../../faults/failedStarts.ts';
import { faultNamed } from '../../faults/index.ts';
import type { History } from '../../history/columns/history.ts';
import { oneLine } from './errors.ts';

/** Healing retries a failed start, so a node that came back at last leaves no gap. */
export function restartGap(history: History, events: readonly FaultEvent[]): Gap | undefined {
  const failures = suspectsIn(history).flatMap((node) => {
    const failed = failedRestart(events, node);
    return failed === undefined ? [] : [{ node, error: oneLine(failed.error), failure: failed.failure }];
  });
  const [first] = failures;
  if (first === undefined) return undefined;
  const nodes = failures.map(({ node }) => node);
  const { error, failure } = first;
  const sentences = [...new Set(failures.map((each) => each.error))].map((quoted) => {
    const alike = failures.filter((each) => each.error === quoted).map(({ node }) => node);
    return message('no-restart', { nodes: listOf(alike, 'and'), error: storedPhrase(quoted) });
  });
  return withCoded({
    code: 'no-restart',
    text: sentences.length === 1 ? sentences[0]! : joined(sentences, '; '),
    nodes,
    error,
    ...(failure && { failure }),
  });
}

/** A test function ends at a start that fails. What an exit means is for its assertions to say. */
function suspectsIn(history: History): readonly string[] {
  const last = history.lastNemesisEvent;
  const ending = last < 0 ? undefined : endingIn(history.op(last));
  if (ending === undefined) return downNodes(history);
  return ending.outcome === 'not-restarted' ? [ending.node] : [];
}

export interface FailedRestart extends FailedStart {
  readonly timeNs: number;
}

/** Why the last restart of a node failed, if it did. */
export function failedRestart(events: readonly FaultEvent[], node: string): FailedRestart | undefined {
  let restartedNs = -Infinity;
  let failed: FailedRestart | undefined;
  for (const event of events) {
    const { timeNs } = event;
    if (restarts(event, node)) {
      restartedNs = timeNs;
      failed = undefined;
    }
    if (event.kind === 'node-exited' && event.node === node) {
      const isStarting = timeNs - restartedNs < startupMs * nsPerMs;
      failed = isStarting ? { error: event.why, failure: event.failures?.get(node), timeNs } : undefined;
    }
    const notStarted = startFailureIn(event, node, restarts(event, node));
    if (notStarted !== undefined) failed = { ...notStarted, timeNs };
  }
  return failed;
}

function restarts(event: FaultEvent, node: string): boolean {
  if (event.kind === 'node-released' || event.kind === 'node-ready' || event.kind === 'node-not-ready')
    return event.node === node;
  if (event.kind === 'heal') return event.started.includes(node);
  if (event.kind !== 'stop') return false;
  const kind = faultNamed(event.fault)?.kind;
  return (
    (kind === 'crashes' || kind === 'disks' || kind === 'bad-disks') && (event.nodes?.includes(node) ?? true)
  );
}
