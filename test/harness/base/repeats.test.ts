import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { foldRepeats } from '../../../harness/base/repeats.ts';

describe('foldRepeats', () => {
  it('loses nothing', async () => {
    const unfolds = fc.property(fc.array(fc.constantFrom('a', 'b', 'c'), { size: 'medium' }), (letters) => {
      const blocks = foldRepeats(letters, String).map(({ items, times }) => items.join('').repeat(times));
      assert.equal(blocks.join(''), letters.join(''));
    });
    await fc.assert(unfolds, { seed: 1 });
  });

  it('keeps the last occurrence of the longest repetition', () => {
    assert.deepEqual(
      foldRepeats('x a a b a a b A A B'.split(' '), (letter) => letter.toLowerCase()),
      [
        { items: ['x'], times: 1 },
        { items: ['A', 'A', 'B'], times: 3 },
      ],
    );
  });
});
