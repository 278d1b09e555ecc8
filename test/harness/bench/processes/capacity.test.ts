import assert from 'node:assert/strict';
import { isPastKnee } from '../../../../harness/bench/processes/capacity.ts';

const stepsOf = (...rates: readonly number[]): Parameters<typeof isPastKnee>[0] =>
  rates.map((perSecond, at) => ({ clients: 2 ** at, perSecond, p50: 1, p99: null, errors: 0 }));

describe('the knee of a closed loop', () => {
  it('is reached when two more doublings add no throughput', () => {
    assert.equal(isPastKnee(stepsOf(100, 190, 350)), false);
    assert.equal(isPastKnee(stepsOf(100, 190, 350, 360, 340)), true);
  });

  it('is not triggered by a single noisy step', () => {
    assert.equal(isPastKnee(stepsOf(100, 190, 90)), false);
    assert.equal(isPastKnee(stepsOf(100, 190, 90, 600)), false);
  });
});
