/** Seeded randomness is reproducible, and streams are independent. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import seedrandom from 'seedrandom';
import { nodeId } from '../../../harness/base/ids.ts';
import { corePrng, createPrng, type Prng } from '../../../harness/base/prng.ts';
import { byText } from '../../../harness/base/byText.ts';

const draws = (prng: Prng, count = 20): number[] => Array.from({ length: count }, () => prng.next());

describe('the PRNG', () => {
  it('produces the same pinned sequence for the same seed and fork path', () => {
    assert.deepEqual(draws(createPrng(42).fork('a').fork('b')), draws(createPrng('42').fork('a').fork('b')));
    // Pinned: a change of the generator would silently change what every saved seed means.
    assert.deepEqual(
      [
        createPrng(42).next(),
        createPrng(42).fork('nemesis').int(0, 1000),
        createPrng(42).shuffle([1, 2, 3, 4, 5]),
      ],
      [0.6848634963389486, 609, [2, 1, 5, 3, 4]],
    );
  });

  it('matches Alea', async () => {
    await fc.assert(
      fc.property(fc.string(), (seed) => {
        const alea = seedrandom.alea(seed);
        assert.deepEqual(
          draws(createPrng(seed)),
          Array.from({ length: 20 }, () => alea()),
        );
      }),
      { seed: 5 },
    );
  });

  it('forks are unaffected by the use of other streams', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.string(), fc.nat(20), fc.nat(20), (seed, name, before, sibling) => {
        const untouched = draws(createPrng(seed).fork(name));
        const parent = createPrng(seed);
        draws(parent, before);
        draws(parent.fork(`${name}'`), sibling);
        assert.deepEqual(draws(parent.fork(name)), untouched);
      }),
      { seed: 4 },
    );
  });

  it('forks with different names or parents differ', () => {
    const first = ['', 'a', 'b', 'a/b', 'b/a'].map((path) =>
      path
        .split('/')
        .reduce((prng, name) => (name === '' ? prng : prng.fork(name)), createPrng(1))
        .next(),
    );
    assert.equal(new Set(first).size, first.length);
  });

  it('gives each node and each incarnation a stream of its own', () => {
    const first = [1, 2, 3].flatMap((node) => [1, 2].map((life) => corePrng(7, nodeId(node), life).next()));
    assert.equal(new Set(first).size, first.length);
  });

  it('int stays in its range and reaches both ends; chance and pick follow their odds', () => {
    const prng = createPrng('odds');
    const ints = Array.from({ length: 2000 }, () => prng.int(-2, 3));
    assert.deepEqual(
      [...new Set(ints)].sort((a, b) => a - b),
      [-2, -1, 0, 1, 2],
    );
    const hits = Array.from({ length: 10_000 }, () => prng.chance(0.3)).filter(Boolean).length;
    assert(hits > 2800 && hits < 3200, `${hits} of 10000 at 0.3`);
    const picked = Array.from({ length: 300 }, () => prng.pick(['x', 'y']));
    assert.equal(new Set(picked).size, 2);
    assert.throws(() => prng.pick([]), RangeError);
  });

  it('shuffle preserves the items and its argument, and can put any item in any position', () => {
    const prng = createPrng('shuffle');
    const items = Object.freeze([0, 1, 2, 3]);
    const seen = new Set<string>();
    for (let round = 0; round < 300; round++) {
      const shuffled = prng.shuffle(items);
      assert.deepEqual([...shuffled].sort(byText), items);
      shuffled.forEach((item, at) => seen.add(`${item}@${at}`));
    }
    assert.equal(seen.size, 16);
  });
});
