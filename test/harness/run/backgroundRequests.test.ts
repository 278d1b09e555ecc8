import assert from 'node:assert/strict';
import { BackgroundRequests } from '../../../harness/run/backgroundRequests.ts';
import { nodeId } from '../../../harness/base/ids.ts';

const request = { method: 'GET', path: '/' } as const;

describe('background requests', () => {
  it('allow one in flight per purpose, until it completes or is long overdue', () => {
    let sent = 0;
    const heard: string[] = [];
    const requests = new BackgroundRequests(() => sent++);
    const ask = (purpose: string, nowNs: number): void =>
      requests.request(
        {
          purpose,
          node: nodeId(1),
          request,
          timeoutMs: 100,
          onOutcome: ({ kind }) => heard.push(`${purpose} ${kind}`),
        },
        nowNs,
      );
    ask('a', 0);
    ask('a', 200e6);
    ask('b', 200e6);
    assert.equal(sent, 2);
    requests.onOutcome(0, { kind: 'refused' });
    requests.onOutcome(0, { kind: 'timeout' });
    requests.onOutcome(7, { kind: 'timeout' });
    assert.deepEqual(heard, ['a refused']);
    ask('a', 200e6);
    assert.equal(sent, 3);
    ask('b', 401e6);
    assert.equal(sent, 4, 'the first outcome never came');
    requests.onOutcome(1, { kind: 'timeout' });
    requests.onOutcome(3, { kind: 'broken', why: 'reset' });
    assert.deepEqual(heard, ['a refused', 'b broken'], 'an abandoned request is ignored');
  });
});
