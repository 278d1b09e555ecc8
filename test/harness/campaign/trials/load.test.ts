/** The load of a campaign's seeds, and the nodes that its rounds ask. */
import assert from 'node:assert/strict';
import { roundsIn, withRounds, type Scenario } from '../../../../harness/campaign/trials/scenario.ts';
import {
  campaignFor,
  campaignOf,
  withDefaults,
  type CampaignOptions,
} from '../../../../harness/campaign/campaign.ts';
import { planScenario } from '../../../../harness/campaign/trials/planScenario.ts';
import {
  planTrial,
  recordSeed,
  type Campaign,
  type TrialPlan,
} from '../../../../harness/campaign/trials/trialPlan.ts';
import { simulatePlan } from '../../../../harness/campaign/trials/trial.ts';
import { fieldsOf } from '../../../../harness/base/json.ts';
import type { RunConfig } from '../../../../harness/contract/config.ts';
import { operationsOf, type Op } from '../../../../harness/contract/event.ts';
import { roundEvents } from '../../../../harness/contract/round.ts';
import type { System } from '../../../../harness/contract/system.ts';
import { maelstromTarget } from '../../../../harness/targets/maelstrom/target.ts';
import type { NodeModel } from '../../../../nodes/kernel/model.ts';

function raft(options: Partial<CampaignOptions>): Campaign {
  return campaignOf(withDefaults({ model: 'raft', profile: 'partition', ...options }));
}

function configsOf(campaign: Campaign<System>, seeds = 30): readonly RunConfig[] {
  return Array.from({ length: seeds }, (_, seed) => planTrial(campaign, seed).config);
}

function valuesOf(campaign: Campaign<System>, field: 'rate' | 'concurrency'): readonly number[] {
  return [...new Set(configsOf(campaign).map((config) => Number(config[field])))].sort((a, b) => a - b);
}

describe('the load of a campaign', () => {
  it('varies between seeds', () => {
    assert.deepEqual(valuesOf(raft({}), 'rate'), [23, 45, 180]);
    assert.deepEqual(valuesOf(raft({}), 'concurrency'), [3, 6, 12]);
  });

  it('keeps what the user has set', () => {
    assert.deepEqual(valuesOf(raft({ rate: 70 }), 'rate'), [70]);
    assert.deepEqual(valuesOf(raft({ rate: 70 }), 'concurrency'), [3, 6, 12]);
    assert.deepEqual(valuesOf(raft({ concurrency: 5 }), 'concurrency'), [5]);
  });

  it('is the usual one on average in short seeds', () => {
    const rates = configsOf(raft({ timeLimit: 3 }), 100).map(({ rate }) => Number(rate));
    assert(new Set(rates).size > 1);
    assert(Math.abs(rates.reduce((sum, rate) => sum + rate) / rates.length - 45) < 3);
  });

  it('has a client for each node of a Maelstrom program', () => {
    const flags = withDefaults({ maelstrom: 'true', challenge: '3d' });
    const target = maelstromTarget('true', { maelstrom: 'true', challenge: '3d' });
    assert.deepEqual(valuesOf(campaignFor(target, flags), 'concurrency'), [25]);
  });

  it("is repeated by a seed's scenario, with the same visits to nodes", () => {
    for (const [seed, options] of [{}, { isSlow: true, workload: 'lock' } as const].entries()) {
      const campaign = raft({ profile: 'crash', timeLimit: 2, ...options });
      const { plan, scenarioOf } = recordSeed(campaign, seed);
      const { history } = simulatePlan(plan);
      const replayed = simulatePlan(planScenario(campaign, scenarioOf(history))).history;
      // The threads of the final reads are drawn anew.
      const isEarly = ({ timeNs }: Op): boolean => timeNs < 2e9;
      assert.deepEqual(replayed.filter(isEarly), history.filter(isEarly));
    }
  });
});

describe('rounds', () => {
  /** The operations at other nodes than the one that was last seen to lead. */
  function atFollowers(plan: TrialPlan<NodeModel>) {
    const { history } = simulatePlan(plan);
    const leaders = history.filter(({ f }) => f === roundEvents.leader);
    const lastRound = history.findLast(({ f }) => f === roundEvents.start)!;
    return operationsOf(history).filter(({ invocation: { index, node } }) => {
      const leader = leaders.findLast((event) => event.index < index);
      return index < lastRound.index && leader !== undefined && fieldsOf(leader.value)['node'] !== node;
    });
  }

  /** The same rounds without their requests to followers. Such a run still asks a deposed leader. */
  const unasked = (scenario: Scenario): Scenario =>
    withRounds(
      scenario,
      roundsIn(scenario).map(({ followerReads: _, followerWrites: __, ...round }) => round),
    );

  it('read at followers that serve reads', () => {
    const campaign = raft({ profile: 'rounds', nodes: 3, set: ['reads=follower'] });
    const scenarios = [1, 2].map((seed) => recordSeed(campaign, seed).drawn);
    const [before, after] = [scenarios.map(unasked), scenarios].map(
      (some) =>
        some
          .flatMap((scenario) => atFollowers(planScenario(campaign, scenario)))
          .filter(({ completion }) => completion?.f === 'read' && completion.type === 'ok').length,
    );
    assert(after! >= 2 * before!, `${after} reads instead of ${before}`);
  });

  it('write at followers, and stop asking those that refuse', () => {
    const seeds = [1, 2, 3, 4].filter((seed) =>
      roundsIn(recordSeed(raft({ profile: 'rounds' }), seed).drawn).some(
        (round) => round.followerWrites === 1,
      ),
    );
    const campaign = raft({ profile: 'rounds', nodes: 3, timeLimit: 24 });
    const { drawn } = recordSeed(campaign, seeds[0]!);
    const updates = (one: Scenario): number =>
      atFollowers(planScenario(campaign, one)).filter(({ invocation }) => invocation.f !== 'read').length;
    const count = updates(drawn) - updates(unasked(drawn));
    assert(count >= 4 && count <= 12, `${count} more updates in 48 rounds`);
  });
});
