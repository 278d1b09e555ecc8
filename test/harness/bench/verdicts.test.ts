import assert from 'node:assert/strict';
import { checkProbes } from '../../../harness/bench/verdicts.ts';
import { measured } from './plan/measured.ts';
import { english } from '../../english.ts';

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

  it('is a violation after a single stale probe if linearizability is claimed', () => {
    const { verdict } = checkProbes(probed(3999 / 4000), ['linearizable']);
    assert.deepEqual(english(verdict), {
      valid: false,
      linearizable: false,
      runs: 1,
      why: '1 of 4000 reads was stale 1 ms after a write was acknowledged',
    });
  });

  it('is valid if every probe was fresh or the claim is weaker', () => {
    assert.equal(checkProbes(probed(1), ['linearizable']).verdict.valid, true);
    assert.equal(checkProbes(probed(0.5), ['convergence']).verdict.valid, true);
  });

  it('is not linearizable after a stale probe, whatever the claim', () => {
    const { linearizable, why } = checkProbes(probed(0.5), ['convergence']).verdict;
    assert.deepEqual(
      [linearizable, why],
      [false, '2000 of 4000 reads were stale 1 ms after a write was acknowledged'],
    );
    assert.notEqual(checkProbes(probed(1), ['convergence']).verdict.linearizable, false);
  });
});
