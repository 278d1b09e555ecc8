import assert from 'node:assert/strict';
import { standingOf } from '../../../../harness/results/standing.ts';
import { event, heal, read, resultsOf, write } from './runs.ts';

describe('a directed test whose situation did not arise', () => {
  const table = [
    ['missed', 'undecided', /no evidence: no attempt is known to have hit the leader/],
    ['stalled', 'undecided', /no evidence: an operation that prepares it did not succeed/],
    ['unfinished', 'undecided', /no evidence: the run ended before the test did/],
    ['no-failover', 'stuck', /needs a new leader/],
  ] as const;
  for (const [cause, standing, reason] of table)
    it(`is ${standing} if the cause is ${cause}, unless it found a violation`, () => {
      const steps = [write(1), heal, event('no-situation', { cause })];
      const results = resultsOf([...steps, read(1)]);
      assert.equal(standingOf(results), standing);
      assert.match(results.reasons[0]!, reason);
      assert.equal(standingOf(resultsOf([...steps, read(null)])), 'violated');
    });
});
