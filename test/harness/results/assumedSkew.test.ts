import assert from 'node:assert/strict';
import type { Manifest } from '../../../harness/contract/submission.ts';
import { defaultConfig } from '../run/defaultConfig.ts';
import { read, resultsOf, write } from './evidence/runs.ts';

interface Skew {
  readonly params?: { readonly isAdded: true };
  readonly defaultFaults?: readonly string[];
  readonly fields?: Partial<Manifest>;
}

function staleReadUnder({ params, defaultFaults, fields }: Skew) {
  const manifest = { name: 'a', model: 'raft', run: ['node'], ...fields };
  const schedule = [{ id: 0, fault: 'clock', atMs: 0, durationMs: 100, seed: '1', params: params ?? {} }];
  const config = { ...defaultConfig, faults: ['clock'], schedule, submission: { folder: '.', manifest } };
  return resultsOf([write(1), write(2), read(1)], { config, defaultFaults });
}

describe('a violation under skewed clocks', () => {
  const added = { params: { isAdded: true } } as const;

  for (const [how, skew] of Object.entries({ added, drawn: { defaultFaults: ['clock'] } }))
    it(`is unknown if Ordeal has ${how} the skew without a claim`, () => {
      const { valid, gaps, checkers } = staleReadUnder(skew);
      assert.equal(valid, 'unknown');
      assert.deepEqual(gaps?.[0]?.toState, [{ place: '', line: '"survivesClockSkew": true' }]);
      assert.equal(checkers['linearizable']?.anomalies.length, 1);
    });

  it('stands if the manifest makes the claim', () => {
    assert.equal(staleReadUnder({ ...added, fields: { survivesClockSkew: true } }).valid, false);
  });

  it('stands if the user asked for the skew', () => {
    assert.equal(staleReadUnder({}).valid, false);
  });
});
