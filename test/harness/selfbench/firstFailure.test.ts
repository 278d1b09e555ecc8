import assert from 'node:assert/strict';
import { benchFirstFailure } from '../../../harness/selfbench/firstFailure/benchFirstFailure.ts';
import { casesOf } from '../../../harness/selfbench/firstFailure/cases.ts';
import { search, type Search } from '../../../harness/selfbench/firstFailure/search.ts';
import { bugTimeOf, geometricMeansOf, yieldsOf } from '../../../harness/selfbench/firstFailure/summary.ts';
import { firstFailureLines } from '../../../harness/selfbench/firstFailure/table.ts';
import { searchJobProgram } from '../../../harness/build/processes.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';
import { simProfiles } from '../../../harness/campaign/trials/profiles.ts';

/** A clock on which every seed takes 10 ms. */
function steadyClock(): () => number {
  let nowMs = 0;
  return () => (nowMs += 10);
}

function miss(cpuMs: number): Search {
  return { firstSeed: 1, seeds: 1, cpuMs, failure: null, profiles: { crash: { seeds: 1, cpuMs } } };
}

function find(cpuMs: number): Search {
  return { ...miss(cpuMs), failure: { seed: 1, profile: 'crash', kind: 'linearizable' } };
}

describe('bench:sim --first-failure', () => {
  it('gives every bug what it needs, and skips only one that no workload can trigger', () => {
    const { cases, skipped } = casesOf({});
    assert.deepEqual(cases.find(({ bug }) => bug === 'follower-read-without-index')?.options.set, [
      'proxy=on',
    ]);
    assert.deepEqual(
      skipped.map(({ bug }) => bug),
      ['lease-survives-transfer'],
    );
  });

  it('measures each profile under which a bug can act', () => {
    const { cases, skipped } = casesOf({ model: 'crdt', bug: 'counter-not-durable', profile: 'all' });
    assert.equal(cases.length + skipped.length, simProfiles.length);
    assert.ok(cases.some(({ options }) => options.profile === 'crash'));
    assert.ok(skipped.some(({ profile }) => profile === 'partition'));
  });

  it('rejects a selection with nothing to measure', () => {
    assert.throws(() => casesOf({ model: 'raft', bug: 'merge-adds' }), /unknown bug 'merge-adds'/);
    assert.throws(() => casesOf({ model: 'quorum', profile: 'members' }), /no membership changes/);
  });

  it('ends a search at the first failure, or when the budget is spent', () => {
    const options = { model: 'crdt', set: ['type=g-counter'], profile: 'partition', timeLimit: 1 };
    const task = { options, firstSeed: 4, budgetMs: 25 };
    const missed = search(task, steadyClock());
    assert.deepEqual([missed.failure, missed.profiles], [null, { partition: { seeds: 3, cpuMs: 30 } }]);
    const found = search({ ...task, options: { ...options, bug: 'merge-adds' } }, steadyClock());
    assert.deepEqual([found.failure?.seed, found.cpuMs], [4, 10]);
  });

  it('charges misses to the finds, and marks lower bounds', () => {
    const bugs = [
      bugTimeOf({ model: 'raft', bug: 'easy' }, [find(20), find(30), miss(150)]),
      bugTimeOf({ model: 'raft', bug: 'hard' }, [miss(200), miss(200)]),
    ];
    const totals = { geometricMeans: geometricMeansOf(bugs), profiles: yieldsOf(bugs) };
    const text = firstFailureLines({ starts: 3, budgetMs: 150, bugs, skipped: [], ...totals }).join('\n');
    assert.match(text, /raft easy +2\/3 +100 ms .* miss/);
    assert.match(text, /raft hard +0\/2 +> 400 ms/);
    assert.match(text, /crash +5 +600 ms +2 +3\.33/);
    assert.match(text, /geometric mean of 2 bugs: > 200 ms, with 1 never found/);
  });

  it('searches from each starting seed, and reports in a form that matches the schema', async () => {
    const summary = await benchFirstFailure({
      bug: 'merge-adds',
      profile: 'partition,slow',
      program: searchJobProgram,
      seed: 1,
      starts: 2,
      budgetMs: 1,
      signal: new AbortController().signal,
      onBug: () => undefined,
    });
    assert.deepEqual(schemaProblems('benchFirstFailure', summary), []);
    assert.deepEqual(
      summary.bugs.flatMap(({ searches }) =>
        searches.map(({ failure }) => `${failure?.profile} ${failure?.seed}`),
      ),
      ['partition 1', 'partition 1000004', 'slow 1', 'slow 1000004'],
    );
  }).timeout(60_000);
});
