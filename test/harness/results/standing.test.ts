import assert from 'node:assert/strict';
import type { GapCode, GapOwner } from '../../../harness/contract/results.ts';
import { ownerOf, standingOfGap, type Standing } from '../../../harness/results/standing.ts';

describe('a gap in the evidence', () => {
  const table: Readonly<Record<GapCode, readonly [GapOwner, Standing]>> = {
    'no-end': ['setup', 'abandoned'],
    'no-success': ['program', 'vacuous'],
    'no-final': ['program', 'stuck'],
    'unread-replies': ['setup', 'undecided'],
    'no-read': ['program', 'unresponsive'],
    'no-write': ['program', 'stuck'],
    'no-restart': ['program', 'stuck'],
    'no-response': ['program', 'unresponsive'],
    unsettled: ['setup', 'undecided'],
    disturbed: ['setup', 'undecided'],
    'no-fault': ['setup', 'undecided'],
    'no-situation': ['setup', 'undecided'],
    'no-failover': ['program', 'stuck'],
  };
  for (const [code, [owner, standing]] of Object.entries(table))
    it(`leaves a run ${standing} if it is ${code}`, () => {
      const gap = { code: code as GapCode, text: '' };
      assert.deepEqual([ownerOf(gap), standingOfGap(gap)], [owner, standing]);
    });

  it('does not count against the program if it names another owner', () => {
    assert.equal(standingOfGap({ code: 'no-write', text: '', owner: 'setup' }), 'undecided');
  });
});
