/** Measured staleness, as it is reported. */
import assert from 'node:assert/strict';
import { predict } from '../../../../harness/bench/staleness/predict.ts';
import { stalenessOf } from '../../../../harness/bench/staleness/results.ts';
import { VersionsBehind } from '../../../../harness/bench/staleness/versions.ts';
import { networkNamed } from '../../../../harness/latency/networks.ts';
import { createPrng } from '../../../../harness/base/prng.ts';

const none = new VersionsBehind();
const probed = (...fresh: readonly number[]) =>
  fresh.map((count, at) => ({ afterMs: [0, 1, 10, 100][at] ?? NaN, reads: 1000, fresh: count }));

describe('staleness results', () => {
  it('have the share of fresh reads, its interval and its prediction', () => {
    const system = { n: 3, r: 1, w: 1, nodes: 3, timestamps: 'wall', readRepair: 'off' } as const;
    const prediction = predict({ ...system, network: networkNamed('5ms') }, 1000, createPrng(1));
    const { fresh, freshAfterMs } = stalenessOf(probed(340, 338, 1000), prediction, none);
    assert.deepEqual(
      fresh.map((point) => [point.afterMs, point.fresh, point.predicted === 1]),
      [
        [0, 0.34, false],
        [1, 0.338, false],
        [10, 1, true],
      ],
    );
    assert(fresh.every(({ low, high, fresh: share }) => low < share && share <= high));
    assert.deepEqual(freshAfterMs, { measured: 10, predicted: 5 });
  });

  it('give the delay from which 99.9 % of reads were fresh, smoothing out noise', () => {
    const measured = (...fresh: readonly number[]): number | null =>
      stalenessOf(probed(...fresh), null, none).freshAfterMs.measured;
    assert.equal(measured(1000, 1000, 1000, 1000), 0);
    assert.equal(measured(900, 1000, 998, 1000), 1, '1000 and 998 are 99.9 % together');
    assert.equal(measured(900, 990, 998, 998), null);
  });

  it('claim nothing from too few reads, or from none', () => {
    const few = stalenessOf([{ afterMs: 0, reads: 999, fresh: 999 }], null, none);
    assert.equal(few.freshAfterMs.measured, null);
    assert.deepEqual(stalenessOf([{ afterMs: 0, reads: 0, fresh: 0 }], null, none), {
      ...{ fresh: [], freshAfterMs: { measured: null, predicted: null } },
      ...{ versions: [], excluded: 0 },
    });
  });
});
