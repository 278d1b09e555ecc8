import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { shortEffort } from '../../../../harness/bench/plan/effort.ts';
import { allowFullPace, latencyRunsOf, paceOf } from '../../../../harness/bench/plan/pace.ts';

describe('the request rate on real processes', () => {
  it('is a quarter of the lowest capacity', () =>
    assert.deepEqual(paceOf([4000, 800]), { perSecond: 200, ofCapacity: 0.25 }));

  it('is capped, so that a stall cannot overflow the accept queue of a fast server', () =>
    assert.deepEqual(paceOf([8000, 20_000]), { perSecond: 1000, ofCapacity: 0.125 }));

  it('is the full pace exactly if no subject changes the latency runs', () => {
    for (const capacities of [[], [5000, 480], [5000, 477], [100], [0]]) {
      const isSame = isDeepStrictEqual(
        latencyRunsOf(shortEffort, capacities),
        latencyRunsOf(shortEffort, []),
      );
      assert.equal(allowFullPace(shortEffort, capacities), isSame, String(capacities));
      assert.equal(isSame, Math.min(...capacities) >= 480);
    }
  });

  it('is at least one per second', () => {
    for (const lowest of [0, 1.4]) assert.equal(paceOf([lowest]).perSecond, 1);
  });
});
