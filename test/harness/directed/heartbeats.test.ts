import assert from 'node:assert/strict';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import { heartbeatSender } from '../../../harness/directed/heartbeats.ts';
import { BreakpointWatch } from '../../../harness/run/breakpointWatch.ts';
import { RuntimePort } from '../../../harness/run/runtimePort.ts';

const listeners = [nodeId(2), nodeId(3)];
const limitMs = 1000;

/** The sender of each message, by the milliseconds since listening began at a node. */
type Heard = Readonly<Record<number, number>>;

function senderOf(...turns: readonly Heard[]): NodeId | null {
  const port = new RuntimePort();
  const breakpoint = new BreakpointWatch(port);
  const listening = heartbeatSender({ port, breakpoint }, listeners, limitMs);
  let step = listening.next();
  for (const [turn, node] of listeners.entries()) {
    if (step.done === true) break;
    const startNs = port.nowNs;
    breakpoint.onReport({ kind: 'breakpoint-set' });
    for (const [atMs, sender] of Object.entries(turns[turn] ?? {})) {
      port.advance(startNs + Number(atMs) * 1e6);
      const direction = nodeId(sender) === node ? 'sent' : 'received';
      const peer = nodeId(direction === 'sent' ? 1 : sender);
      breakpoint.onReport({ kind: 'message', message: { node, peer, direction, count: 1, name: '9 bytes' } });
    }
    port.advance(startNs + limitMs * 1e6);
    step = listening.next();
  }
  assert.ok(step.done);
  assert.deepEqual(port.take().at(-1), { kind: 'breakpoint', breakpoint: null });
  return step.value ?? null;
}

describe('the sender of heartbeats', () => {
  it('is the node that ends the silences, not the one that replies', () => {
    assert.equal(senderOf({ 50: 1, 51: 2, 100: 1, 101: 2 }), 'n1');
    assert.equal(senderOf({ 50: 2, 51: 1, 100: 2, 101: 1 }), 'n2');
  });

  it('is heard at the next node if the first is cut off', () => {
    assert.equal(senderOf({}, { 50: 1, 100: 1 }), 'n1');
  });

  it('is unknown if nodes take turns, or each listener hears one message', () => {
    assert.equal(senderOf({ 50: 1, 100: 3, 150: 1, 200: 3 }), null);
    assert.equal(senderOf({ 50: 1 }, { 50: 1 }), null);
  });
});
