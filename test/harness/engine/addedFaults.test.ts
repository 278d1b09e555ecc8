import assert from 'node:assert/strict';
import { openProgram } from '../../../harness/campaign/programCampaign.ts';
import { simProfiles } from '../../../harness/campaign/trials/profiles.ts';
import { planTrial, type TrialPlan } from '../../../harness/campaign/trials/trialPlan.ts';
import type { RuntimeAbilities } from '../../../harness/contract/injection.ts';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import { missingPowerLoss } from '../../../harness/engine/faultChoice.ts';
import { planRun, type Plan } from '../../../harness/engine/plan.ts';
import { planTest } from '../../../harness/engine/planTest.ts';
import { openingMsOf } from '../../../harness/faults/schedule.ts';
import { claimsToSurviveAll } from '../../../harness/faults/survival.ts';
import { isAfterSend } from '../../../harness/faults/triggered.ts';
import { reproLine } from '../../../harness/results/repro.ts';
import { syncWarnings } from '../../../harness/results/untested.ts';
import { simRuntime } from '../../../harness/simulator/abilities.ts';
import { openTarget } from '../../../harness/targets/index.ts';

const submission = 'test/harness/campaign/anyMoment';
const claim = { survivesPowerLoss: true };
const seeds = Array.from({ length: 30 }, (_, at) => at + 1);

async function seedsOf(fields: object, flags: object = {}): Promise<readonly TrialPlan[]> {
  const rules = JSON.stringify(fields);
  const { campaign } = await openProgram({ submission, rules, set: [], timeLimit: 10, ...flags });
  return seeds.map((seed) => planTrial(campaign, seed));
}

const opens = ({ config }: Plan): boolean => openingMsOf(config.schedule) !== undefined;
const isSkewed = ({ config }: Plan): boolean => config.schedule.some(({ params }) => params['isAdded']);

describe('a claim to survive power loss', () => {
  for (const { name } of simProfiles)
    it(`brings power losses into the profile ${name}, and still demands progress`, async () => {
      const plans = await seedsOf(claim, { profile: name });
      for (const plan of plans) {
        assert.ok(plan.config.faults.includes('disk'));
        assert.ok(claimsToSurviveAll(plan));
        assert.notEqual(plan.stalls, undefined);
      }
      assert.ok(plans.some(({ config }) => config.schedule.some(isAfterSend)));
    });

  it('brings none if it is absent, if the program is not durable, or if the user chose the faults', async () => {
    const plans = [
      ...(await seedsOf({})),
      ...(await seedsOf({ ...claim, durable: false })),
      ...(await seedsOf(claim, { faults: 'kill' })),
    ];
    assert.ok(plans.every(({ config }) => !config.faults.includes('disk')));
  });

  it('adds disk to the default faults of a real run, or says what the machine lacks', async () => {
    const target = await openTarget({ submission, rules: JSON.stringify(claim) });
    const able = planRun(target, target.settings, simRuntime);
    assert.deepEqual(able.config.faults, ['partition', 'kill', 'pause', 'disk']);
    assert.deepEqual(missingPowerLoss(able, simRuntime), []);
    assert.doesNotMatch(reproLine(able.config, able.model), /--faults/);

    const lacking: RuntimeAbilities = {
      ...simRuntime,
      whyNotHere: (kind) => (kind === 'disks' ? 'apt-get install gcc' : undefined),
    };
    const unable = planRun(target, target.settings, lacking);
    assert.deepEqual(unable.config.faults, ['partition', 'kill', 'pause']);
    assert.match(missingPowerLoss(unable, lacking).map(inEnglish).join(), /had none: apt-get install gcc/);
  });

  it('is named by a pass of a durable program that had no power loss', async () => {
    const said = async (fields: object, flags = {}): Promise<string> =>
      syncWarnings((await seedsOf(fields, flags))[0]!)
        .map(inEnglish)
        .join();
    assert.match(await said({}), /syncs were not tested.*"survivesPowerLoss": true/);
    assert.match(await said(claim, { faults: 'kill' }), /did not include disk/);
    assert.equal(await said(claim), '');
    assert.equal(await said({}, { faults: 'disk' }), '');
    assert.equal(await said({ durable: false }), '');
  });
});

describe('a fault before the first write', () => {
  it('opens some seeds and spares a fixed leader', async () => {
    const opening = (await seedsOf({}, { profile: 'partition' })).filter(opens);
    assert.ok(opening.length > 0 && opening.length < seeds.length / 2);
    for (const { config } of opening) assert.notDeepEqual(config.schedule.at(-1)!.params['nodes'], ['n1']);
  });

  it('is one of the faults that the user chose', async () => {
    assert.ok(!(await seedsOf({}, { faults: 'pause' })).some(opens));
  });

  it('opens some default runs on real processes, and their commands repeat them', async () => {
    const plans = await Promise.all(seeds.map((seed) => planTest({ submission, seed })));
    assert.ok(plans.some(opens) && !plans.every(opens));
    for (const { config, model } of plans) assert.doesNotMatch(reproLine(config, model), /--fault/);
  });
});

describe('skewed clocks', () => {
  it('come in no profile unless the program claims to survive them', async () => {
    const hasClock = ({ config }: Plan): boolean => config.faults.includes('clock');
    for (const { name } of simProfiles) {
      const plans = await seedsOf({ model: 'causal', options: {}, api: {} }, { profile: name });
      assert.ok(!plans.some(hasClock), name);
    }
    const claimed = { model: 'eventual', options: {}, api: {}, survivesClockSkew: true };
    assert.ok((await seedsOf(claimed, { profile: 'partition' })).some(isSkewed));
    assert.ok((await seedsOf(claimed, { profile: 'swarm' })).some((one) => hasClock(one) && !isSkewed(one)));
  });

  it('must be survived once a flag has asked for them', async () => {
    const plans = await seedsOf({}, { profile: 'partition', faults: 'clock,kill' });
    assert.ok(plans.some(({ config }) => config.faults.includes('clock')));
    assert.ok(plans.every(claimsToSurviveAll));
  });

  it('stay out if the manifest denies the claim', async () => {
    const denied = { model: 'causal', options: {}, api: {}, survivesClockSkew: false };
    assert.ok(!(await seedsOf(denied, { profile: 'partition' })).some(isSkewed));
  });

  it('come again with the repeat command of a real run only if the run had them', async () => {
    const { config, model } = await planTest({ submission, seed: 1, faults: 'partition,kill,pause' });
    assert.match(reproLine(config, model, undefined, true), /--faults partition,kill,pause/);

    // This machine has left out a default fault, and the seed has added a skew.
    const skew = { ...config.schedule[0]!, fault: 'clock', params: { isAdded: true } };
    const skewed = { ...config, faults: ['kill', 'pause', 'clock'], schedule: [...config.schedule, skew] };
    assert.doesNotMatch(reproLine(skewed, model), /--faults/);
  });

  it('are not added to chosen faults', async () => {
    const claimed = { model: 'eventual', options: {}, api: {}, survivesClockSkew: true };
    assert.ok(!(await seedsOf(claimed, { profile: 'partition', faults: 'partition' })).some(isSkewed));
  });
});
