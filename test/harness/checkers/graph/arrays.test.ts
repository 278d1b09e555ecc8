import assert from 'node:assert/strict';
import { arrayOf, resized, zeros } from '../../../../harness/checkers/graph/arrays.ts';

describe('pooled arrays', () => {
  it('start zeroed and never overlap, for any length', () => {
    const arrays = Array.from({ length: 3000 }, (_, at) => zeros((at * 37) % 1500));
    for (const [at, array] of arrays.entries()) {
      assert.equal(array.length, (at * 37) % 1500);
      assert.ok(array.every((number) => number === 0));
      array.fill(at + 1);
    }
    for (const [at, array] of arrays.entries()) assert.ok(array.every((number) => number === at + 1));
  });

  it('can be copied from a list, padded with zeros and truncated', () => {
    assert.deepEqual([...arrayOf([3, -1, 2])], [3, -1, 2]);
    assert.deepEqual([...resized(arrayOf([3, -1, 2]), 5)], [3, -1, 2, 0, 0]);
    assert.deepEqual([...resized(arrayOf([3, -1, 2]), 2)], [3, -1]);
  });
});
