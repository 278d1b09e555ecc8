/** Sends one request that is no operation of the workload, and reports the status of its response. */
import type { NodeId } from '../base/ids.ts';
import { respondedEvent } from '../checkers/expectations.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import type { DirectedRun } from '../run/director.ts';
import { waitUntil, type Waits } from '../run/waits.ts';
import type { Call } from './directedTest.ts';

export function* playCall(call: Call, node: NodeId, { port, requests, clients }: DirectedRun): Waits {
  const { call: path, body, status: expected, since, timeoutMs } = call;
  const outcomes: WireOutcome[] = [];
  const method = body === undefined ? 'GET' : 'POST';
  const request = { method, path, ...(body !== undefined && { body }) } as const;
  const onOutcome = (outcome: WireOutcome): void => void outcomes.push(outcome);
  requests.request({ purpose: `call ${node}`, node, request, timeoutMs, onOutcome }, port.nowNs);
  yield* waitUntil(port, () => outcomes.length > 0, port.inMs(2 * timeoutMs));
  const [outcome] = outcomes;
  const status = outcome?.kind === 'answer' ? outcome.status : null;
  clients.recordNemesis(
    respondedEvent({ node, method, path, status, expected, since: since.text }),
    port.nowNs,
  );
}
