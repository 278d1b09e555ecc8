/** Compares subset sums with an enumeration of all subsets. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { subsetSums } from '../../../../harness/checkers/objects/subsetSums.ts';

describe('subset sums', () => {
  it('are exactly the sums of the subsets', async () => {
    const amount = fc.integer({ min: -12, max: 12 });
    await fc.assert(
      fc.property(amount, fc.array(amount, { maxLength: 7 }), (base, amounts) => {
        const sums = amounts.reduce((all, each) => [...all, ...all.map((sum) => sum + each)], [base]);
        const listed = subsetSums(base, amounts)?.flatMap(([least, most]) =>
          Array.from({ length: most - least + 1 }, (_, at) => least + at),
        );
        assert.deepEqual(
          listed,
          [...new Set(sums)].sort((a, b) => a - b),
        );
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  it('are not listed if there are exponentially many', () => {
    assert.equal(
      subsetSums(
        0,
        Array.from({ length: 40 }, (_, at) => 2 ** (at + 1)),
      ),
      undefined,
    );
  });
});
