import assert from 'node:assert/strict';
import type { Op } from '../../harness/contract/event.ts';
import { explainSearch } from '../../reports/story/searchSteps.ts';
import { syntheticRun } from './syntheticRun.ts';

const { config } = syntheticRun({ seed: 1, operations: 0, seconds: 1, faults: false, staleRead: false });
const add = { process: 0, f: 'add', key: 'counter', value: 6, node: 'n2' } as const;
const history: readonly Op[] = [
  { ...add, index: 0, type: 'invoke', timeNs: 200e6 },
  { ...add, index: 1, type: 'ok', timeNs: 201e6 },
];
const anomaly = { kind: 'broken-promise', ops: [0, 1], explanation: 'lost' };

describe('the steps of a broken promise', () => {
  it('show a long series of updates as one, apart from its first and those that prove the failure', () => {
    const series = Array.from({ length: 200 }, (_, index): Op => {
      const type = index % 2 === 0 ? 'invoke' : 'ok';
      return { ...add, index, type: index === 9 ? 'info' : type, timeNs: index * 1e6 };
    });
    const stepsFor = (ops: number[]) =>
      explainSearch({ ...anomaly, ops }, series, config, 'en').rows.map(({ text }) => text);
    const single = explainSearch(anomaly, history, config, 'en').rows[0]!.text;
    assert.deepEqual(stepsFor([60, 61]), [
      single,
      '29 more updates of one key at n2; acknowledged: 28',
      single,
    ]);
    assert.deepEqual(stepsFor([...series.keys()]), [
      single,
      '99 more updates of one key at n2; acknowledged: 98',
    ]);
  });
});
