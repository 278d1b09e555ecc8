/** One plan, two runtimes: a target gets the same run on real processes and in virtual time. */
import assert from 'node:assert/strict';
import { createPrng } from '../../../harness/base/prng.ts';
import type { RunSettings } from '../../../harness/contract/runOptions.ts';
import type { Manifest } from '../../../harness/contract/submission.ts';
import { planDirected } from '../../../harness/engine/directedPlan.ts';
import { planRun, type Plan } from '../../../harness/engine/plan.ts';
import { campaignFor, type CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import { missingForPowerLoss } from '../../../harness/runtime/power/unplug.ts';
import { simRuntime } from '../../../harness/simulator/abilities.ts';
import { openTarget } from '../../../harness/targets/index.ts';
import { submissionTarget } from '../../../harness/targets/submission/target.ts';
import type { SystemUnderTest } from '../../../harness/targets/systemUnderTest.ts';
import { models } from '../../../nodes/index.ts';
import { needs } from '../../programs.ts';

type Open = (settings: RunSettings) => SystemUnderTest | Promise<SystemUnderTest>;

const selected =
  (selection: RunSettings): Open =>
  (settings) =>
    openTarget({ ...settings, ...selection });

const submitted =
  (fields: Partial<Manifest>): Open =>
  (settings) =>
    submissionTarget(
      {
        folder: '/team',
        manifest: { name: 'team', model: 'raft', run: ['node', 'a.js', '{peers}'], ...fields },
      },
      settings,
    );

const broadcast = { maelstrom: 'test/submissions/maelstrom-broadcast/broadcast.py' };
const fixedPorts = submitted({ run: ['node', 'a.js'], ports: [7001, 7002, 7003] });
const withoutLeaderRoute = submitted({ api: { leader: null } });

const targets: Readonly<Record<string, Open>> = {
  ...Object.fromEntries(models.map(({ name }) => [`the model ${name}`, selected({ model: name })])),
  'a model behind proxies': selected({ model: 'raft', set: ['proxy=on'] }),
  'a submission': submitted({}),
  'a submission that is not durable': submitted({ durable: false }),
  'a submission without a leader route': withoutLeaderRoute,
  'a submission with a proxy': submitted({ proxy: { run: ['node', 'proxy.js', '{peers}'] } }),
  'a Maelstrom program': selected({ ...broadcast, workload: 'broadcast' }),
  'a Maelstrom challenge': selected({ ...broadcast, challenge: '3c' }),
  'a system definition': selected({
    system: 'test/examples/system',
    network: 'loopback',
    faults: 'kill,pause',
  }),
  'a test of an application': selected({
    system: 'test/examples/inventory/inventory.ordeal.ts',
    network: 'loopback',
    faults: 'kill',
  }),
};

const seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

async function trialsOf(open: Open, more: Partial<CampaignOptions> = {}) {
  const flags = { set: [], timeLimit: 8, ...more };
  const campaign = campaignFor(await open(flags), flags, false);
  return seeds.map((seed) => planTrial(campaign, seed));
}

describe('the real and the simulated plan', () => {
  for (const [name, open] of Object.entries(targets)) {
    it(`are the same for ${name}, apart from the network`, async () => {
      for (const seed of seeds.slice(0, 3)) {
        const target = await open({ seed });
        const real = planRun(target).config;
        assert(real.schedule.length > 0);
        assert.deepEqual(planRun(target, target.settings, simRuntime).config, { ...real, network: 'links' });
      }
    });

    it(`differ only in the settings that a seed picks, for ${name}`, async () => {
      for (const { target, config, simProfile } of await trialsOf(open, { faults: 'pause,partition' })) {
        const { nodes, concurrency, rate, seed, options, faultIntervalSeconds } = config;
        const real = planRun(target, {
          ...target.settings,
          ...{ nodes, concurrency, seed, rate: rate ?? 0, timeLimit: 8, faultInterval: faultIntervalSeconds },
          set: Object.entries(options).map((pair) => pair.join('=')),
          scheduleStream: createPrng(`sim/${seed}/${simProfile.name}`).fork('schedule'),
        });
        // The seed also picks whether a fault precedes the first write.
        const schedule = config.schedule.filter(({ params }) => params['beforeFirstWrite'] !== true);
        assert.deepEqual({ ...config, schedule }, { ...real.config, network: 'links' });
      }
    });
  }

  it('are the same for a directed test', async () => {
    const target = await submitted({})({});
    const name = 'old-leader-reads';
    assert.deepEqual(planDirected(target, name, simRuntime).config, planDirected(target, name).config);
  });

  it('differ where only the simulator can inject a fault', async () => {
    const target = await fixedPorts({ seed: 1 });
    assert.deepEqual(planRun(target).config.faults, ['kill', 'pause']);
    assert.deepEqual(planRun(target, target.settings, simRuntime).config.faults, [
      'partition',
      'kill',
      'pause',
    ]);
    assert.throws(() => planRun(target, { faults: 'slow' }), /slow cannot be injected into team/);
    assert.deepEqual(planRun(target, { faults: 'slow' }, simRuntime).config.faults, ['slow']);
  });

  it('agree that a program gets torn writes only on request', async function () {
    needs(this, missingForPowerLoss());
    const target = await fixedPorts({ seed: 1 });
    const settings = { faults: 'disk', faultInterval: 1, seed: 1 };
    const damagesOf = ({ config }: Plan): Set<unknown> =>
      new Set(config.schedule.map(({ params }) => params['damage']));
    assert.deepEqual(damagesOf(planRun(target, settings)), new Set(['cut']));
    assert.deepEqual(damagesOf(planRun(target, { ...settings, tornWrites: true })), new Set(['tear']));
    assert.deepEqual(damagesOf(planRun(target, settings, simRuntime)), new Set(['cut']));
    assert.deepEqual(
      damagesOf(planRun(target, { ...settings, tornWrites: true }, simRuntime)),
      new Set(['tear']),
    );
    assert.throws(() => planRun(target, { tornWrites: true }), /--torn-writes needs --faults disk/);
    assert.ok(!planRun(target, { faults: 'all' }).config.faults.includes('disk'));
  });
});

describe("a profile's schedule", () => {
  const entriesOf = async (open: Open, flags: Partial<CampaignOptions>) =>
    (await trialsOf(open, flags)).flatMap(({ config }) => config.schedule);

  it('partitions a program with hard-coded ports', async () => {
    for (const { config } of await trialsOf(fixedPorts, { profile: 'partition' }))
      assert(config.schedule.length > 0);
  });

  it('targets the leader even if only its writes can reveal it', async () => {
    const aimsAtLeader = async (open: Open): Promise<boolean> =>
      JSON.stringify(await entriesOf(open, {})).includes('leader');
    assert.equal(await aimsAtLeader(submitted({})), true);
    assert.equal(await aimsAtLeader(withoutLeaderRoute), true);
    assert.equal(await aimsAtLeader(selected(broadcast)), false);
  });

  it('always drops messages in a challenge, as Maelstrom does', async () => {
    const modesOf = async (selection: RunSettings): Promise<readonly unknown[]> => {
      const entries = await entriesOf(selected({ ...broadcast, ...selection }), { profile: 'partition' });
      return [...new Set(entries.map(({ params }) => params['mode']))];
    };
    assert.deepEqual(await modesOf({ challenge: '3c' }), ['drop']);
    assert((await modesOf({ workload: 'broadcast' })).includes('hold'));
  });
});
