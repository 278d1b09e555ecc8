import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { Timers } from '../../../harness/run/timers.ts';
import { byText } from '../../../harness/base/byText.ts';

describe('timers', () => {
  it('fire once, at the time last set, like a naive list of timers', async () => {
    const step = fc.record({
      name: fc.integer({ min: 0, max: 5 }),
      inMs: fc.option(fc.integer({ min: 0, max: 20 })),
      passMs: fc.integer({ min: 0, max: 6 }),
      isForgotten: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 200 }), (steps) => {
        const timers = new Timers<number>();
        const plain = new Map<number, number>();
        let now = 0;
        for (const { name, inMs, passMs, isForgotten } of steps) {
          if (inMs === null && isForgotten) timers.forget(name);
          else timers.set(name, inMs === null ? null : now + inMs);
          if (inMs === null) plain.delete(name);
          else plain.set(name, now + inMs);
          now += passMs;
          const due = [...plain].filter(([, atMs]) => atMs <= now).map(([due]) => due);
          const rung: number[] = [];
          for (let next = timers.takeDue(now); next !== null; next = timers.takeDue(now)) rung.push(next);
          assert.deepEqual(rung.sort(byText), due.sort(byText));
          for (const name of due) plain.delete(name);
          // Waking too early is harmless, but waking too late would miss a timer.
          const earliest = Math.min(...plain.values());
          if (plain.size > 0) assert((timers.earliestNs ?? Infinity) <= earliest);
          assert((timers.earliestNs ?? Infinity) > now);
        }
      }),
      { seed: 1, numRuns: 300 },
    );
  });
});
