/** The `messages` profile, on the reference Raft. */
import assert from 'node:assert/strict';
import { fieldsOf } from '../../../../harness/base/json.ts';
import { campaignOf } from '../../../../harness/campaign/campaign.ts';
import { planScenario } from '../../../../harness/campaign/trials/planScenario.ts';
import { planTrial, recordSeed } from '../../../../harness/campaign/trials/trialPlan.ts';
import { judgeTrial, runTrial, simulatePlan, trialOf } from '../../../../harness/campaign/trials/trial.ts';
import { isTrap } from '../../../../harness/faults/triggered.ts';

const flags = { model: 'raft', set: [], timeLimit: 8, profile: 'messages' };

describe('faults that messages trigger', () => {
  for (const [bug, seed, kind] of [
    ['stale-votes-counted', 6, 'election-safety'],
    ['read-confirmed-by-old-acks', 84, 'linearizable'],
  ] as const)
    it(`reveal ${bug}, also in a stored scenario, and nothing without it`, () => {
      const campaign = campaignOf({ ...flags, bug });
      const { plan, scenarioOf } = recordSeed(campaign, seed);
      const original = simulatePlan(plan);
      assert.equal(trialOf(plan, original).kind, kind);
      const scenario = { ...scenarioOf(original.history), operations: null, rate: plan.config.rate };
      assert(scenario.schedule.some(({ params }) => typeof params['kind'] === 'string'));
      assert.equal(simulatePlan(planScenario(campaign, scenario)).hash, original.hash);
      const { kind: clean, unknown } = runTrial(campaignOf(flags), seed);
      assert.deepEqual([clean, unknown], [null, null]);
    });

  it('are left out of a scenario if they caught nothing', () => {
    const { plan, scenarioOf } = recordSeed(campaignOf(flags), 61);
    assert(scenarioOf(simulatePlan(plan).history).schedule.length < plan.config.schedule.length);
  });

  it("hit the message's sender or receiver, and end before the cluster is healed", () => {
    let strikes = 0;
    for (let seed = 1; seed <= 6; seed++) {
      const plan = planTrial(campaignOf(flags), seed);
      const { history } = simulatePlan(plan);
      const eventOf = (verb: string, id: unknown) =>
        history.find(({ f, value }) => f.startsWith(verb) && fieldsOf(value)['entry'] === id);
      const healed = history.findIndex(({ f }) => f === 'heal');
      for (const { id, params } of plan.config.schedule) {
        const start = eventOf('start-', id);
        if (start !== undefined) assert((eventOf('stop-', id)?.index ?? Infinity) < healed);
        if (start === undefined || params['after'] === undefined) continue;
        const { from, to, scope } = fieldsOf(eventOf('start-message', params['after'])?.value);
        if (scope !== 'one') continue;
        assert.deepEqual(fieldsOf(start.value)['nodes'], [params['hits'] === 'sender' ? from : to]);
        strikes++;
      }
      assert.doesNotMatch(judgeTrial(plan, { history, failure: null }).warnings.join('\n'), /does not claim/);
    }
    assert(strikes > 10, `${strikes}`);
  });

  it('count as injected only if a message was caught', () => {
    const campaign = campaignOf(flags);
    const entries = planTrial(campaign, 1).config.schedule.filter(isTrap);
    const injected = (kind: string) => {
      const named = entries.map((entry) => ({ ...entry, params: { ...entry.params, kind } }));
      const { faults } = runTrial({ ...campaign, settings: { ...campaign.settings, entries: named } }, 1);
      assert.deepEqual(faults?.due, [], 'nodes need not exchange messages');
      return faults.injected;
    };
    assert.deepEqual(injected('append-entries'), ['message']);
    assert.deepEqual(injected('absent'), []);
  });
});
