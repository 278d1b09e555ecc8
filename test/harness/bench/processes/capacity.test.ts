import assert from 'node:assert/strict';
import { isPastKnee, searchKnee, type Step } from '../../../../harness/bench/processes/capacity.ts';
import { isFaster, withRepetitions } from '../../../../harness/bench/statistics/throughput.ts';
import type { Capacity } from '../../../../harness/contract/bench.ts';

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

describe('the search for the knee', () => {
  const timing = { settleMs: 100, stepMs: 250 };
  const stepOf =
    (rateOf: (clients: number, endMs: number) => number): Step =>
    (clients, unmeasuredMs, measuredMs) =>
      Promise.resolve({ ...stepsOf(rateOf(clients, unmeasuredMs + measuredMs))[0]!, clients });

  it('lets a step outlast the wait of its requests', async () => {
    const tried: number[] = [];
    const run = stepOf((clients, endMs) => {
      tried.push(clients);
      return endMs > (1000 * clients) / 20 ? 20 : 0;
    });
    const { isSaturated, failedSteps } = await searchKnee(run, timing, 1024);
    assert.deepEqual([isSaturated, failedSteps, tried], [true, undefined, [1, 2, 4, 8, 16]]);
  });

  it('does not take a step that served nothing for the knee', async () => {
    const run = stepOf((clients) => (clients < 64 ? 100 * clients : 0));
    const { perSecond, isSaturated, failedSteps, steps } = await searchKnee(run, timing, 1024);
    assert.deepEqual([perSecond, isSaturated, failedSteps, steps.length], [3200, false, 1, 6]);
  });
});

describe('repeated throughput', () => {
  const search = { perSecond: 999, clients: 16, steps: [], isSaturated: true };
  const repeated = (rates: readonly number[], busyShare = 0.3): Capacity =>
    withRepetitions(
      search,
      rates.map((perSecond) => (perSecond > 0 ? { perSecond, busyShare } : null)),
    );
  const slow = [100, 90, 110, 95, 105];
  const fast = repeated([200, 190, 210, 195, 205]);

  it('is the median of the repetitions that served something', () => {
    const { perSecond, repetitions, failedSteps } = repeated([100, 0, 90, 120]);
    assert.deepEqual([perSecond, repetitions, failedSteps], [100, [100, 90, 120], 1]);
  });

  it('ranks two subjects only if their ranges are well apart', () => {
    assert.deepEqual([isFaster(fast, repeated(slow)), isFaster(repeated(slow), fast)], [true, false]);
    assert.equal(isFaster(repeated([200, 115, 210, 195, 205]), repeated(slow)), false);
  });

  it('ranks nothing above a lower bound, the limit of the cores, or too few repetitions', () => {
    assert.equal(repeated(slow, 0.95).isLimitedByCores, true);
    for (const slower of [
      { ...repeated(slow), isSaturated: false },
      repeated(slow, 0.95),
      repeated(slow.slice(1)),
    ])
      assert.equal(isFaster(fast, slower), false);
  });
});
