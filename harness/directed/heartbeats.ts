/**
 * Guesses the leader of a program whose followers forward writes, so that a response does not reveal it. In an idle cluster,
 * the leader's heartbeat is what ends each silence, whatever the protocol's framing. Listening adds no entry to any log, as
 * a probe would. The guess only aims faults: no verdict depends on it.
 */
import type { NodeId } from '../base/ids.ts';
import type { BreakpointWatch } from '../run/breakpointWatch.ts';
import type { DirectedRun } from '../run/director.ts';
import { waitUntil, type Waits } from '../run/waits.ts';

/** Longer than a response takes on an idle link, and shorter than the usual intervals between heartbeats. */
const silenceMinNs = 15e6;

/** Listens at one node after another, for up to `limitMs` each, since a node that is cut off hears nothing. */
export function* heartbeatSender(
  { port, breakpoint }: Pick<DirectedRun, 'port' | 'breakpoint'>,
  listeners: readonly NodeId[],
  limitMs: number,
): Waits<NodeId | undefined> {
  for (const node of listeners) {
    breakpoint.set({ node, after: null });
    yield* waitUntil(port, () => senderIn(breakpoint) !== undefined, port.inMs(limitMs));
    breakpoint.clear();
    const sender = senderIn(breakpoint);
    if (sender !== undefined) return sender;
  }
  return undefined;
}

/** The first node to end two silences in a row. One may also be ended by a slow response. */
function senderIn({ heard }: BreakpointWatch): NodeId | undefined {
  const speakers = heard
    .filter(({ message, silenceNs }) => silenceNs >= silenceMinNs && message.isResponse !== true)
    .map(({ message: { direction, node, peer } }) => (direction === 'sent' ? node : peer));
  return speakers.find((speaker, at) => speaker === speakers[at - 1]);
}
