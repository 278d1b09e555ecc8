/** The leader's progress for a follower (§3.5): 0 ≤ match < next, whatever arrives in any order. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { Progress } from '../../../nodes/raft/progress.ts';

/** A follower that has acknowledged everything up to `match`. */
function replicating(match: number): Progress {
  const progress = new Progress(match + 1, 0);
  progress.acknowledged(match);
  return progress;
}

describe('raft progress', () => {
  it('probes with one message at a time, then pipelines', () => {
    const progress = new Progress(5, 0);
    progress.sent(3);
    assert.deepEqual([progress.maySendEntries, progress.next], [false, 5]);
    progress.acknowledged(7);
    assert.deepEqual([progress.maySendEntries, progress.match, progress.next], [true, 7, 8]);
    progress.sent(2);
    assert.deepEqual([progress.maySendEntries, progress.match, progress.next], [true, 7, 10]);
  });

  it('stops at a full window, and resumes as acknowledgements arrive', () => {
    const progress = replicating(0);
    for (let message = 0; message < 8; message++) progress.sent(1);
    assert.equal(progress.maySendEntries, false);
    progress.acknowledged(3);
    assert.equal(progress.maySendEntries, true);
  });

  it('backs up to where the logs may match, but never below the match index', () => {
    const progress = replicating(4);
    progress.sent(6);
    assert.equal(progress.rejected(10, 7), true);
    assert.equal(progress.next, 8);
    assert.equal(progress.rejected(7, 2), true);
    assert.equal(progress.next, 5);
  });

  it("always backs up after a rejection, even if the follower's hint does not", () => {
    const progress = new Progress(9, 0);
    progress.rejected(8, 8);
    assert.equal(progress.next, 8);
  });

  it('ignores late rejections and late acknowledgements', () => {
    const progress = replicating(4);
    assert.equal(progress.rejected(3, 1), false);
    progress.acknowledged(2);
    assert.deepEqual([progress.match, progress.next], [4, 5]);
    progress.rejected(9, 6);
    assert.equal(progress.rejected(9, 6), false, 'it rejects an earlier probe');
  });

  it('keeps match below next under any sequence of events', async () => {
    const event = fc.oneof(
      fc.record({ type: fc.constant('sent' as const), count: fc.integer({ min: 1, max: 5 }) }),
      fc.record({ type: fc.constant('acknowledged' as const), match: fc.integer({ min: 0, max: 30 }) }),
      fc.record({
        type: fc.constant('rejected' as const),
        previous: fc.integer({ min: 0, max: 30 }),
        possible: fc.integer({ min: 0, max: 30 }),
      }),
      fc.record({ type: fc.constant('retry' as const) }),
      fc.record({ type: fc.constant('installed' as const), index: fc.integer({ min: 0, max: 30 }) }),
    );
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 20 }), fc.array(event, { maxLength: 40 }), (next, events) => {
        const progress = new Progress(next, 0);
        for (const one of events) {
          const { match } = progress;
          if (one.type === 'sent' && progress.maySendEntries) progress.sent(one.count);
          if (one.type === 'acknowledged') progress.acknowledged(one.match);
          if (one.type === 'rejected') progress.rejected(one.previous, one.possible);
          if (one.type === 'retry') progress.retryProbe();
          if (one.type === 'installed') progress.installed(one.index);
          assert(match <= progress.match, 'match never goes back');
          assert(0 <= progress.match && progress.match < progress.next);
        }
      }),
      { seed: 1, numRuns: 500 },
    );
  });
});
