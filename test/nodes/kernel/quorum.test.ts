import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { majority, highestReachedBy } from '../../../nodes/kernel/quorum.ts';

describe('quorums', () => {
  it('any two majorities share a member', () => {
    for (let members = 1; members <= 9; members++) {
      assert(2 * majority(members) > members);
      assert(2 * (majority(members) - 1) <= members, 'a majority is minimal');
    }
  });

  it('the highest value reached by a quorum matches a brute-force count', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 0, max: 12 }), { minLength: 1, maxLength: 9 }), (values) => {
        const quorum = majority(values.length);
        const reached = highestReachedBy(quorum, [...values]);
        const count = (bound: number): number => values.filter((value) => value >= bound).length;
        assert(count(reached) >= quorum, 'a quorum has reached it');
        assert(count(reached + 1) < quorum, 'no quorum has reached a higher value');
      }),
      { seed: 1, numRuns: 500 },
    );
  });

  it('an empty cluster reaches no value', () => {
    assert.equal(highestReachedBy(majority(0), []), Number.NEGATIVE_INFINITY);
  });
});
