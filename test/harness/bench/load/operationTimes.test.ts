import assert from 'node:assert/strict';
import type { TimedOperation } from '../../../../harness/bench/load/loadPlan.ts';
import { mergedTimes, OperationTimes } from '../../../../harness/bench/load/operationTimes.ts';

const operation = (
  outcome: TimedOperation['outcome'],
  [intendedMs, startMs, endMs]: readonly [number, number, number],
): TimedOperation => ({
  kind: 'read',
  phase: 'measured',
  intendedNs: intendedMs * 1e6,
  startNs: startMs * 1e6,
  endNs: endMs * 1e6,
  outcome,
});

describe('operation times', () => {
  it('are measured from both the intended and the actual start', () => {
    const times = new OperationTimes();
    for (let at = 0; at < 40; at++) times.add(operation('ok', [at, at + 1, at + 2]));
    const { count, response, service } = times.times();
    assert.deepEqual([count, response.at.p50, service.at.p50], [40, 2, 1]);
  });

  it('exclude unsuccessful operations, which are counted separately', () => {
    const times = new OperationTimes();
    for (const outcome of ['ok', 'fail', 'info', 'info', 'dropped'] as const)
      times.add(operation(outcome, [0, 0, outcome === 'ok' ? 1 : 1000]));
    assert.equal(times.times().response.meanMs, null, 'one sample gives no mean');
    for (let more = 0; more < 9; more++) times.add(operation('ok', [0, 0, 1]));
    const { count, errors, dropped, response } = times.times();
    assert.deepEqual([count, errors, dropped, response.meanMs], [10, 3, 1, 1]);
  });

  it('are merged across runs as histograms, not as percentiles', () => {
    const [fast, slow] = [new OperationTimes(), new OperationTimes()];
    for (let at = 0; at < 90; at++) fast.add(operation('ok', [0, 0, 1]));
    for (let at = 0; at < 30; at++) slow.add(operation('ok', [0, 0, 1.8]));
    slow.add(operation('dropped', [0, 0, 0]));
    const { count, dropped, response } = mergedTimes([fast.times(), slow.times()]);
    assert.deepEqual([count, dropped, response.at.p50, response.meanMs], [120, 1, 1, 1.2]);
  });
});
