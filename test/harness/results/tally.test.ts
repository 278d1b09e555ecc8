/** How the results of seeds add up to the verdict of a campaign. */
import assert from 'node:assert/strict';
import type { CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { Tally, type Summary } from '../../../harness/campaign/trials/tally.ts';
import { trialOf, type Trial } from '../../../harness/campaign/trials/trial.ts';
import { seedFaults } from '../../../harness/results/evidence/campaign.ts';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import { judge } from '../../../harness/results/judge.ts';
import type { Simulated } from '../../../harness/simulator/simulation.ts';
import { english } from '../../english.ts';
import { event, heal, read, write } from './evidence/runs.ts';
import {
  noRecovery,
  outage,
  partition,
  readOnly,
  runs,
  sampled,
  seedPlan,
  silenceOf,
  working,
} from './recordedRuns.ts';

const { correct, stale, crashed, abandoned, noFault, noWrite, stuck, neverWorked } = runs;

function trialsOf(all: readonly Simulated[], options?: Partial<CampaignOptions>): readonly Trial[] {
  return all.map((run, at) => trialOf(seedPlan(options, at + 1), run));
}

function tallyOf(trials: readonly Trial[]): Tally {
  const tally = new Tally();
  for (const trial of trials) tally.add(trial);
  return tally;
}

/** Also asserts that the order of arrival does not matter. */
function summaryOf(all: readonly Simulated[], options?: Partial<CampaignOptions>): Summary {
  const trials = trialsOf(all, options);
  const summary = tallyOf(trials).summary();
  assert.equal(JSON.stringify(tallyOf(trials.toReversed()).summary()), JSON.stringify(summary));
  return summary;
}

describe('the verdict of a campaign', () => {
  const two = { faults: 'pause,partition' };
  const many = (count: number): Simulated[] => Array<Simulated>(count).fill(correct);
  const rows: readonly (readonly [string, readonly Simulated[], RegExp, Partial<CampaignOptions>?])[] = [
    ['every seed held', [correct, correct], /^true$/],
    ['one seed failed', [correct, stuck, stale], /^false$/],
    ['one seed did not recover', [correct, stuck], /^unknown$/],
    ['one seed was abandoned', [correct, abandoned], /^unknown$/],
    ['one seed was vacuous', [correct, noWrite], /^true$/],
    ['one seed had no fault', [correct, noFault], /^true$/],
    ['no seed ended', [], /^unknown no-end: .* stopped before any seed had ended$/],
    ['every seed was vacuous', [noWrite, noWrite], /^unknown no-success: .* half .* 0 of 2/],
    ['most seeds were vacuous', [correct, noWrite, noWrite], /^unknown no-success: .* half .* 1 of 3/],
    [
      'every seed with a fault was vacuous',
      [noWrite, noFault],
      /^unknown no-success: only seeds without a fault/,
    ],
    ['no fault was wanted', [noFault], /^true$/, { faults: 'none' }],
    ['no fault was injected', [noFault], /^unknown no-fault: no seed injected partition, pause:/, two],
    [
      'no fault applies',
      [noFault],
      /^unknown no-fault: .* survive flaky, partition, or has too few/,
      { nodes: 1, faults: 'partition,flaky' },
    ],
    ['four seeds missed a fault', many(4), /^true$/, two],
    ['five seeds missed a fault', many(5), /^unknown no-fault: no seed injected pause:/, two],
  ];
  for (const [name, all, expected, options] of rows)
    it(`is right if ${name}`, () => {
      const summary = summaryOf(all, options);
      const gaps = summary.gaps.map(({ code, text }) => `${code}: ${text}`);
      assert.match([summary.valid, ...gaps].join(' '), expected);
    });

  it('is unknown if one check of many ran out of time', () => {
    const plan = seedPlan({}, 9);
    const late = trialOf(plan, correct, judge(plan, correct, { budget: nodeBudget(-1), isBrief: true }));
    assert.equal(late.outcome, 'undecided');
    assert.equal(tallyOf([...trialsOf(many(4)), late]).summary().valid, 'unknown');
  });

  it('accepts the seeds of older shards, which do not list their faults', () => {
    const old = trialsOf([noFault]).map(({ faults: _, ...trial }) => trial);
    assert.equal(tallyOf(old).summary().valid, true);
  });

  it('expects only the faults of a profile that were scheduled, and never a message fault', () => {
    const plan = seedPlan();
    const faults = ['partition', 'pause', 'message'];
    const config = {
      ...plan.config,
      faults,
      schedule: [...plan.config.schedule, ...seedPlan({ faults: 'kill' }).config.schedule],
    };
    assert.deepEqual(seedFaults({ ...plan, config }, []).due, ['partition', 'pause']);
    assert.deepEqual(seedFaults({ ...plan, config, profileFaults: ['disk'] }, correct.history), {
      requested: ['disk'],
      planned: faults,
      due: ['partition'],
      injected: ['partition'],
    });
  });
});

describe('the summary of a campaign', () => {
  it('counts each seed once, and lists failures in seed order', () => {
    const all = [crashed, noWrite, stale, stuck, noWrite, correct, runs.staleAndInvariant];
    const { seeds, failures, unknown, vacuous, caveats } = summaryOf(all);
    assert.deepEqual([seeds, unknown, vacuous], [7, 1, 2]);
    assert.deepEqual(
      failures.map(({ seed, kind }) => `${seed} ${kind}`),
      ['1 crash', '3 linearizable', '7 election-safety'],
    );
    assert.equal(failures[0]!.explanation, 'n2 threw (at 500 ms)\n  at node.js:1');
    assert.match(failures[1]!.explanation, /read/);
    assert.match(caveats.join(), /^seed 2 had nothing to check: .* no write/);
    const tally = tallyOf(trialsOf(all));
    assert.deepEqual([tally.seeds, tally.failureCount], [7, 3]);
  });

  it('gives the reasons of the first seed without a verdict', () => {
    assert.equal(summaryOf([correct]).firstUnknown, null);
    assert.deepEqual(english(summaryOf([correct, abandoned, stuck]).firstUnknown), {
      seed: 2,
      profile: seedPlan({}, 2).simProfile.name,
      reason: 'a message loop',
      isAbandoned: true,
    });
    const { reason, ...rest } = english(summaryOf([neverWorked, abandoned]).firstUnknown!);
    assert.deepEqual(rest, { seed: 1, profile: seedPlan({}, 1).simProfile.name });
    assert.match(reason, /^too little to check: .*; no final read succeeded/);
  });

  it('sums operations and probes, and merges what the samples showed', () => {
    const { operations, probes, invariants, caveats } = summaryOf([
      {
        ...correct,
        probes: { votes: 1 },
        sampled: { ...sampled, invariants: ['log-matching'], warnings: ['b'] },
      },
      { ...correct, probes: { elections: 2, votes: 3 }, sampled: { ...sampled, warnings: ['a', 'b'] } },
    ]);
    assert.deepEqual(
      [operations, invariants, caveats],
      [46, ['election-safety', 'log-matching'], ['a', 'b']],
    );
    assert.equal(JSON.stringify(probes), '{"elections":2,"votes":4}');
    const plain = summaryOf([correct]);
    assert.deepEqual([plain.invariants, plain.caveats], [undefined, []]);
  });

  it('has a hash that depends on the trace of every seed', () => {
    const other = { ...correct, hash: '1' };
    const hashes = [
      [correct, correct],
      [correct, other],
      [other, correct],
    ].map((all) => summaryOf(all).hash);
    assert.equal(new Set(hashes).size, 3);
  });
});

describe('a seed with a silent node', () => {
  /** The seeds of `others` come first. */
  function summaryAmong(count: number, others: readonly Simulated[], repeated = correct): Summary {
    const [trial] = trialsOf([repeated]);
    const copies = Array.from({ length: count }, (_, at) => ({ ...trial!, seed: 10 + at }));
    return tallyOf([...trialsOf(others), ...copies].toReversed()).summary();
  }

  const rows = [
    ['is vacuous if it is an outage', 1, [outage()], [0, 1]],
    ['excuses no other seed', 20, [outage(), stuck], [1, 1]],
    ['is unknown without a fault', 20, [outage([write(1, { error: '500' }), heal, read(null)])], [1, 0]],
    ['is unknown if the others worked', 20, [outage([...working, partition, heal, read(1)])], [1, 0]],
    ['is unknown if the node ignores probes', 20, [outage(readOnly, {})], [1, 0]],
    ['is unknown if another node does', 20, [outage([silenceOf('n3'), ...readOnly])], [1, 0]],
    [
      'is unknown if the node does not recover',
      20,
      [outage([...readOnly, event('no-answer', { nodes: ['n2'] })])],
      [1, 0],
    ],
    ['is unknown if the cluster does not recover', 20, [outage([...readOnly, noRecovery])], [1, 0]],
  ] as const;
  for (const [name, passes, others, expected] of rows)
    it(name, () => {
      const { unknown, vacuous } = summaryAmong(passes, others);
      assert.deepEqual([unknown, vacuous], expected);
    });

  it('needs as many passes as there are seeds with nothing to check', () => {
    assert.equal(summaryAmong(3, [outage(), outage(), noWrite]).valid, true);
    assert.equal(summaryAmong(2, [outage(), outage(), noWrite]).valid, 'unknown');
  });

  it('is named if the campaign passes', () => {
    const summary = summaryAmong(40, [outage(), outage()]);
    assert.equal(summary.valid, true);
    assert.match(summary.caveats.join('\n'), /seed 1 had nothing to check: n2 never responded/);
  });

  it('is no evidence that a fault was survived', () => {
    const summary = summaryAmong(20, [outage()], noFault);
    assert.deepEqual([summary.valid, ...summary.gaps.map(({ code }) => code)], ['unknown', 'no-success']);
  });
});

describe('the warnings of the tests that open a campaign', () => {
  it('are those of the first test that has any', () => {
    const [seed] = trialsOf([correct]);
    const tests = [[], ['first'], ['second']].map((caveats, at) => ({
      ...seed,
      test: `test-${at}`,
      caveats,
    }));
    const { caveats } = english(tallyOf([...tests, seed]).summary());
    assert.deepEqual([caveats.includes('first'), caveats.includes('second')], [true, false]);
  });
});
