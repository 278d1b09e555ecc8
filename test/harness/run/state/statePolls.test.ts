import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import { BackgroundRequests } from '../../../../harness/run/backgroundRequests.ts';
import { StatePolls } from '../../../../harness/run/state/statePolls.ts';
import { StateWatch } from '../../../../harness/run/state/stateWatch.ts';

const node = nodeId(1);

function polling() {
  const source = { request: { method: 'GET', path: '/state' }, name: 'GET /state' } as const;
  const watch = new StateWatch({ source, nodes: () => [node, nodeId(2)], onRaft: () => undefined });
  const samples: string[] = [];
  watch.add = (sample) => {
    samples.push(`${sample.node} in life ${sample.life}`);
  };
  let sent = 0;
  const requests = new BackgroundRequests(() => sent++);
  /** Answers the open requests, and returns the samples that were accepted. */
  const respond = () => {
    for (let id = 0; id < sent; id++) requests.onOutcome(id, { kind: 'answer', status: 200, body: {} });
    return samples.splice(0);
  };
  return { polls: new StatePolls(watch, requests, { nowNs: 0 }), respond };
}

describe('polls of the state', () => {
  it('ask each node every 200 ms, even a paused one', () => {
    const { polls, respond } = polling();
    polls.onCommand({ kind: 'perform', id: 1, actions: [{ kind: 'pause', node }] });
    assert.equal(polls.poll(100e6), 300e6);
    assert.deepEqual(respond(), ['n1 in life 0', 'n2 in life 0']);
  });

  for (const kind of ['kill', 'stop', 'discard'] as const)
    it(`accept no response that may come from either side of a ${kind}`, () => {
      const { polls, respond } = polling();
      polls.poll(0);
      polls.onCommand({ kind: 'perform', id: 1, actions: [{ kind, node }] });
      assert.deepEqual(respond(), ['n2 in life 0']);
      polls.poll(1);
      assert.deepEqual(respond(), ['n2 in life 0']);
      polls.onReport({ kind: 'performed', id: 1, problems: [] });
      polls.poll(2);
      assert.deepEqual(respond(), ['n1 in life 1', 'n2 in life 0']);
    });

  it('ask a restarted node as soon as it is ready', () => {
    const { polls, respond } = polling();
    polls.onReport({ kind: 'exited', node, why: 'crashed' });
    polls.onCommand({ kind: 'perform', id: 1, actions: [{ kind: 'start', node }] });
    assert.deepEqual(respond(), []);
    polls.onReport({ kind: 'performed', id: 1, problems: [] });
    assert.deepEqual(respond(), ['n1 in life 1']);
  });

  it('count an exit as the end of a life', () => {
    const { polls, respond } = polling();
    polls.onReport({ kind: 'exited', node, why: 'crashed' });
    polls.poll(0);
    assert.deepEqual(respond(), ['n1 in life 1', 'n2 in life 0']);
  });
});
