/** One Raft gets the same profiles and verdicts, however it is described. */
import assert from 'node:assert/strict';
import { withDefaults, type CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { openProgram } from '../../../harness/campaign/programCampaign.ts';
import type { RecordedRun } from '../../../harness/campaign/serve.ts';
import { simulate } from '../../../harness/campaign/simulate.ts';
import { planScenario } from '../../../harness/campaign/trials/planScenario.ts';
import { withRounds } from '../../../harness/campaign/trials/scenario.ts';
import { planTrial, recordSeed } from '../../../harness/campaign/trials/trialPlan.ts';
import { Workers } from '../../../harness/campaign/workers.ts';
import { whyNoProgress } from '../../../harness/contract/replication.ts';
import { rosterOf } from '../../../harness/contract/roster.ts';
import { roundEvents, type Round } from '../../../harness/contract/round.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';
import { BackgroundRequests } from '../../../harness/run/backgroundRequests.ts';
import { ProgressCheck } from '../../../harness/run/progress/progressCheck.ts';
import { timingsDefault } from '../../../harness/run/runnerOptions.ts';
import { RuntimePort } from '../../../harness/run/runtimePort.ts';
import { itFurther, itLong, itLongUnless } from '../../depth.ts';

const folder = 'test/harness/campaign/snapshots';

type Description = (mistake: string) => Partial<CampaignOptions>;

const descriptions = {
  manifest: (mistake) => ({ submission: folder, rules: JSON.stringify({ env: { MISTAKE: mistake } }) }),
  test: (mistake) => ({ system: `${folder}/raft.ordeal.mjs`, set: [`mistake=${mistake}`] }),
  'system definition': (mistake) => ({ system: `${folder}/system.mjs`, set: [`mistake=${mistake}`] }),
} satisfies Record<string, Description>;

const failover: Round = {
  pick: 0,
  group: 'others',
  absence: 'drop',
  writes: 1,
  awaitsWrites: true,
  reads: true,
};

/** A seed of rounds, cut down to two in which the leader is cut off. */
async function afterTwoFailovers(described: Partial<CampaignOptions>): Promise<RecordedRun> {
  const options = withDefaults({ ...described, profile: 'rounds', nodes: 3 });
  const { campaign } = await openProgram(options);
  const scenario = withRounds(recordSeed(campaign, 1).scenarioOf([]), [failover, failover]);
  const recorded = await Workers.use(options, undefined, (workers) =>
    workers.record({ kind: 'replay', scenario }),
  );
  return recorded!;
}

describe('one Raft', function () {
  this.timeout(120_000);

  it('gets the same profiles in every description', async () => {
    const rotations: (readonly string[])[] = [];
    for (const optionsWith of Object.values(descriptions)) {
      const { campaign } = await openProgram(withDefaults(optionsWith('none')));
      rotations.push(campaign.profiles.map(({ name }) => name));
    }
    const [ofManifest, ...others] = rotations;
    assert(ofManifest!.includes('laggards') && ofManifest!.includes('syncs'));
    assert.deepEqual(others, [ofManifest, ofManifest]);
  });

  for (const [name, optionsWith] of Object.entries(descriptions))
    describe(`as a ${name}`, () => {
      it('passes if it is correct, and its leaders are seen', async () => {
        const { trial, history } = await afterTwoFailovers(optionsWith('none'));
        assert.deepEqual([trial.kind, trial.unknown, trial.vacuous], [null, null, false]);
        assert.deepEqual(trial.failover, { leaderChanges: 2 });
        assert(history.some(({ f }) => f === roundEvents.leader));
      });

      itLongUnless(name !== 'system definition')('stalls if it stops electing leaders', async () => {
        const { trial } = await afterTwoFailovers(optionsWith('two-terms'));
        assert.equal(trial.kind, 'stall');
      });

      // laggards.test.ts has the manifest.
      const define = name === 'test' ? itLong : itFurther;
      define('passes laggards, unless it keeps a stale tail under a snapshot', async () => {
        const seeds = { profile: 'laggards', nodes: 3, seed: 1, seeds: 1, jobs: 1, store: false };
        const correct = await simulate({ ...optionsWith('none'), ...seeds });
        const wrong = await simulate({ ...optionsWith('stale-tail-kept'), ...seeds });
        assert.deepEqual([correct.valid, wrong.failures[0]?.kind], [true, 'stall']);
      });
    });
});

describe('a test of Raft', function () {
  this.timeout(120_000);

  itLong('has to serve at the end of a timed seed', async () => {
    // In this seed, a write succeeds before the two terms are used up. Without one, the verdict would be unknown.
    const seeds = { profile: 'crash', nodes: 3, rate: 5, seed: 8, seeds: 1, jobs: 1, store: false };
    const { failures } = await simulate({ ...descriptions.test('two-terms'), ...seeds });
    assert.equal(failures[0]?.kind, 'stall');
  });

  it('is held to progress after any write, unless it has left a probe unanswered', async () => {
    const { campaign } = await openProgram(withDefaults({ ...descriptions.test('none'), profile: 'crash' }));
    const plan = planTrial(campaign, 1);
    const { nodes } = rosterOf(plan.model, plan.config.options, plan.config.nodes);
    const newCheck = (): ProgressCheck => {
      const requests = new BackgroundRequests(() => 0);
      return new ProgressCheck({ ...plan, port: new RuntimePort(), requests, timings: timingsDefault });
    };
    const [idle, written, probed] = [newCheck(), newCheck(), newCheck()];
    written.onWriteAccepted('n1');
    probed.flood(nodes[0]!, 1, 1);
    probed.onWriteAccepted('n1');
    assert.deepEqual(
      [idle, written, probed].map((check) => check.isDemandedOf(nodes)),
      [false, true, false],
    );
  });

  it('gets slow syncs only if it lists pauses', async () => {
    const { campaign } = await openProgram(withDefaults({ ...descriptions.test('none'), profile: 'syncs' }));
    const hasSlowSyncs = (onlyFaults: readonly string[]): boolean => {
      const target = { ...campaign.target, onlyFaults };
      return planTrial({ ...campaign, target }, 1).personality.slowSyncs !== undefined;
    };
    assert.deepEqual([hasSlowSyncs(['partition', 'pause']), hasSlowSyncs(['partition'])], [true, false]);
  });

  it('demands progress in a scenario too', async () => {
    const options = withDefaults({ ...descriptions.test('none'), profile: 'rounds' });
    const { campaign } = await openProgram(options);
    const scenario = recordSeed(campaign, 1).scenarioOf([]);
    assert.deepEqual(schemaProblems('scenario', { version: 2, options, scenario }), []);
    assert.equal(whyNoProgress(planScenario(campaign, scenario).description), undefined);
  });
});
