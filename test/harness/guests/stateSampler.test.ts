import assert from 'node:assert/strict';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import { StateSampler, type SamplerSetup } from '../../../harness/guests/stateSampler.ts';
import { Opaque } from '../../../harness/simulator/network.ts';
import { Scheduler } from '../../../harness/simulator/scheduler.ts';

const [node, peer] = [nodeId(1), nodeId(2)];

/** A node that is always running, and has answered a heartbeat twice by 20 ms. */
function follower() {
  const scheduler = new Scheduler();
  const state = { commit: 0 };
  const sampledMs: number[] = [];
  const ask: SamplerSetup['ask'] = (_node, _request, _timeoutMs, done) =>
    done({ kind: 'answer', status: 200, body: state });
  const sampler = new StateSampler({
    simulation: { scheduler, report: () => sampledMs.push(scheduler.nowUs / 1000) },
    processes: [{ node, life: 1, ranUs: Infinity, observe() {} }, { node: peer }],
    request: { method: 'GET', path: '/state' },
    ask,
    isRoute: true,
  } as unknown as SamplerSetup);
  const exchange = (atMs: number, text = 'beat', reply = 'ok', to = peer): void => {
    scheduler.runUntil(atMs * 1000);
    const payload = { bytes: text.length, raw: Buffer.from(text), name: () => text, text: () => text };
    sampler.onArrival(peer, node, new Opaque(payload, null));
    sampler.onOutput(node, to, Buffer.from(reply));
    scheduler.runUntil((atMs + 2) * 1000);
  };
  sampler.start();
  exchange(10);
  exchange(20);
  sampledMs.length = 0;
  return { state, exchange, sampledMs };
}

describe('sampling the state of a program', () => {
  it('leaves heartbeats to the regular samples', () => {
    const { exchange, sampledMs } = follower();
    for (const atMs of [30, 60, 210]) exchange(atMs);
    assert.deepEqual(sampledMs, [100, 200]);
  });

  it('follows a new message, a new reply, and a response to a client', () => {
    for (const [text, reply, to] of [
      ['vote', 'ok', peer],
      ['beat', 'no', peer],
      ['beat', 'ok', 'clients'],
    ]) {
      const { exchange, sampledMs } = follower();
      exchange(30, text, reply, to as NodeId);
      assert.deepEqual(sampledMs, [31]);
    }
  });

  it('starts afresh after a change', () => {
    const { state, exchange, sampledMs } = follower();
    state.commit++;
    exchange(30, 'commit');
    exchange(340);
    assert.deepEqual(sampledMs, [31, 131, 231, 331, 341]);
  });
});
