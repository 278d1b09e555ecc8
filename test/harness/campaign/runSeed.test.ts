import assert from 'node:assert/strict';
import { campaignOf, withDefaults } from '../../../harness/campaign/campaign.ts';
import { runSeed } from '../../../harness/campaign/runSeed.ts';
import type { SimSubject } from '../../../harness/campaign/serve.ts';
import { simulatePlan } from '../../../harness/campaign/trials/trial.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';

const options = withDefaults({ model: 'raft', profile: 'partition', timeLimit: 1 });
const reference = campaignOf(options);

/** A program that crashes with the given words in each seed. The runs of the `unsteady` seeds all differ. */
function programThatCrashes(words: readonly string[], unsteady: readonly number[] = []) {
  const runs: number[] = [];
  const subject: SimSubject = {
    campaign: { ...reference, target: { ...reference.target, isSimulatable: false } },
    options,
    simulate({ config: { seed } }) {
      runs.push(seed);
      const hash = unsteady.includes(seed) ? `run ${runs.length}` : 'steady';
      const failure = { kind: 'crash', node: 'n1', timeNs: 0, explanation: words[seed]! } as const;
      return { ...simulatePlan(planTrial(reference, seed)), hash, failure };
    },
  };
  return { subject, runs };
}

async function kindsIn(subject: SimSubject, seeds: readonly number[]) {
  const repeatedKinds = new Set<string>();
  const kinds = [];
  for (const seed of seeds) kinds.push((await runSeed(subject, seed, [], repeatedKinds)).kind);
  return kinds;
}

describe('a failing seed of a program', () => {
  it('runs again only if it is the first of its kind', async () => {
    const { subject, runs } = programThatCrashes(['no entry 7', 'no entry 12', 'no leader']);
    assert.deepEqual(await kindsIn(subject, [0, 1, 2]), ['crash', 'crash', 'crash']);
    assert.deepEqual(runs, [0, 0, 1, 2, 2]);
  });

  it('does not vouch for its kind if it did not repeat', async () => {
    const { subject, runs } = programThatCrashes(['no leader', 'no leader', 'no leader'], [0, 1]);
    assert.deepEqual(await kindsIn(subject, [0, 1, 2]), ['nondeterminism', 'nondeterminism', 'crash']);
    assert.deepEqual(runs, [0, 0, 1, 1, 2, 2]);
  });

  it('always runs again outside a search', async () => {
    const { subject, runs } = programThatCrashes(['no leader', 'no leader']);
    for (const seed of [0, 1]) await runSeed(subject, seed);
    assert.deepEqual(runs, [0, 0, 1, 1]);
  });
});
