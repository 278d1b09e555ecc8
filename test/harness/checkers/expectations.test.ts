import assert from 'node:assert/strict';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import {
  expectations,
  expectedEvent,
  respondedEvent,
  type Expected,
  type Responded,
} from '../../../harness/checkers/expectations.ts';
import type { Op, OpType } from '../../../harness/contract/event.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { nodeId } from '../../../harness/base/ids.ts';

/** The verdict for a write with this completion and this expected outcome. */
function verdictOf(end: { type: OpType; error?: string } | null, outcome: Expected['outcome']) {
  const common = { timeNs: 0, process: 0, f: 'write', key: 'x', value: 1, node: nodeId(1) } as const;
  const events: Op[] = [
    { ...common, index: 0, type: 'invoke' },
    ...(end === null ? [] : [{ ...common, index: 1, ...end }]),
  ];
  const since = 'a majority was out of reach';
  const event = expectedEvent({ op: 0, outcome, since });
  const history = History.of([
    ...events,
    { index: events.length, timeNs: 0, process: 'nemesis', type: 'info', ...event },
  ]);
  return expectations.check(history, nodeBudget(1000));
}

describe('the expectations checker', () => {
  it('compares a result with the expected value, or with its bound', () => {
    const read = { timeNs: 0, process: 0, f: 'read', key: 'x', node: nodeId(1) } as const;
    const cases = [
      [{ value: 5 }, []],
      [{ value: 6 }, ['wrong-value']],
      [{ value: 6, bound: 'at-most' }, []],
      [{ value: 4, bound: 'at-most' }, ['wrong-value']],
      [{ value: 4, bound: 'at-least', outcome: 'repair' }, []],
      [{ value: 6, bound: 'at-least', outcome: 'repair' }, ['not-repaired']],
      [{ value: [{ 1: 2 }, { 1: 1 }], outcome: 'later' }, []],
      [{ value: [{ 1: 2 }, { 1: 1 }], outcome: 'concurrent' }, ['wrong-clock']],
    ] as const;
    for (const [fields, kinds] of cases) {
      const event = expectedEvent({ op: 0, outcome: 'result', since: '', ...fields });
      const history = History.of([
        { ...read, index: 0, type: 'invoke', value: null },
        { ...read, index: 1, type: 'ok', value: 5 },
        { index: 2, timeNs: 0, process: 'nemesis', type: 'info', ...event },
      ]);
      const { anomalies } = expectations.check(history, nodeBudget(1000));
      assert.deepEqual(
        anomalies.map(({ kind }) => kind),
        kinds,
        JSON.stringify(fields),
      );
    }
  });

  it('reports a rejection, timeout or missing response when success is expected', () => {
    assert.equal(verdictOf({ type: 'ok' }, 'answer').valid, true);
    for (const end of [
      { type: 'fail', error: '503 no quorum' },
      { type: 'info', error: 'timeout' },
      null,
    ] as const) {
      const { valid, anomalies } = verdictOf(end, 'answer');
      assert.deepEqual([valid, anomalies[0]?.kind], [false, 'unanswered']);
    }
    const [rejected] = verdictOf({ type: 'fail', error: '503 no quorum' }, 'answer').anomalies;
    assert.equal(
      rejected?.explanation,
      'write 1 on "x" at n1 (process 0, ops 0–1) was rejected (503 no quorum), although a majority was out of reach',
    );
  });

  it('reports only an acknowledgement when a rejection is expected', () => {
    const { valid, anomalies } = verdictOf({ type: 'ok' }, 'refusal');
    assert.deepEqual([valid, anomalies[0]?.kind], [false, 'not-refused']);
    for (const end of [
      { type: 'fail', error: '421 n2 leads' },
      { type: 'info', error: 'timeout' },
      null,
    ] as const)
      assert.equal(verdictOf(end, 'refusal').valid, true);
  });

  it('checks the status of a request that is no operation', () => {
    const kindOf = (status: Responded['status'], expected: Responded['expected']): string | undefined => {
      const event = respondedEvent({ node: 'n1', path: '/replicar', status, expected, since: 'it leads' });
      const history = History.of([{ index: 0, timeNs: 0, process: 'nemesis', type: 'info', ...event }]);
      return expectations.check(history, nodeBudget(1000)).anomalies[0]?.kind;
    };
    const statuses = [200, 403, 422, null];
    assert.deepEqual(
      statuses.map((status) => kindOf(status, 403)),
      ['wrong-status', undefined, 'wrong-status', 'unanswered'],
    );
    assert.deepEqual(
      statuses.map((status) => kindOf(status, 'error')),
      ['wrong-status', undefined, undefined, undefined],
    );
  });

  it('names the method of such a request', () => {
    const responded = { node: 'n1', path: '/k', status: 200, expected: 'error', since: 'alone' } as const;
    const event = respondedEvent({ ...responded, method: 'GET' });
    const history = History.of([{ index: 0, timeNs: 0, process: 'nemesis', type: 'info', ...event }]);
    const [anomaly] = expectations.check(history, nodeBudget(1000)).anomalies;
    assert.match(anomaly.explanation, /^GET \/k at n1/);
  });

  it('returns unknown if an operation that the test depends on fails', () => {
    assert.equal(verdictOf({ type: 'ok' }, 'done').valid, true);
    assert.equal(verdictOf({ type: 'fail', error: '503' }, 'done').valid, 'unknown');
  });

  it('returns unknown if an expectation refers to a missing operation', () => {
    const event = expectedEvent({ op: 7, outcome: 'refusal', since: 'a majority was out of reach' });
    const history = History.of([{ index: 0, timeNs: 0, process: 'nemesis', type: 'info', ...event }]);
    assert.equal(expectations.check(history, nodeBudget(1000)).valid, 'unknown');
  });

  it('finds no expectations in a run without a directed test', () => {
    const history = History.of([{ index: 0, timeNs: 0, process: 0, type: 'invoke', f: 'read', value: null }]);
    assert.deepEqual(expectations.check(history, nodeBudget(1000)).stats, { expected: 0 });
  });
});
