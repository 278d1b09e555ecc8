import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { roundsIn } from '../../../../harness/campaign/trials/scenario.ts';
import { fieldsOf } from '../../../../harness/base/json.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { campaignOf, type CampaignOptions } from '../../../../harness/campaign/campaign.ts';
import { record, shrinkSeed } from '../../../../harness/campaign/serve.ts';
import { planTrial, recordSeed, type Campaign } from '../../../../harness/campaign/trials/trialPlan.ts';
import { shrinkHurried } from '../../../../harness/campaign/trials/shrink.ts';
import { runTrial, simulatePlan } from '../../../../harness/campaign/trials/trial.ts';
import { anyOf } from '../../../../harness/contract/redundancy.ts';
import { ClusterWatch } from '../../../../harness/run/progress/clusterWatch.ts';
import { ProgressCheck } from '../../../../harness/run/progress/progressCheck.ts';
import { models } from '../../../../nodes/index.ts';
import { roundSentences } from '../../../../reports/data/rounds.ts';
import { itDeeper, itLong, itLongUnless } from '../../../depth.ts';
import { withModel } from '../../../nodes/withModel.ts';

function subjectOf(given: Partial<CampaignOptions>) {
  const options = { model: 'raft', set: [], timeLimit: 8, profile: 'rounds', ...given };
  return { campaign: campaignOf(options), options, simulate: simulatePlan };
}

function firstFailure(campaign: Campaign, lastSeed: number, firstSeed = 1) {
  for (let seed = firstSeed; seed <= lastSeed; seed++) {
    const trial = runTrial(campaign, seed);
    if (trial.kind !== null || trial.unknown !== null) return trial;
  }
  return undefined;
}

describe('rounds', () => {
  const variants: Partial<CampaignOptions>[] = [
    ...models.map(({ name }) => ({ model: name })),
    { set: ['proxy=on'] },
    { set: ['reads=leader'] },
    { workload: 'bank' },
    { workload: 'lock' },
    { nodes: 2 },
    { model: 'leader-follower', set: ['failover=highest-log'] },
    { model: 'quorum', nodes: 5, set: ['n=3'] },
  ];
  for (const flags of variants)
    itDeeper(
      `pass a correct system: ${JSON.stringify(flags)}`,
      (isDeep) => {
        assert.equal(firstFailure(subjectOf(flags).campaign, isDeep ? 8 : 3), undefined);
      },
      itLongUnless(Object.keys(flags).join() === 'model'),
    );

  itLong('see many leaders, whatever the election timeout', () => {
    for (const ms of [150, 5000]) {
      const { campaign } = subjectOf({ set: [`electionTimeoutMs=${ms}`, `heartbeatMs=${ms / 5}`] });
      const leaders = [1, 2, 3, 4].flatMap((seed) =>
        simulatePlan(planTrial(campaign, seed))
          .history.filter(({ f }) => f === 'round-leader')
          .map(({ value }) => JSON.stringify([seed, fieldsOf(value)['term']])),
      );
      assert(new Set(leaders).size >= 4 * 5, `${new Set(leaders).size} leaders with ${ms} ms`);
    }
  });

  /** The first seed that shows each. A further test searches from seed 1. */
  const deepBugs = {
    'old-term-committed-by-count': 2,
    'read-confirmed-by-old-acks': 1,
    'read-before-own-term-commit': 9,
    'two-changes-at-once': 34,
    'members-changed-before-own-commit': 35,
  };
  for (const [bug, knownSeed] of Object.entries(deepBugs))
    itDeeper(`find ${bug}`, (isDeep) => {
      const found = firstFailure(subjectOf({ bug }).campaign, 150, isDeep ? 1 : knownSeed);
      assert(found?.kind);
      assert.equal(runTrial(subjectOf({}).campaign, found.seed).kind, null);
    });

  it('replay from a stored scenario with the hash of their seed', async () => {
    const subject = subjectOf({});
    for (let seed = 1; seed <= 6; seed++) {
      const { plan, scenarioOf } = recordSeed(subject.campaign, seed);
      const { history, hash } = simulatePlan(plan);
      const file = { version: 2, options: subject.options, scenario: scenarioOf(history) };
      const stored = JSON.parse(JSON.stringify(file)) as typeof file;
      assert.deepEqual(schemaProblems('scenario', stored), []);
      assert.equal((await record(subject, stored.scenario)).trial.hash, hash);
    }
  });

  itLong('shrink Figure 8 to a few rounds, and tell each', async () => {
    const subject = subjectOf({ bug: 'old-term-committed-by-count' });
    const scenario = await shrinkSeed(subject, firstFailure(subject.campaign, 50)!.seed);
    const { history, trial } = await record(subject, scenario);
    assert.equal(trial.kind, 'leader-completeness');
    assert.equal(scenario.nodes, 3);
    assert(trial.operations <= 8, `${trial.operations} operations`);
    assert(history.filter(({ f }) => f.startsWith('start-')).length <= 5);
    const sentences = roundSentences(history);
    assert.equal(sentences.length, roundsIn(scenario).length);
    assert.match(sentences.join('\n'), /n\d and n\d \(n\d cut off, messages \w+\);.* n\d leads term \d/);
  });

  it('get their share of a default campaign, unless a flag times the run', () => {
    const shareOf = (flags: Partial<CampaignOptions>): number => {
      const { profiles } = campaignOf({ set: [], timeLimit: 8, ...flags });
      return profiles.filter(({ name }) => name === 'rounds').length / profiles.length;
    };
    assert.equal(shareOf({ model: 'raft' }), 21 / 31);
    assert.equal(shareOf({ model: 'raft', isSlow: true }), 0.75);
    assert.equal(shareOf({ model: 'quorum' }), 0.5);
    assert.equal(shareOf({ model: 'raft', faults: 'kill' }), 0);
    assert.throws(() => subjectOf({ rate: 10 }), /omit --rate 10/);
  });

  describe('of a store that needs every node', () => {
    const honest = subjectOf({ model: 'quorum', nodes: 3, set: ['r=1', 'w=3'] });

    itDeeper('demand nothing of a majority', (isDeep) => {
      assert.equal(firstFailure(honest.campaign, isDeep ? 10 : 3), undefined);
    });

    it('find and shrink a stall if it claims that two are enough', async () => {
      const campaign = withModel(honest.campaign, {
        ...honest.campaign.target.model,
        redundancy: (_, nodes) => [{ read: anyOf(2, nodes), write: anyOf(2, nodes), copies: null }],
      });
      const subject = { ...honest, campaign };
      const scenario = await shrinkSeed(subject, firstFailure(campaign, 10)!.seed);
      const { kind, explanation, operations } = (await record(subject, scenario)).trial;
      assert.deepEqual([kind, roundsIn(scenario).length, operations], ['stall', 1, 0]);
      assert.match(explanation, /^no write succeeded at n\d and n\d for 20 s/);
      assert.match(explanation, /\nn\d: outside the group/);
      assert.match(explanation, /kept repeating:\n\d+× n\d → n\d: /);
    });
  });

  it('are not shrunk from a stall to a slow recovery', async () => {
    const { plan, scenarioOf } = recordSeed(subjectOf({}).campaign, 1);
    const { history } = simulatePlan(plan);
    const shrunk = await shrinkHurried(
      { scenario: scenarioOf(history), history },
      { sizes: [], entrances: () => [], isRoaming: true },
      (scenario, isHurried) =>
        Promise.resolve({ hasFailed: roundsIn(scenario).length >= (isHurried ? 1 : 6), history, steps: 1 }),
      { attempts: 100, steps: 100 },
    );
    assert(roundsIn(shrunk).length >= 6);
  });
});

describe('rounds whose leader is never seen', () => {
  afterEach(() => mock.reset());

  /** The longest time that the run offers as its new pace, in paces. A reference model keeps its pace, so these do not compound. */
  function longestWait(profile: string): number {
    const waits: number[] = [];
    mock.method(ClusterWatch.prototype, 'leaderOf', () => undefined);
    mock.method(ProgressCheck.prototype, 'onServed', function (this: ProgressCheck, tookMs: number) {
      waits.push(tookMs / this.paceMs);
    });
    simulatePlan(planTrial(subjectOf({ profile, nodes: 3 }).campaign, 1));
    assert(waits.length > 1);
    return Math.max(...waits);
  }

  it('do not multiply the pace', () => assert(longestWait('rounds') <= 1));
});
