/**
 * Spends a small number of operations in a few bursts. Races need operations that overlap, which a steady low rate almost
 * never produces.
 */
import type { Prng } from '../base/prng.ts';
import { mapRest, pending, type Generator } from './generator.ts';
import { stagger } from './pace.ts';

const burstSize = { min: 2, max: 12 };
/** The mean gaps within a burst: from all at once to about one request's round trip. */
const gapsMs = [0.2, 1, 4];
/** The mean gap between operations after the time limit, when the run tries whether writes work again. */
const laterGapMs = 50;

/** The sorted start times of `count` operations. The first burst comes before any fault, so that some of them succeed. */
export function burstTimesNs(prng: Prng, count: number, lengthMs: number): readonly number[] {
  const times: number[] = [];
  while (times.length < count) {
    let atMs = times.length === 0 ? 0 : prng.next() * lengthMs;
    const gapMs = prng.pick(gapsMs);
    for (let left = prng.int(burstSize.min, burstSize.max + 1); left > 0 && times.length < count; left--) {
      times.push(Math.round(atMs * 1e6));
      atMs += 2 * gapMs * prng.next();
    }
  }
  return times.sort((one, other) => one - other);
}

/** One operation at each time, or as soon after it as the generator has one. From `endNs` on, a steady rate. */
export function atTimes(
  timesNs: readonly number[],
  endNs: number,
  generator: Generator,
  done = 0,
): Generator {
  return {
    next(context) {
      if (context.timeNs >= endNs) return stagger(laterGapMs, generator).next(context);
      const dueNs = timesNs[done] ?? endNs;
      if (context.timeNs < dueNs) return pending(this, dueNs);
      const step = generator.next(context);
      return mapRest(step, (rest) => atTimes(timesNs, endNs, rest, step.kind === 'op' ? done + 1 : done));
    },
    update: (context, event) => atTimes(timesNs, endNs, generator.update(context, event), done),
  };
}
