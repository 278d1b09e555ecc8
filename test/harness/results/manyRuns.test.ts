/** The laws of the rule from many runs to one verdict. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { withDefaults } from '../../../harness/campaign/campaign.ts';
import { replaySummary } from '../../../harness/campaign/replay/summary.ts';
import { mergeShards } from '../../../harness/campaign/shards.ts';
import { upgradeTrial } from '../../../harness/campaign/stored/shardTrial.ts';
import type { Trial } from '../../../harness/campaign/trials/trial.ts';
import {
  runOutcomes,
  totalsOf,
  verdictOfRuns,
  type CountedRun,
  type RunOutcome,
} from '../../../harness/results/manyRuns.ts';

const outcome = fc.oneof(
  { arbitrary: fc.constant('passed' as const), weight: 3 },
  { arbitrary: fc.constantFrom(...runOutcomes), weight: 2 },
);
const run = fc
  .record({ outcome, requested: fc.subarray(['kill', 'pause']), took: fc.nat(2), seen: fc.nat(1) })
  .map(({ outcome, requested, took, seen }): CountedRun => ({
    outcome,
    faults: { requested, planned: requested, due: requested, injected: requested.slice(0, took) },
    ledger: { 'update-seen': [{ seen, due: 1 }] },
  }));
const runs = fc.array(run, { minLength: 1, maxLength: 12 });
const share = fc.constantFrom(0, 0.1, 1 / 3, 0.9);
const settings = { seed: 1, numRuns: 500 };

const verdictOf = (all: readonly CountedRun[], setAside = 0) => verdictOfRuns(totalsOf(all), setAside);
const rankOf = ({ valid }: { valid: boolean | string }) => [true, 'unknown', false].indexOf(valid);
const worseThan = (one: RunOutcome) => runOutcomes.slice(runOutcomes.indexOf(one) + 1);

function trialOf(counted: object, seed: number): Trial {
  const fields = { profile: '', kind: null, explanation: '', unknown: null, vacuous: false };
  return { ...fields, seed, operations: 1, hash: '', probes: {}, ...counted } as Trial;
}

function merged(parts: readonly (readonly Trial[])[]) {
  const common = {
    of: parts.length,
    release: '',
    flags: withDefaults({}),
    seeds: { first: 0, count: parts.flat().length },
  };
  return mergeShards(
    parts.map((trials, at) => ({ seedsPerMinute: 1, shard: { ...common, number: at + 1, trials } })),
  );
}

describe('the verdict of many runs', () => {
  it('never improves with a worse run', async () => {
    const law = fc.property(run, runs, share, (first, others, setAside) => {
      const before = verdictOf([first, ...others], setAside);
      for (const worse of worseThan(first.outcome))
        assert(rankOf(verdictOf([{ ...first, outcome: worse }, ...others], setAside)) >= rankOf(before));
      if (before.hasStoppedServing)
        assert(verdictOf([{ ...first, outcome: 'stuck' }, ...others], setAside).hasStoppedServing);
    });
    await fc.assert(law, settings);
  });

  it('depends on neither order nor shards', async () => {
    const orders = runs.chain((all) =>
      fc.tuple(fc.constant(all), fc.shuffledSubarray(all, { minLength: all.length })),
    );
    const law = fc.property(orders, share, fc.nat(12), ([all, shuffled], setAside, cut) => {
      assert.deepEqual(verdictOf(shuffled, setAside), verdictOf(all, setAside));
      const trials = shuffled.map(trialOf);
      const { valid, gaps } = merged([trials.slice(cut), trials.slice(0, cut)]);
      assert.deepEqual([valid, gaps], [verdictOf(all).valid, verdictOf(all).gaps]);
    });
    await fc.assert(law, settings);
  });

  it('passes only with half of the runs checked, one of them under a requested fault', async () => {
    let passes = 0;
    const law = fc.property(runs, share, (all, setAside) => {
      const { valid, hasStoppedServing } = verdictOf(all, setAside);
      assert.equal(
        valid === false,
        all.some((one) => one.outcome === 'failed'),
      );
      if (valid !== true) return;
      passes++;
      const checked = all.filter((one) => one.outcome === 'passed');
      assert(2 * checked.length >= all.length && !hasStoppedServing);
      if (all.some(({ faults }) => faults!.requested.length > 0))
        assert(checked.some(({ faults }) => faults!.injected.length > 0));
      if (setAside === 0) assert(all.every((one) => ['passed', 'vacuous', 'unserved'].includes(one.outcome)));
    });
    await fc.assert(law, settings);
    assert(passes > 50, `only ${passes} draws passed`);
  });

  it('reads the flags of earlier shards', () => {
    const verdictWith = (...others: object[]) =>
      merged([[{}, ...others].map(trialOf).map(upgradeTrial)]).valid;
    assert.equal(verdictWith({ vacuous: true }), true);
    assert.equal(verdictWith({ unknown: 'silent', seemsOutage: true }), true);
    assert.equal(verdictWith({ vacuous: true }, { unknown: 'silent', seemsOutage: true }), 'unknown');
    assert.equal(verdictWith({ unknown: 'out of time' }), 'unknown');
    assert.equal(verdictWith({ kind: 'crash' }), false);
  });
});

describe('the verdict of a replay', () => {
  const stages = ['scenario', 'timings', 'seed', 'seed-timings'] as const;
  const sizes = [1, 6, 1, 2];
  const replayOf = (outcomes: readonly RunOutcome[], hasFinalReads = true) =>
    replaySummary(
      outcomes.map((outcome, at) => ({
        what: stages[at]!,
        trials: Array<Trial>(sizes[at]!).fill(trialOf({ outcome }, 1)),
      })),
      false,
      hasFinalReads,
    );

  const rows = [
    ['a fixed program refuses the shrunk steps', ['vacuous', 'vacuous', 'passed', 'passed'], true],
    ['other timings miss the situation', ['passed', 'missed'], true],
    ['the program now serves in only one run', ['vacuous', 'vacuous', 'passed', 'unserved'], 'unknown'],
    ['it now hangs at most timings', ['passed', 'stuck', 'passed', 'passed'], 'unknown'],
    ['a check ran out of time', ['passed', 'passed', 'passed', 'undecided'], 'unknown'],
  ] as const;
  for (const [title, outcomes, valid] of rows)
    it(`is ${valid} if ${title}`, () => assert.equal(replayOf(outcomes).valid, valid));

  it('never improves with a run that no longer passes', async () => {
    const four = fc.array(outcome, { minLength: 4, maxLength: 4 });
    const law = fc.property(four, fc.nat(3), fc.boolean(), (all, at, hasFinalReads) => {
      assert(rankOf(replayOf(all, hasFinalReads)) >= rankOf(replayOf(all.with(at, 'passed'), hasFinalReads)));
    });
    await fc.assert(law, settings);
  });
});
