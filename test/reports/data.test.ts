import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Op } from '../../harness/contract/event.ts';
import { anomaliesOf } from '../../reports/data/anomalies.ts';
import { bandsOf } from '../../reports/data/bands.ts';
import { culpritOf } from '../../reports/data/culprit.ts';
import { marksMax, sampled } from '../../reports/data/sample.ts';
import { viewOf } from '../../reports/data/view.ts';
import { minimalWindowOf, shownMax, violationWindowOf } from '../../reports/data/violationWindow.ts';
import { quantile, windowsOf } from '../../reports/data/windows.ts';
import { layOut } from '../../reports/plots/lanes.ts';
import { syntheticRun } from './syntheticRun.ts';

const parameters = { seed: 20260101, numRuns: 200 };

const run = syntheticRun({ seed: 9, operations: 6_000, seconds: 20, faults: true, staleRead: true });

const view = viewOf(run);

describe('fault bands', () => {
  const nemesis = (timeNs: number, f: string, value: Op['value']): Op => ({
    index: timeNs,
    timeNs,
    process: 'nemesis',
    type: 'info',
    f,
    value,
  });

  it('span each entry from start to stop, even if entries of one fault overlap', () => {
    const bands = bandsOf(
      [
        nemesis(1, 'start-kill', { entry: 1, target: 'one', nodes: ['n1'] }),
        nemesis(2, 'start-kill', { entry: 2, target: 'leader', nodes: ['n2'] }),
        nemesis(3, 'stop-kill', { entry: 1 }),
        nemesis(5, 'stop-kill', { entry: 2 }),
      ],
      9,
    );
    assert.deepEqual(
      bands.map(({ label, fromNs, toNs }) => [label, fromNs, toNs]),
      [
        ['one n1', 1, 3],
        ['leader n2', 2, 5],
      ],
    );
  });

  it('end at the heal event, or at the end of the history', () => {
    const start = nemesis(1, 'start-pause', { entry: 1 });
    assert.equal(bandsOf([start, nemesis(4, 'heal', {})], 9)[0]?.toNs, 4);
    assert.equal(bandsOf([start], 9)[0]?.toNs, 9);
  });

  it('include an unexpected node exit, but not a fault that had no target', () => {
    const bands = bandsOf(
      [
        nemesis(1, 'unavailable-kill', { entry: 1, why: 'x' }),
        nemesis(2, 'node-exited', { node: 'n3', why: 'y' }),
      ],
      9,
    );
    assert.deepEqual(
      bands.map(({ fault, label }) => [fault, label]),
      [['exited', 'n3']],
    );
  });
});

describe('the sample of marks', () => {
  it('has every operation up to the limit, and never exceeds it', () => {
    assert.equal(sampled(view.operations.slice(0, 50), view.endNs, new Set()).length, 50);
    assert.ok(view.operations.length > marksMax);
    const chosen = sampled(view.operations, view.endNs, new Set());
    assert.ok(chosen.length <= marksMax && chosen.length > marksMax * 0.9);
  });

  it('includes the required operations and the slowest one', () => {
    const kept = view.operations.slice(100, 105);
    const slowest = view.operations.reduce((a, b) => (b.endNs - b.startNs > a.endNs - a.startNs ? b : a));
    const chosen = new Set(sampled(view.operations, view.endNs, new Set(kept)));
    for (const operation of [...kept, slowest]) assert.ok(chosen.has(operation));
  });
});

describe('windows', () => {
  it('count every completed operation once', () => {
    const windows = windowsOf(view.operations, view.endNs);
    const total = windows.reduce((sum, { ok, fail, info }) => sum + ok + fail + info, 0);
    assert.equal(total, view.operations.filter(({ outcome }) => outcome !== 'open').length);
    assert.ok(windows.length <= 81);
  });

  it('take quantiles by nearest rank', () => {
    const ascending = Float64Array.from([1, 2, 3, 4]);
    assert.deepEqual(
      [0, 0.5, 0.51, 1].map((share) => quantile(ascending, share)),
      [1, 2, 3, 4],
    );
    assert.equal(quantile(new Float64Array(), 0.5), null);
  });
});

describe('lanes', () => {
  it('keep the order of all events, so that bars overlap exactly when operations did', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: view.operations.length - 20 }), (from) => {
        const operations = view.operations.slice(from, from + 14);
        const { bars } = layOut(operations, { widthMin: 900, barWidthMin: 18, labelWidth: () => 100 });
        for (const a of bars) {
          for (const b of bars) {
            const ended = a.operation.operation.completion;
            if (a.isOpenEnded || !ended) continue;
            assert.equal(ended.index < b.operation.index, a.to < b.from);
          }
        }
      }),
      parameters,
    );
  });

  it('leave room for labels within a lane', () => {
    const { bars } = layOut(view.operations.slice(0, 40), {
      widthMin: 900,
      barWidthMin: 18,
      labelWidth: () => 100,
    });
    for (const a of bars)
      for (const b of bars) if (a.lane === b.lane && a.from < b.from) assert.ok(b.from - a.from >= 100);
  });
});

describe('the diagram of a violation', () => {
  const [found] = anomaliesOf(view);
  assert.ok(found);

  it('shows a few operations of several processes, including the offending ones', () => {
    const { shown, offending, culprit } = violationWindowOf(view, found);
    assert.ok(shown.length > offending.size && shown.length <= shownMax);
    assert.ok(culprit !== undefined && offending.has(culprit));
    for (const operation of found.offending) assert.ok(shown.includes(operation));
    assert.ok(new Set(shown.map(({ operation }) => operation.invocation.process)).size >= 3);
  });

  it('has a culprit that is outside the longest legal order', () => {
    const culprit = culpritOf(found);
    assert.ok(!found.anomaly.prefix?.some(({ op }) => op === culprit?.index));
  });

  it('marks the same culprit in the minimal sub-history, even if other operations end later', () => {
    const culprit = culpritOf(found);
    assert.ok(culprit);
    const later = view.operations.filter(({ endNs, outcome }) => outcome === 'ok' && endNs > culprit.endNs);
    const minimal = [...found.offending, ...later.slice(0, 2)];
    assert.equal(minimalWindowOf({ ...found, minimal })?.culprit, culprit);
  });

  it('blames the last operation to complete if there is no legal order', () => {
    const [first] = view.operations.filter(({ outcome }) => outcome === 'ok');
    assert.ok(first !== undefined);
    const earlier = { ...first, endNs: first.endNs - 1 };
    const anomaly = { ...found.anomaly, prefix: [] };
    assert.equal(culpritOf({ ...found, anomaly, offending: [first, earlier] }), first);
  });
});
