import assert from 'node:assert/strict';
import { checkProbes } from '../../../harness/bench/verdicts.ts';
import { measured } from './plan/measured.ts';

describe('the verdict on a system', () => {
  const probed = (fresh: number) =>
    measured({
      staleness: {
        fresh: [1, fresh].map((share, afterMs) => ({
          afterMs,
          reads: 4000,
          fresh: share,
          low: share,
          high: share,
          predicted: 1,
        })),
        freshAfterMs: { measured: null, predicted: null },
        versions: [],
        excluded: 0,
      },
    });

  it('counts a single stale probe where a register is claimed', () => {
    const { verdict } = checkProbes(probed(3999 / 4000), ['linearizable']);
    assert.deepEqual(verdict, {
      valid: false,
      linearizable: false,
      runs: 1,
      why: '1 of 4000 reads were stale 1 ms after a write was acknowledged',
    });
  });

  it('stays as it is where every read was fresh, or less is claimed', () => {
    assert.equal(checkProbes(probed(1), ['linearizable']).verdict.valid, true);
    assert.equal(checkProbes(probed(0.5), ['convergence']).verdict.valid, true);
  });
});
