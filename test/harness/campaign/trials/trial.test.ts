import assert from 'node:assert/strict';
import { release } from '../../../../harness/build/release.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { simReproLine, type CampaignOptions } from '../../../../harness/campaign/campaign.ts';
import { networkNamed } from '../../../../harness/latency/networks.ts';
import { isHeld } from '../../../../harness/faults/heldFault.ts';
import { withRelease } from '../../../../harness/campaign/trials/profileName.ts';
import { timedProfiles } from '../../../../harness/campaign/trials/profiles.ts';
import { timedCampaignOf } from '../../../timedCampaign.ts';
import { Tally } from '../../../../harness/campaign/trials/tally.ts';
import { profileOf } from '../../../../harness/campaign/trials/drawSeed.ts';
import { planTrial, type Campaign } from '../../../../harness/campaign/trials/trialPlan.ts';
import { simulatePlan, trialOf, runTrial, type Trial } from '../../../../harness/campaign/trials/trial.ts';

const flags: CampaignOptions = { model: 'raft', set: [], timeLimit: 3 };
const campaign = timedCampaignOf(flags);
const seeds = [1, 2, 3, 4, 5];

describe('a trial', () => {
  it('is the same for the same seed, in any order', () => {
    const once = seeds.map((seed) => runTrial(campaign, seed));
    const backwards = [...seeds].reverse().map((seed) => runTrial(campaign, seed));
    assert.deepEqual(backwards.reverse(), once);
    assert.equal(new Set(once.map(({ hash }) => hash)).size, seeds.length);
  });

  it('finds nothing wrong with a correct raft, in every profile', () => {
    for (const seed of seeds) {
      const { kind, explanation, unknown } = runTrial(campaign, seed);
      assert.deepEqual({ kind, explanation, unknown }, { kind: null, explanation: '', unknown: null });
    }
  });

  it('has a verdict even on a network too slow for clients, because the network recovers', () => {
    const long = timedCampaignOf({ ...flags, timeLimit: 8 });
    for (const seed of [513432, 810771]) assert.equal(runTrial(long, seed).unknown, null);
  });

  it('is unchanged when its repro line names the profile explicitly', () => {
    for (const seed of seeds) {
      const profile = withRelease(profileOf(campaign, seed).name);
      const alone = runTrial(timedCampaignOf({ ...flags, profile }), seed);
      assert.equal(alone.hash, runTrial(campaign, seed).hash);
    }
  });

  for (const flaw of ['early-output', 'lossy-disk'] as const) {
    it(`detects lost data if the host breaks its laws: ${flaw}`, () => {
      const crashes = timedCampaignOf({ ...flags, profile: 'crash' });
      const tried = Array.from({ length: 30 }, (_, seed) => seed);
      assert(tried.some((seed) => runTrial({ ...crashes, flaw }, seed).kind !== null));
    });
  }

  describe('when disks are damaged', () => {
    const plan = (faults: string): Campaign =>
      timedCampaignOf({ ...flags, faults, faultInterval: 0.5, profile: 'crash' });
    const kinds = (of: Campaign): (string | null)[] => [1, 2, 3, 4].map((seed) => runTrial(of, seed).kind);

    it('detects outputs that are sent before they are durable', () => {
      assert(kinds({ ...plan('disk'), flaw: 'early-output' }).some((kind) => kind !== null));
    });

    it('detects a journal that reads past corruption, which a kill does not expose', () => {
      assert(kinds({ ...plan('disk'), flaw: 'reads-past-damage' }).some((kind) => kind !== null));
      assert.deepEqual(kinds({ ...plan('kill'), flaw: 'reads-past-damage' }), [null, null, null, null]);
    });

    it('finds nothing wrong with a correct host', () => {
      assert.deepEqual(kinds(plan('disk')), [null, null, null, null]);
    });
  });

  it('finds that wall-clock timestamps violate linearizability under clock faults', () => {
    const plan = (timestamps: string): Campaign =>
      timedCampaignOf({
        ...flags,
        model: 'quorum',
        set: [`timestamps=${timestamps}`],
        guarantee: 'linearizable',
        faults: 'clock',
        profile: 'partition',
      });
    const kinds = (of: Campaign): (string | null)[] => [2, 4, 5].map((seed) => runTrial(of, seed).kind);
    assert.deepEqual(kinds(plan('wall')), ['linearizable', 'linearizable', 'linearizable']);
    assert.deepEqual(kinds(plan('logical')), [null, null, null]);
  });

  it('finds a planted bug, and explains the violation', () => {
    const planted = timedCampaignOf({
      ...flags,
      bug: 'ack-before-commit',
      profile: 'partition',
      timeLimit: 8,
    });
    const failures = Array.from({ length: 10 }, (_, seed) => runTrial(planted, seed)).filter(
      ({ kind }) => kind !== null,
    );
    assert(failures.length > 0);
    for (const { explanation } of failures) assert.notEqual(explanation, '');
  });
});

describe('a plan', () => {
  it('varies by seed and stays within the time limit, in every profile', () => {
    for (const profile of timedProfiles) {
      const plans = seeds.map((seed) => planTrial({ ...campaign, profiles: [profile] }, seed));
      assert(new Set(plans.map((plan) => JSON.stringify(plan.config.schedule))).size > 1, profile.name);
      for (const { config } of plans) {
        assert(config.schedule.length > 0, profile.name);
        for (const { atMs, durationMs } of config.schedule.filter((entry) => !isHeld(entry)))
          assert(atMs + durationMs <= 3000 + 150);
        assert.equal(new Set(config.schedule.map(({ id }) => id)).size, config.schedule.length);
      }
    }
  });

  it('has crashes that are mostly shorter than an election, and sometimes hit all nodes at once', () => {
    const crashes = timedCampaignOf({ ...flags, profile: 'crash' });
    const entries = seeds.flatMap((seed) => planTrial(crashes, seed).config.schedule);
    const short = entries.filter(({ durationMs }) => durationMs <= 150);
    assert(short.length > entries.length / 2);
    assert(entries.some(({ params }) => params['target'] === 'all'));
  });

  it('uses the given options, and leaves the rest to the seed', () => {
    const given = timedCampaignOf({
      ...flags,
      nodes: 4,
      rate: 7,
      concurrency: 2,
      faults: 'pause',
      set: ['heartbeatMs=33'],
    });
    for (const seed of seeds) {
      const { config } = planTrial(given, seed);
      assert.deepEqual(
        [config.nodes, config.rate, config.concurrency, config.faults, config.options['heartbeatMs']],
        [4, 7, 2, ['pause'], 33],
      );
      assert(config.schedule.every(({ fault }) => fault === 'pause'));
    }
    const sizes = new Set(seeds.map((seed) => planTrial(campaign, seed).config.nodes));
    assert(sizes.size > 1);
  });

  it('uses the requested network, and is otherwise unchanged', () => {
    const there = timedCampaignOf({ ...flags, latency: 'LAN' });
    for (const seed of seeds) {
      const { config, personality } = planTrial(there, seed);
      const baseline = planTrial(campaign, seed);
      const { travel, ...network } = personality.network;
      assert.deepEqual([config.latency, travel], ['lan', networkNamed('lan')]);
      assert.deepEqual({ ...personality, network }, baseline.personality);
      assert.deepEqual({ ...baseline.config, latency: 'lan' }, config);
    }
  });

  it('has profile parameters that depend only on their random stream', () => {
    for (const profile of timedProfiles)
      assert.deepEqual(profile.generate(createPrng(1)), profile.generate(createPrng(1)));
  });
});

describe('a repro line', () => {
  it('includes every option that was given, and no others', () => {
    assert.equal(
      simReproLine({ ...flags, timeLimit: 8 }, { seed: 12, profile: 'crash' }),
      `npm run sim -- --model raft --seeds 1 --seed 12 --profile crash@${release()}`,
    );
    const line = simReproLine(
      { ...flags, nodes: 3, bug: 'ack-before-commit', set: ['reads=lease', 'checkQuorum=off'] },
      { seed: 1, profile: 'slow' },
    );
    assert.equal(
      line,
      `npm run sim -- --model raft --seeds 1 --seed 1 --profile slow@${release()} --nodes 3 --time-limit 3 --set reads=lease --set checkQuorum=off --bug ack-before-commit`,
    );
  });
});

describe('the tally', () => {
  const trial = (seed: number, more: Partial<Trial> = {}): Trial => ({
    seed,
    profile: 'swarm',
    outcome: 'passed',
    kind: null,
    explanation: '',
    unknown: null,
    vacuous: false,
    operations: 10,
    hash: `hash of ${seed}`,
    probes: { elections: 1 },
    ...more,
  });
  const sum = (trials: readonly Trial[]): ReturnType<Tally['summary']> => {
    const tally = new Tally();
    for (const one of trials) tally.add(one);
    return tally.summary();
  };

  it('gives the same summary for trials in any order', () => {
    const trials = [
      trial(1),
      trial(2, { outcome: 'failed', kind: 'crash' }),
      trial(3, { outcome: 'vacuous', vacuous: true }),
      trial(4, { outcome: 'undecided', unknown: 'why' }),
    ];
    assert.deepEqual(sum([...trials].reverse()), sum(trials));
    const { failures, unknown, vacuous, operations, probes, firstUnknown } = sum(trials);
    assert.deepEqual(
      [failures.length, unknown, vacuous, operations, probes, firstUnknown],
      [1, 1, 1, 40, { elections: 4 }, { seed: 4, profile: 'swarm', reason: 'why' }],
    );
  });

  it('gives the reason of the first seed that had nothing to check', () => {
    const vacuous = [7, 3].map((seed) =>
      trial(seed, { outcome: 'vacuous', vacuous: true, whyVacuous: `no write in ${seed}` }),
    );
    assert.deepEqual(sum(vacuous).caveats, ['seed 3 had nothing to check: no write in 3']);
  });

  it('has a hash that covers every trace and its seed', () => {
    const { hash } = sum([trial(1), trial(2)]);
    assert.notEqual(sum([trial(1), trial(3)]).hash, hash);
    assert.notEqual(sum([trial(1), trial(2, { hash: 'another' })]).hash, hash);
  });
});

describe('an abandoned run', () => {
  function abandoned(bug?: string): ReturnType<typeof trialOf> {
    const planted = timedCampaignOf({ ...flags, ...(bug && { bug }), profile: 'partition', timeLimit: 8 });
    const plan = planTrial(planted, 2);
    return trialOf(plan, { ...simulatePlan(plan), abandoned: 'too many messages' });
  }

  it('is unknown, unless its history already shows a violation', () => {
    assert.equal(abandoned().unknown, 'too many messages');
    assert.equal(abandoned('ack-before-commit').kind, 'linearizable');
  });
});
