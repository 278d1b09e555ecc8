/** Held faults, and the evidence of a failover, on reference models whose timeouts outlast every timed fault. */
import assert from 'node:assert/strict';
import {
  campaignOf,
  simReproLine,
  withDefaults,
  type CampaignOptions,
} from '../../../harness/campaign/campaign.ts';
import { simResultOf, summaryOf, type SimResult } from '../../../harness/campaign/result.ts';
import { simulate } from '../../../harness/campaign/simulate.ts';
import { planScenario } from '../../../harness/campaign/trials/planScenario.ts';
import { recordSeed, type Campaign } from '../../../harness/campaign/trials/trialPlan.ts';
import { judgeTrial, runTrial, simulatePlan } from '../../../harness/campaign/trials/trial.ts';
import { campaignSummary } from '../../../harness/cli/sim/summary.ts';
import { faultEventsIn } from '../../../harness/contract/faultEvent.ts';
import type { Sighting } from '../../../harness/contract/results.ts';
import type { RunSettings } from '../../../harness/contract/runOptions.ts';
import type { DeclaredFault } from '../../../harness/contract/schedule.ts';
import { planRun } from '../../../harness/engine/plan.ts';
import { isHeld, leaderRemovals } from '../../../harness/faults/heldFault.ts';
import { sumOf } from '../../../harness/results/evidence/ledger.ts';
import { reproLine } from '../../../harness/results/repro.ts';
import { referenceTarget } from '../../../harness/targets/reference/target.ts';
import { withModel } from '../../nodes/withModel.ts';

function waiting(seconds: number, flags: Partial<CampaignOptions> = {}): CampaignOptions {
  const set = ['failover=highest-log', `heartbeatTimeout=${1000 * seconds}`];
  return withDefaults({ model: 'leader-follower', set, nodes: 3, rate: 10, faults: 'partition', ...flags });
}

/** A system that aims its faults has only its leader taken away, and not each node. */
function aimedAtLeader(options: CampaignOptions): Campaign {
  const campaign = campaignOf(options);
  const fault = options.faults!;
  const declaredFaults = [
    { fault, params: fault === 'partition' ? { shape: 'isolate-leader' } : { target: 'leader' } },
  ];
  return withModel(campaign, { ...campaign.target.model, declaredFaults });
}

function resultOf(options: CampaignOptions, seeds = 2, campaign = campaignOf(options)): SimResult {
  const trials = Array.from({ length: seeds }, (_, seed) => runTrial(campaign, seed));
  return simResultOf(summaryOf(trials), 0, options);
}

describe('failover', function () {
  this.timeout(60_000);

  it('leaves a campaign unknown if every fault was too short, and says what to run', () => {
    const { valid, gaps } = resultOf(waiting(12, { profile: 'partition' }));
    assert.deepEqual([valid, gaps.map(({ owner }) => owner)], ['unknown', ['setup']]);
    assert.match(gaps[0]!.text, /--profile failover/);
  });

  for (const faults of ['partition', 'kill', 'pause', 'disk'])
    it(`is forced by a held ${faults}, which then ends, and which its scenario repeats`, () => {
      const campaign = aimedAtLeader(waiting(12, { profile: 'failover', faults, timeLimit: 2 }));
      const { plan, scenarioOf } = recordSeed(campaign, 1);
      const { history } = simulatePlan(plan);
      const end = faultEventsIn(history).find((event) => event.kind === 'failover');
      assert.equal(end?.outcome, 'replaced');
      assert.ok(end.timeNs > 12e9 && end.timeNs < 40e9, `${end.timeNs}`);
      const replayed = simulatePlan(planScenario(campaign, scenarioOf(history))).history;
      // A script draws no random numbers, so other clients make its final reads.
      const healed = history.findIndex(({ f }) => f === 'heal') + 1;
      assert.deepEqual(replayed.slice(0, healed), history.slice(0, healed));
    });

  it('gets a seed of its own if the others end before its turn', async () => {
    const { valid, seeds, failover, caveats } = await simulate({
      ...waiting(12),
      seed: 0,
      seeds: 2,
      jobs: 1,
    });
    assert.deepEqual([valid, seeds, failover?.untested], [true, 3, undefined]);
    assert.ok(failover!.leaderChanges > 0 && failover!.servedWithinMs! > 12_000, JSON.stringify(failover));
    assert.match(caveats.join(), /seed \d was added/);
  });

  it('is not tested by a held partition of links that the nodes bypass', () => {
    const { plan } = recordSeed(aimedAtLeader(waiting(300, { profile: 'failover' })), 1);
    const recorded = simulatePlan(plan);
    const sightingWith = (linkMessages: number): Sighting | undefined =>
      judgeTrial(plan, { ...recorded, observed: { ...recorded.observed!, linkMessages } }).ledger
        ?.failover?.[0];
    assert.equal(sightingWith(1)?.seen, 1);
    assert.match(sightingWith(0)!.otherwise!.text, /cut nothing.*--faults kill/);

    const brief = recordSeed(campaignOf(waiting(300, { profile: 'partition' })), 1).plan;
    const tooShort = judgeTrial(brief, simulatePlan(brief)).ledger!;
    assert.match(tooShort.failover![0]!.otherwise!.text, /--profile failover/);
    const sum = sumOf(tooShort, { failover: [sightingWith(0)!] });
    assert.match(sum.failover![0]!.otherwise!.text, /--faults kill/);
  });

  it('holds no fault that has already caused one', () => {
    const { plan } = recordSeed(aimedAtLeader(waiting(0.3, { profile: 'failover', faults: 'pause' })), 1);
    assert.ok(simulatePlan(plan).history.every(({ f }) => f !== 'failover'));
  });

  it('is counted in the summary of a pass', () => {
    const result = resultOf(waiting(12, { profile: 'failover' }));
    assert.equal(result.valid, true);
    assert.match(campaignSummary(result), /leader changes: 4; each node was taken away/);
  });

  const untested = [
    ['kept', waiting(300, { profile: 'failover', faults: 'pause' }), 1],
    ['too-short', waiting(12, { profile: 'partition' }), 1],
    ['own-timing', waiting(12, { profile: 'partition', timeLimit: 8 }), 2],
    ['fixed-leader', waiting(12, { set: ['failover=none'] }), 2],
    ['no-fault', waiting(12, { faults: 'slow' }), 2],
  ] as const;
  for (const [why, options, seeds] of untested)
    it(`is called untested by a pass: ${why}`, () => {
      const result = resultOf(options, seeds, why === 'kept' ? aimedAtLeader(options) : undefined);
      assert.deepEqual([result.valid, result.failover], [true, { leaderChanges: 0, untested: why }]);
      const hasRemedy = why !== 'kept' && why !== 'fixed-leader';
      const remedy = /not tested: a change of leader\. To test that: --profile failover/;
      assert.match(campaignSummary(result), hasRemedy ? remedy : /failover was not tested/);
    });

  it('gets a turn only where other profiles may be too short, also in the command that repeats the seeds', () => {
    const all = [waiting(12), waiting(12, { timeLimit: 8 }), waiting(0.3)];
    const turns = all.map((options) => campaignOf(options).profiles.some(({ name }) => name === 'failover'));
    assert.deepEqual(turns, [true, false, false]);
    const lines = all.map((options) => simReproLine(options, { seed: 1, seeds: 9, profile: undefined }));
    assert.deepEqual(
      lines.map((line) => line.includes('--time-limit')),
      [false, true, false],
    );
  });

  const realRuns: readonly (readonly [RunSettings, string | undefined, readonly string[]])[] = [
    [{}, 'required', ['partition', 'kill']],
    [{ faults: 'pause,kill' }, 'required', ['kill']],
    [{ faults: 'clock' }, 'no-fault', []],
    [{ timeLimit: 30 }, 'own-timing', []],
    [{ nodes: 1 }, 'fixed-leader', []],
    [{ model: 'quorum' }, undefined, ['partition', 'kill']],
    [{ model: 'quorum', faults: 'partition' }, undefined, []],
  ];
  for (const [settings, demand, held] of realRuns)
    it(`is planned for a real run with ${JSON.stringify(settings)}`, () => {
      const { config } = planRun(referenceTarget({ model: 'raft', seed: 1, ...settings }));
      assert.deepEqual(
        [config.failover, config.schedule.filter(isHeld).map(({ fault }) => fault)],
        [demand, held],
      );
      assert.equal(reproLine(config).includes('--time-limit'), 'timeLimit' in settings);
    });

  it('holds a fault that a test aims only within that aim', () => {
    const heldFor = (aim: Omit<DeclaredFault, 'fault'>): unknown =>
      leaderRemovals(['kill'], [{ fault: 'kill', ...aim }]).map(({ params }) => params);
    assert.deepEqual(heldFor({ params: { role: 'db' } }), [{ target: 'leader', role: 'db' }]);
    assert.deepEqual(heldFor({ params: { target: 'all' } }), []);
    assert.deepEqual(heldFor({ params: { nodes: ['n2'] } }), []);
    assert.deepEqual(heldFor({ params: {}, durationMs: 100 }), []);
  });
});
