/** Merging the runs of one subject on real processes. */
import assert from 'node:assert/strict';
import { mergedVersions } from '../../../../harness/bench/plan/realResults.ts';

describe('the results of several runs', () => {
  it('merge their read counts by version lag', () => {
    // First run: 90 current reads and 10 one version behind. Second run: 50 current and 50 three behind.
    const first = [
      { behind: 0, share: 0.9, reads: 90 },
      { behind: 1, share: 1, reads: 100 },
    ];
    const second = [
      { behind: 0, share: 0.5, reads: 50 },
      { behind: 3, share: 1, reads: 100 },
    ];
    assert.deepEqual(
      mergedVersions([
        { shares: first, excluded: 2 },
        { shares: second, excluded: 3 },
      ]),
      {
        shares: [
          { behind: 0, share: 0.7, reads: 140 },
          { behind: 1, share: 0.75, reads: 150 },
          { behind: 3, share: 1, reads: 200 },
        ],
        excluded: 5,
      },
    );
    assert.deepEqual(mergedVersions([]), { shares: [], excluded: 0 });
  });
});
