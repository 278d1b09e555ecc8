/** The load of the harness benchmark: half reads, half writes, over a fixed set of keys. */
import { exhausted, fromFunction } from '../generator/index.ts';
import type { Workload } from '../generator/workload.ts';

const keys = 64;

/** Maps a number to one of the keys. */
export function keyOf(number: number): string {
  return `bench${number % keys}`;
}

/** Both load generators use these values, which are as short as those of an ordinary run. */
export function valueOf(number: number): number {
  return number % 1_000_000;
}

/** Unthrottled and unchecked. */
export const mixedLoad: Workload = {
  name: 'bench',
  meaning: 'half reads, half writes',
  needs: [['read', 'write']],
  spec: 'register',
  generator: () =>
    fromFunction(({ prng }) => {
      const key = keyOf(prng.int(0, keys));
      return prng.chance(0.5)
        ? { f: 'read', key, value: null }
        : { f: 'write', key, value: valueOf(prng.int(0, 1_000_000)) };
    }),
  finalGenerator: () => exhausted,
  action: ({ f, key = '', value }) => (f === 'read' ? { kind: 'read', key } : { kind: 'write', key, value }),
  completed: ({ f, value }, result) => (f === 'read' ? result : value),
  checker: () => null,
  always: [],
};
