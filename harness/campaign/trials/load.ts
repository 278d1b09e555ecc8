/** Varies the load between seeds. Some bugs need a node that falls behind its requests, and others one that is left idle. */
import type { Prng } from '../../base/prng.ts';

/** Multiples of a profile's rate and number of clients. */
export interface Load {
  readonly rate: number;
  readonly clients: number;
}

export const usualLoad: Load = { rate: 1, clients: 1 };

/** Each is as likely as the others. */
const loads: readonly Load[] = [
  { rate: 0.5, clients: 0.5 },
  usualLoad,
  usualLoad,
  { rate: 1, clients: 2 },
  { rate: 4, clients: 2 },
];

/** Slow programs and graded ones get such short seeds to save time. Their loads cost as much as the usual one on average. */
const shortSecondsMax = 3;
const shortLoads: readonly Load[] = [
  { rate: 0.75, clients: 2 / 3 },
  usualLoad,
  usualLoad,
  { rate: 1.25, clients: 1.5 },
];

export function randomLoad(prng: Prng, seconds: number): Load {
  return prng.pick(seconds <= shortSecondsMax ? shortLoads : loads);
}
