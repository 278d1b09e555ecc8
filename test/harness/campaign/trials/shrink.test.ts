import assert from 'node:assert/strict';
import { createPrng } from '../../../../harness/base/prng.ts';
import type { CampaignOptions } from '../../../../harness/campaign/campaign.ts';
import { record, shrinkSeed, type SimSubject } from '../../../../harness/campaign/serve.ts';
import { recordSeed } from '../../../../harness/campaign/trials/trialPlan.ts';
import { simulatePlan } from '../../../../harness/campaign/trials/trial.ts';
import { workloads } from '../../../../workloads/index.ts';
import type { NodeModel } from '../../../../nodes/kernel/model.ts';
import { timedCampaignOf } from '../../../timedCampaign.ts';

function subjectOf(given: Partial<CampaignOptions>): SimSubject<NodeModel> & { attempts: number } {
  const options = { set: [], timeLimit: 3, ...given };
  const subject: ReturnType<typeof subjectOf> = {
    campaign: timedCampaignOf(options),
    options,
    attempts: 0,
    simulate: (plan, trace) => (subject.attempts++, simulatePlan(plan, trace)),
  };
  return subject;
}

async function scenarioOf(subject: SimSubject, seed: number) {
  const recorded = recordSeed(subject.campaign, seed);
  const original = await subject.simulate(recorded.plan);
  return { original, scenario: recorded.scenarioOf(original.history) };
}

describe('the scenario of a seed', () => {
  for (const model of ['raft', 'quorum', 'causal'])
    it(`replays the same run of ${model} until the final reads, even when traced and serialized`, async () => {
      const subject = subjectOf({ model });
      const { original, scenario } = await scenarioOf(subject, 3);
      const replayed = await record(subject, JSON.parse(JSON.stringify(scenario)) as typeof scenario);
      const healed = original.history.findIndex(({ f }) => f === 'heal');
      assert(healed > 100);
      assert.deepEqual(replayed.history.slice(0, healed), original.history.slice(0, healed));
      assert(replayed.messages.length > 100);
    });

  // Otherwise shrinking could turn a real failure into one that a correct system has too.
  const hosts = { set: 'crdt', counter: 'crdt', session: 'causal', inventory: 'crdt' } as Record<
    string,
    string
  >;
  for (const { name, isAdaptive } of workloads)
    if (!isAdaptive && name !== 'echo' && name !== 'unique-ids')
      it(`stays valid for a correct model when operations of ${name} are removed and moved`, async () => {
        const subject = subjectOf({ model: hosts[name] ?? 'raft', workload: name, nodes: 3, timeLimit: 1.5 });
        const { scenario } = await scenarioOf(subject, 2);
        for (let timing = 1; timing <= 3; timing++) {
          const prng = createPrng(timing);
          const operations = (scenario.operations ?? [])
            .filter(() => prng.chance(0.6))
            .map((op) => ({ ...op, atUs: prng.int(0, 1_500_000), thread: prng.int(0, scenario.concurrency) }))
            .sort((a, b) => a.atUs - b.atUs);
          const { trial } = await record(subject, {
            ...scenario,
            timing,
            operations,
            hasFinalReads: timing > 1,
          });
          assert.equal(trial.explanation, '');
        }
      });
});

describe('shrinking', () => {
  it('reduces a lost write to one fault and a few operations, and keeps the kind of failure', async () => {
    const subject = subjectOf({
      model: 'quorum',
      bug: 'no-timestamp-query',
      profile: 'partition',
      timeLimit: 8,
    });
    const { trial, scenario } = await record(
      subject,
      await shrinkSeed(subject, 2, { attempts: 400, steps: Infinity }),
    );
    assert.equal(trial.kind, 'linearizable');
    assert(scenario.schedule.length <= 1 && trial.operations <= 6, JSON.stringify(scenario));
    assert.equal(scenario.nodes, 3);
  });

  it('is deterministic, keeps a cluster size that was given, and stops at its budget', async () => {
    const options = { model: 'quorum', bug: 'ack-before-write', profile: 'crash', nodes: 5 };
    const [one, other] = [subjectOf(options), subjectOf(options)];
    const budget = { attempts: 12, steps: Infinity };
    const scenario = await shrinkSeed(one, 1, budget);
    assert.deepEqual(await shrinkSeed(other, 1, budget), scenario);
    assert.equal(scenario.nodes, 5);
    // The original run and its scenario come first. One candidate is offered twice, and run once.
    assert.equal(one.attempts, budget.attempts + 1);
  });
});
