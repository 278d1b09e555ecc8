/** Default campaigns of one small store (anyMoment/store.mjs), with and without its mistakes. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openProgram } from '../../../harness/campaign/programCampaign.ts';
import { simulate } from '../../../harness/campaign/simulate.ts';
import { readScenario } from '../../../harness/campaign/stored/scenarioFile.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import type { ScheduleEntry } from '../../../harness/contract/schedule.ts';
import { isAfterSend } from '../../../harness/faults/triggered.ts';
import { runCommand } from '../../command.ts';
import { itDeeper } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { simulateInProcess } from './inProcess.ts';

const submission = 'test/harness/campaign/anyMoment';

function campaign(fields: object, flags: object): ReturnType<typeof simulate> {
  return simulate({ submission, rules: JSON.stringify(fields), jobs: 1, rate: 10, seed: 1, ...flags });
}

/** Without the long seed that a campaign adds to test failover. */
function firstSeeds(fields: object, seeds: number): ReturnType<typeof simulate> {
  return simulateInProcess({ submission, rules: JSON.stringify(fields), rate: 10, seed: 1, seeds });
}

describe('a follower that never recovers from missing the very first write', function () {
  this.timeout(120_000);
  const mistake = { env: { MISTAKE: 'starts-anywhere' } };

  /** It saves running the seeds before. */
  async function firstSeedThatOpensWithCut(): Promise<number> {
    const { campaign: planned } = await openProgram({
      submission,
      set: [],
      timeLimit: 10,
      hasDefaultTimeLimit: true,
    });
    const isOpeningCut = ({ fault, params }: ScheduleEntry): boolean =>
      fault === 'partition' && params['beforeFirstWrite'] === true;
    const seeds = Array.from({ length: 30 }, (_, at) => at + 1);
    return seeds.find((seed) => planTrial(planned, seed).config.schedule.some(isOpeningCut)) ?? assert.fail();
  }

  it('is found by a default campaign, in which the correct store passes', async () => {
    const range = { seed: await firstSeedThatOpensWithCut(), seeds: 1, rate: undefined };
    const { failures } = await campaign(mistake, range);
    assert.equal(failures[0]?.kind, 'convergence');
    assert.match(failures[0].repro, /--profile \w+@\d/);
    const { valid, caveats } = await campaign({}, range);
    assert.equal(valid, true);
    assert.doesNotMatch(caveats.join(), /progress was not checked/);
  });
});

describe('a store that claims to survive power loss', function () {
  this.timeout(120_000);
  const folder = temporaryFolder();
  const saving = (WAY: string): object => ({ survivesPowerLoss: true, env: { WAY } });

  for (const way of ['append', 'rename'])
    itDeeper(`passes if it syncs (${way})`, async (isDeep) => {
      const fields = saving(way);
      const { valid, caveats } = await (isDeep ? campaign(fields, { seeds: 3 }) : firstSeeds(fields, 3));
      assert.equal(valid, true);
      assert.doesNotMatch(caveats.join(), /syncs were not tested/);
    });

  for (const way of ['append-unsynced', 'rename-unsynced'])
    it(`fails without an excuse if it does not (${way})`, async () => {
      const { valid, caveats } = await firstSeeds(saving(way), 1);
      assert.equal(valid, false);
      assert.doesNotMatch(caveats.join(), /does not claim/);
    });

  it('loses power between a response and the sync that follows it, and again in a replay', async () => {
    const rules = JSON.stringify({ ...saving('append-replies-first'), nodes: 1 });
    const flags = '--profile partition --seed 3 --seeds 1 --jobs 1 --no-shrink'.split(' ');
    const found = await runCommand(['sim', submission, '--rules', rules, ...flags, '--out', folder()], 100);
    assert.equal(found.code, 1, found.stdout + found.stderr);
    const latest = join(folder(), 'latest');
    const { id } = readScenario(latest).scenario.schedule.find(isAfterSend)!;
    const history = readFileSync(join(latest, 'history.jsonl'), 'utf8');
    assert.match(history, new RegExp(`"disk-damaged".*"entry":${id}\\b`));
    assert.match(history, /"what":"\w+: 1 file was not synced"/);
    const replay = await runCommand(['sim', '--replay', latest, '--exact', '--no-store']);
    assert.equal(replay.code, 1, replay.stdout + replay.stderr);
  });

  it('is told that its syncs were not tested if it makes no such claim', async () => {
    const { valid, caveats } = await firstSeeds({ env: { WAY: 'append-unsynced' } }, 1);
    assert.equal(valid, true);
    assert.match(caveats.join(), /syncs were not tested.*survivesPowerLoss/);
  });
});
