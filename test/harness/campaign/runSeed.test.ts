import assert from 'node:assert/strict';
import { campaignOf, withDefaults } from '../../../harness/campaign/campaign.ts';
import { RepeatedFailures } from '../../../harness/campaign/repeatedFailures.ts';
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
  const earlier = new RepeatedFailures();
  const kinds = [];
  for (const seed of seeds) kinds.push((await runSeed(subject, seed, [], earlier)).kind);
  return kinds;
}

describe('a failing seed of a program', () => {
  const seedsUpTo = (count: number): number[] => [...Array(count).keys()];
  const twice = (runs: readonly number[]): number[] => runs.filter((seed, at) => runs[at - 1] === seed);

  it('runs again only if a summary may show it', async () => {
    const words = [
      ...seedsUpTo(7).map((index) => `no entry ${index}`),
      'no leader',
      'no leader',
      'no leader',
    ];
    const { subject, runs } = programThatCrashes(words);
    assert.deepEqual(await kindsIn(subject, seedsUpTo(10)), Array(10).fill('crash'));
    assert.deepEqual(twice(runs), [0, 1, 2, 3, 4, 7, 8]);
  });

  it('covers no later one if it did not repeat', async () => {
    const { subject, runs } = programThatCrashes(Array<string>(7).fill('no leader'), [0, 1, 2, 3, 4, 6]);
    assert.deepEqual(await kindsIn(subject, seedsUpTo(7)), Array(7).fill('crash'));
    assert.deepEqual(twice(runs), seedsUpTo(7));
  });

  it('keeps its failure if it did not repeat, and gets a caveat', async () => {
    const { subject } = programThatCrashes(['no leader', 'no leader'], [1]);
    const [steady, unsteady] = [await runSeed(subject, 0), await runSeed(subject, 1)];
    assert.deepEqual([steady.isUnrepeated, unsteady.isUnrepeated], [undefined, true]);
    assert.equal(unsteady.explanation, steady.explanation);
    assert.match(unsteady.caveats![0]!, /did not repeat/);
  });

  it('always runs again outside a search', async () => {
    const { subject, runs } = programThatCrashes(Array<string>(7).fill('no leader'));
    for (const seed of seedsUpTo(7)) await runSeed(subject, seed);
    assert.deepEqual(twice(runs), seedsUpTo(7));
  });
});
