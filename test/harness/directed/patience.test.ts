import assert from 'node:assert/strict';
import { Patience } from '../../../harness/directed/patience.ts';

describe('the wait for an election timeout', () => {
  it('is not shortened by a later operation that finds a leader at once', () => {
    const patience = new Patience({ hasLeader: true, pace: undefined, settling: undefined });
    for (const tookMs of [3000, 5])
      patience.onEnd({ ask: 'read', at: 'others', expect: 'eventually' }, tookMs, true);
    assert.equal(patience.durationMsOf({ wait: 'timeout' }), 7500);
  });
});
