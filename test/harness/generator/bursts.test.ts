import assert from 'node:assert/strict';
import { createPrng } from '../../../harness/base/prng.ts';
import { atTimes, burstTimesNs } from '../../../harness/generator/bursts.ts';
import type { Generator } from '../../../harness/generator/generator.ts';
import { simulateGenerator } from './simulate.ts';

const reads: Generator = {
  next: ({ free }) =>
    free.length === 0
      ? { kind: 'pending', rest: reads }
      : { kind: 'op', op: { f: 'read', value: null }, rest: reads },
  update: () => reads,
};

describe('bursts', () => {
  it('start at once, and put most operations close to another', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const times = burstTimesNs(createPrng(seed), 36, 3000);
      assert.deepEqual([times.length, times[0]], [36, 0]);
      const close = times.filter((time, at) => time - (times[at - 1] ?? -Infinity) <= 8e6);
      assert(close.length >= 18, `seed ${seed}: ${close.length}`);
    }
  });

  it('go on after their end, so that a run can still try a write', () => {
    const { invocations } = simulateGenerator(atTimes([0], 1000e6, reads), { durationMs: 2000 });
    const later = invocations.slice(1);
    assert(later.length > 5 && later.length < 50 && later.every(({ timeNs }) => timeNs >= 1000e6));
  });

  it('invoke one operation at each time, or as soon as a client is free', () => {
    const { invocations } = simulateGenerator(atTimes([0, 1e6, 500e6], 1000e6, reads), {
      ...{ concurrency: 1, durationMs: 1000 },
      outcome: () => ({ afterMs: 10 }),
    });
    assert.deepEqual(
      invocations.map(({ timeNs }) => timeNs),
      [0, 10e6, 500e6],
    );
  });
});
