import assert from 'node:assert/strict';
import type { Op } from '../../harness/contract/event.ts';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import { findIn } from '../../reports/messages/transit.ts';
import { explainSearch } from '../../reports/story/searchSteps.ts';
import { syntheticRun } from './syntheticRun.ts';

const { config } = syntheticRun({ seed: 1, operations: 0, seconds: 1, faults: false, staleRead: false });
const add = { process: 0, f: 'add', key: 'counter', value: 6, node: 'n2' } as const;
const history: readonly Op[] = [
  { ...add, index: 0, type: 'invoke', timeNs: 200e6 },
  { ...add, index: 1, type: 'ok', timeNs: 201e6 },
];
const anomaly = { kind: 'broken-promise', ops: [0, 1], explanation: 'lost' };

function sync(from: string, to: string, sentMs: number, arrivedMs: number): MessageRecord {
  const message = { type: 'POST /sync', body: [1] };
  return { from, to, sentNs: sentMs * 1e6, timeNs: arrivedMs * 1e6, fate: 'arrived', connection: 1, message };
}

function response(...way: Parameters<typeof sync>): MessageRecord {
  return { ...sync(...way), message: { type: 'HTTP 200', request: 'POST /sync' } };
}

function stepsWith(...messages: MessageRecord[]): readonly string[] {
  return explainSearch(anomaly, history, config, 'en', findIn(messages)).rows.map(({ text }) => text);
}

describe('the steps of a broken promise', () => {
  it('include the calls that were open at the node of a lost update, and no others', () => {
    const others = [sync('n2', 'n1', 1, 2), response('n1', 'n2', 2, 3), sync('n1', 'n3', 100, 300)];
    assert.deepEqual(stepsWith(...others, sync('n2', 'n1', 100, 101), response('n1', 'n2', 399, 400)), [
      'n2 → n1: POST /sync [1]; its response, HTTP 200, arrived after 300 ms',
      ...stepsWith(),
    ]);
  });

  it('do not guess which of two requests a response answers', () => {
    const steps = stepsWith(sync('n2', 'n1', 1, 2), sync('n2', 'n1', 3, 4), response('n1', 'n2', 5, 305));
    assert.equal(steps[0], 'n1 → n2: HTTP 200; it arrived after 300 ms');
  });

  it('show a long series of updates as one, apart from its first and those that prove the failure', () => {
    const series = Array.from({ length: 200 }, (_, index): Op => {
      const type = index % 2 === 0 ? 'invoke' : 'ok';
      return { ...add, index, type: index === 9 ? 'info' : type, timeNs: index * 1e6 };
    });
    const stepsFor = (ops: number[]) =>
      explainSearch({ ...anomaly, ops }, series, config, 'en').rows.map(({ text }) => text);
    const [single] = stepsWith();
    assert.deepEqual(stepsFor([60, 61]), [
      single,
      '29 more updates of one key at n2; acknowledged: 28',
      single,
      '69 more updates of one key at n2; acknowledged: 69',
    ]);
    assert.deepEqual(stepsFor([...series.keys()]), [
      single,
      '99 more updates of one key at n2; acknowledged: 98',
    ]);
  });

  it('say that a message did not arrive', () => {
    assert.match(stepsWith({ ...sync('n2', 'n1', 200, 202), fate: 'dropped' })[1]!, /it was stopped/);
  });
});
