import assert from 'node:assert/strict';
import { setImmediate as nextTurn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { Semaphore } from '../../../harness/base/semaphore.ts';

describe('a semaphore', () => {
  it('admits work in order and within its size, whether the work fails or not', () => {
    const job = fc.record({ units: fc.integer({ min: 1, max: 4 }), turns: fc.nat(3), fails: fc.boolean() });
    const property = fc.property(fc.array(job), async (jobs) => {
      const size = 3;
      const semaphore = new Semaphore(size);
      const started: number[] = [];
      let held = 0;
      let heldMax = 0;
      const running = jobs.map(({ units, turns, fails }, at) =>
        semaphore.holding(units, async () => {
          started.push(at);
          held += Math.min(units, size);
          heldMax = Math.max(heldMax, held);
          for (let turn = 0; turn < turns; turn++) await nextTurn();
          held -= Math.min(units, size);
          if (fails) throw new Error('failed on purpose');
        }),
      );
      await Promise.allSettled(running);
      assert.deepEqual(started, [...jobs.keys()]);
      assert.ok(heldMax <= size);
    });
    return fc.assert(property, { seed: 1 });
  });

  it('does not hold up work that needs nothing, or is aborted', async () => {
    const semaphore = new Semaphore(1);
    const stop = new AbortController();
    const started: string[] = [];
    void semaphore.holding(1, () => new Promise(() => undefined));
    void semaphore.holding(1, () => Promise.resolve(started.push('patient')));
    const aborted = semaphore.holding(1, () => Promise.resolve(started.push('aborted')), stop.signal);
    await semaphore.holding(0, () => Promise.resolve(started.push('free')));
    stop.abort();
    await aborted;
    assert.deepEqual(started, ['free', 'aborted']);
  });
});
