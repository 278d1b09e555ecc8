/** The requests of a directed test that are no operations of the history. */
import type { NodeId } from '../base/ids.ts';
import { respondedEvent } from '../checkers/expectations.ts';
import type { WireRequest } from '../contract/wire.ts';
import { askEach, record } from '../run/actions.ts';
import type { DirectedRun } from '../run/director.ts';
import { sleepUntil, type Waits } from '../run/waits.ts';
import type { Call } from './directedTest.ts';

const duplicates = { pauseMs: 50, timeoutMs: 2_000 } as const;

/** Records the status of the response. */
export function* playCall(run: DirectedRun, call: Call, node: NodeId): Waits {
  const { call: path, body, status: expected, since, timeoutMs } = call;
  const method = body === undefined ? 'GET' : 'POST';
  const request = { method, path, ...(body !== undefined && { body }) } as const;
  const outcome = (yield* askEach(run, [node], request, timeoutMs)).get(node);
  const status = outcome?.kind === 'answer' ? outcome.status : null;
  record(run, respondedEvent({ node, method, path, status, expected, since: since.text }));
}

/**
 * Sends a write again with the same Request-Id, as a network or a retrying client would, to these nodes in turn until one
 * acknowledges it. Nothing is recorded, so the checkers catch a program that applies it again.
 */
export function* sendDuplicate(
  run: DirectedRun,
  request: WireRequest,
  nodes: readonly NodeId[],
  limitMs: number,
): Waits {
  const { port } = run;
  for (let attempt = 0, endNs = port.inMs(limitMs); port.nowNs < endNs; attempt++) {
    const nextNs = port.inMs(duplicates.pauseMs);
    const [outcome] = (yield* askEach(
      run,
      [nodes[attempt % nodes.length]!],
      request,
      duplicates.timeoutMs,
    )).values();
    if (outcome?.kind === 'answer' && outcome.status < 300) return;
    yield* sleepUntil(port, nextNs);
  }
}
