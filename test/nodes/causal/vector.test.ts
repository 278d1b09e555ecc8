/** Vectors form a lattice, and their text form is lossless. */
import { covers, counterOf, joined, withEntry, type Vector } from '../../../nodes/kernel/vector.ts';
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { textOfVector, vectorOf, vectorPattern } from '../../../nodes/causal/vector.ts';

const runs = { numRuns: 300, seed: 7 };
const vector: fc.Arbitrary<Vector> = fc.dictionary(fc.integer({ min: 1, max: 12 }).map(String), fc.nat(4));

describe('causal vectors', () => {
  it('join to their least upper bound', async () => {
    await fc.assert(
      fc.property(vector, vector, vector, (a, b, c) => {
        const both = joined(a, b);
        assert(covers(both, a) && covers(both, b));
        assert.equal(covers(c, both), covers(c, a) && covers(c, b));
        assert.equal(textOfVector(both), textOfVector(joined(b, a)));
        assert.equal(textOfVector(joined(both, c)), textOfVector(joined(a, joined(b, c))));
        assert.equal(textOfVector(joined(a, a)), textOfVector(a));
      }),
      runs,
    );
  });

  it('cover each other exactly when they are equal', async () => {
    await fc.assert(
      fc.property(vector, vector, (a, b) => {
        assert.equal(covers(a, b) && covers(b, a), textOfVector(a) === textOfVector(b));
      }),
      runs,
    );
  });

  it('round-trip through text that matches the pattern', async () => {
    const pattern = new RegExp(vectorPattern);
    await fc.assert(
      fc.property(vector, (a) => {
        const text = textOfVector(a);
        assert(pattern.test(text), text);
        const back = vectorOf(text);
        assert(covers(back, a) && covers(a, back));
      }),
      runs,
    );
  });

  it('keep the larger of two entries for the same node', () => {
    assert.deepEqual(vectorOf('1:5,2:1,1:3'), { '1': 5, '2': 1 });
    assert.deepEqual(withEntry({ '1': 5 }, '2', 3), { '1': 5, '2': 3 });
    assert.equal(counterOf({ '1': 5 }, '9'), 0);
  });
});
