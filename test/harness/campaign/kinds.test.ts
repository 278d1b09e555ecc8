import assert from 'node:assert/strict';
import { stripVTControlCharacters } from 'node:util';
import { campaignOf, withDefaults } from '../../../harness/campaign/campaign.ts';
import { FailureLimit } from '../../../harness/campaign/failureLimit.ts';
import { simResultOf, summaryOf } from '../../../harness/campaign/result.ts';
import { simulatePlan, trialOf, type Trial } from '../../../harness/campaign/trials/trial.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import { campaignJson, campaignSummary } from '../../../harness/cli/sim/summary.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';

const options = withDefaults({ model: 'raft', profile: 'laggards', nodes: 3 });
const invariants = ['one-vote-per-term', 'durable-log'];
const broken = invariants.map((kind, timeNs) => ({
  kind,
  node: 'n1',
  timeNs,
  explanation: `n1 broke ${kind}`,
}));

/** A seed in which the states break so many invariants. With `bug`, an acknowledged write is also lost. */
function trialWith(count: number, bug?: string): Trial {
  const plan = planTrial(campaignOf({ ...options, ...(bug && { bug }) }), 1);
  const sampled = { hasState: true, invariants, warnings: [] };
  const brokenInvariants = broken.slice(0, count);
  return trialOf(plan, { ...simulatePlan(plan), failure: broken[0]!, sampled, brokenInvariants });
}

describe('the kinds of failure in a campaign', () => {
  let shallow: Trial;
  let harmful: Trial;
  before(() => {
    shallow = trialWith(1);
    harmful = trialWith(2, 'ack-before-commit');
  });
  const resultOf = () => {
    const trials = [1, 2, 3, 4, 5, 6, 7].map((seed) => ({ ...(seed === 7 ? harmful : shallow), seed }));
    return simResultOf(summaryOf(trials), 1, options);
  };

  it('start with what clients saw, even if an invariant broke earlier in the same seed', () => {
    const result = resultOf();
    assert.deepEqual(
      result.kinds?.map(({ kind, isSeenByClients, seeds }) => [kind, isSeenByClients, seeds.length]),
      [
        ['linearizable', true, 1],
        ['one-vote-per-term', false, 7],
        ['durable-log', false, 1],
      ],
    );
    assert(result.failures.every(({ kind }) => kind === 'one-vote-per-term'));
    assert.deepEqual(schemaProblems('sim', JSON.parse(campaignJson(result))), []);
  });

  it('each show their first seed in the summary', () => {
    const lines = stripVTControlCharacters(campaignSummary(resultOf())).split('\n');
    assert.deepEqual(
      lines.filter((line) => /^(✗| {2}seed| {2}…)/.test(line)).map((line) => line.split('. To repeat')[0]),
      [
        '✗ 7 of 7 seeds failed',
        '  seed 7 (profile laggards): violates linearizable',
        '  seed 1 (profile laggards): violates one-vote-per-term',
        '  … and 6 more',
        '  seed 7 (profile laggards): violates durable-log',
      ],
    );
    assert.match(lines[3]!, /--seeds 1 --seed 7 --profile laggards/);
    assert.match(lines[4]!, /one-vote-per-term\. To repeat it: .* --seed 1 --profile laggards/);
  });

  const crashesWith = (messages: readonly string[]) => {
    const trials = messages.map((explanation, at) => ({
      ...shallow,
      seed: at + 1,
      kind: 'crash',
      explanation,
    }));
    return simResultOf(summaryOf(trials), 1, options);
  };

  it('tell crashes apart by their messages, so that a frequent one hides no other', () => {
    const result = crashesWith([
      ...[1, 2, 3, 1, 2, 3].map((node) => `n${node} was ended by SIGSEGV`),
      'n2 exited with code 1',
    ]);
    assert.deepEqual(
      result.kinds?.map(({ seeds }) => seeds),
      [[1, 2, 3, 4, 5, 6], [7]],
    );
    assert.deepEqual(campaignSummary(result).match(/seed \d(?= \()/g), ['seed 1', 'seed 2', 'seed 7']);
  });

  it('stay few if every crash has other last words', () => {
    const { kinds } = crashesWith('a b c d e f g h i j'.split(' '));
    assert.deepEqual(
      kinds?.map(({ seeds }) => seeds.length),
      [1, 1, 1, 1, 1, 1, 4],
    );
  });

  it('keep a slow campaign going for longer if they only break an invariant', () => {
    const seedsOf = (trial: Trial): number => {
      const limit = new FailureLimit();
      return (
        1 +
        Array<Trial>(100)
          .fill(trial)
          .findIndex((one) => limit.isReachedWith(one))
      );
    };
    assert.deepEqual([seedsOf(harmful), seedsOf(shallow)], [5, 20]);
  });
});
