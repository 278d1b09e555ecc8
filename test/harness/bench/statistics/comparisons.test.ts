/** Significance tests for differences between runs. */
import assert from 'node:assert/strict';
import { comparisonsOf, type Compared } from '../../../../harness/bench/statistics/comparisons.ts';
import { holm } from '../../../../harness/bench/statistics/holm.ts';
import { median } from '../../../../harness/base/median.ts';
import { signFlips } from '../../../../harness/bench/statistics/signFlips.ts';
import { createPrng } from '../../../../harness/base/prng.ts';

/** By enumeration: the share of flips whose sum is at least as far from zero. */
function plainSignFlips(differences: readonly number[]): number {
  const sumsOf = ([first, ...rest]: readonly number[]): number[] =>
    first === undefined ? [0] : sumsOf(rest).flatMap((sum) => [sum + first, sum - first]);
  const sums = sumsOf(differences).map(Math.abs);
  return sums.filter((sum) => sum >= (sums[0] ?? NaN)).length / sums.length;
}

const prng = createPrng('comparisons');
const someDifferences = Array.from({ length: 60 }, () => {
  const shift = prng.int(-9, 10);
  return Array.from({ length: prng.int(6, 11) }, () => prng.int(-10, 11) + shift);
});

describe('the sign-flip test', () => {
  it('reproduces Fisher’s result for Darwin’s plants (The Design of Experiments, §21)', () => {
    const darwin = [49, -67, 8, 16, 6, 23, 28, 41, 14, 29, 56, 24, 75, 60, -48];
    assert.equal(signFlips(darwin).p, 1726 / 2 ** 15);
  });

  it('agrees with enumerating all flips', () => {
    for (const differences of someDifferences)
      assert.equal(signFlips(differences).p, plainSignFlips(differences), String(differences));
  });

  it('has a confidence interval of exactly the shifts that it does not reject', () => {
    for (const differences of someDifferences) {
      const { low, high } = signFlips(differences);
      const pIfShiftedBy = (shift: number): number => plainSignFlips(differences.map((it) => it - shift));
      const near = 1e-6;
      assert(pIfShiftedBy(low - near) <= 0.05 && pIfShiftedBy(low + near) > 0.05, String(differences));
      assert(pIfShiftedBy(high + near) <= 0.05 && pIfShiftedBy(high - near) > 0.05, String(differences));
    }
  });

  it('throws for too few or too many pairs', () => {
    for (const length of [5, 21])
      assert.throws(() => signFlips(Array.from({ length }, () => 1)), /needs 6 to 20/);
  });
});

describe('Holm’s correction', () => {
  it('agrees with R’s p.adjust', () => {
    assert.deepEqual(
      holm([0.01, 0.04, 0.03, 0.005]).map((p) => Number(p.toFixed(9))),
      [0.03, 0.06, 0.06, 0.02],
    );
    assert.deepEqual(holm([0.5, 0.9]), [1, 1]);
    assert.deepEqual(holm([]), []);
  });
});

describe('the median', () => {
  it('is the mean of the middle two for an even count', () => {
    assert.deepEqual([median([10, 2, 1, 3]), median([3, 10, 1])], [2.5, 3]);
    assert.throws(() => median([]), RangeError);
  });
});

describe('comparisons', () => {
  const subject = (name: string, p50s: readonly (number | null)[]): Compared => ({
    name,
    runs: p50s.map((p50, block) => ({ block, all: { p50, p90: null, p99: null } })),
  });
  const slowly = [5, 9, 5, 7, 6, 8, 5, 9];

  it('find a difference that is smaller than the noise between blocks', () => {
    const [found, ...others] = comparisonsOf([
      subject('a', slowly),
      subject(
        'b',
        slowly.map((ms, block) => ms + 0.5 + block / 100),
      ),
    ]);
    assert(found);
    // The sixth subset mean from either end: (0.50 + 0.51 + 0.53) / 3, and (0.57 + 0.56 + 0.54) / 3.
    const { low, high, ...rest } = found;
    assert.deepEqual([low.toFixed(5), high.toFixed(5)], ['0.51333', '0.55667']);
    const expected = { a: 'a', b: 'b', figure: 'p50', differenceMs: 0.535, pairs: 8 };
    assert.deepEqual(rest, { ...expected, p: 2 / 256, isSignificant: true });
    assert.deepEqual(others, []);
  });

  it('find none where signs are mixed', () => {
    const mixed = slowly.map((ms, block) => ms + (block % 2 === 0 ? 0.5 : -0.4));
    const [found] = comparisonsOf([subject('a', slowly), subject('b', mixed)]);
    assert.equal(found?.isSignificant, false);
    assert(found.low < 0 && found.high > 0);
  });

  it('pair runs by block, and are omitted with fewer than six pairs', () => {
    const reversed = { name: 'b', runs: subject('b', slowly).runs.toReversed() };
    const [found] = comparisonsOf([subject('a', slowly), reversed]);
    assert.deepEqual([found?.low, found?.high, found?.p], [0, 0, 1]);
    const withGaps = slowly.map((ms, block) => (block < 3 ? null : ms));
    assert.deepEqual(comparisonsOf([subject('a', slowly), subject('b', withGaps)]), []);
  });

  it('are limited to six, all of which can be significant', () => {
    for (const count of [2, 3, 4, 5, 7, 12]) {
      const subjects = Array.from({ length: count }, (_, at) =>
        subject(
          `s${at}`,
          slowly.map((ms) => ms + at),
        ),
      );
      const found = comparisonsOf(subjects);
      assert.equal(found.length, [0, 0, 1, 3, 6, 4, 0, 6][count] ?? 6, `${count} subjects`);
      assert(found.every(({ isSignificant }) => isSignificant));
    }
  });
});
