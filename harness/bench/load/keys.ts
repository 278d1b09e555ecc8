/** The key distribution of a load: uniform, or skewed as in YCSB (scrambled zipfian, exponent 0.99). */
import type { Prng } from '../../base/prng.ts';
import { exp, ln } from '../../latency/elementary.ts';

export type KeyChoice = 'uniform' | 'zipfian';

const exponent = 0.99;

export class Keys {
  /** Most popular first. The numbers are scrambled to spread popular keys across the key space. */
  readonly names: readonly string[];
  private readonly choice: KeyChoice;
  private readonly prng: Prng;
  /** Cumulative zipfian weights. */
  private readonly sums: readonly number[];

  constructor(count: number, choice: KeyChoice, prng: Prng, prefix = '') {
    this.names = prng
      .fork('scrambled')
      .shuffle(Array.from({ length: count }, (_, at) => `${prefix}k${at + 1}`));
    this.choice = choice;
    this.prng = prng;
    let sum = 0;
    this.sums = choice === 'uniform' ? [] : this.names.map((_, at) => (sum += exp(-exponent * ln(at + 1))));
  }

  /** O(log keys). */
  sample(): string {
    const { prng, names, sums } = this;
    if (this.choice === 'uniform') return prng.pick(names);
    const sample = prng.next() * (sums.at(-1) ?? 0);
    let [low, high] = [0, sums.length - 1];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((sums[middle] ?? 0) <= sample) low = middle + 1;
      else high = middle;
    }
    return names[low] ?? '';
  }
}
