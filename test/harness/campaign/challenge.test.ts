/** Campaigns whose first seed decides a challenge, or the thresholds of a command line of Maelstrom. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { release } from '../../../harness/build/release.ts';
import { simReproLine, withDefaults, type CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { openProgram } from '../../../harness/campaign/programCampaign.ts';
import { simResultOf, summaryOf, type SimResult } from '../../../harness/campaign/result.ts';
import { mergeShards, readShard } from '../../../harness/campaign/shards.ts';
import { simulate } from '../../../harness/campaign/simulate.ts';
import { planTrial, type TrialPlan } from '../../../harness/campaign/trials/trialPlan.ts';
import { campaignJson, campaignSummary } from '../../../harness/cli/sim/summary.ts';
import type { RunConfig } from '../../../harness/contract/config.ts';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import { planTest } from '../../../harness/engine/planTest.ts';
import { challenges, unmetSettings } from '../../../harness/targets/maelstrom/challenges.ts';
import { runCommand } from '../../command.ts';

async function plansOf(flags: Partial<CampaignOptions>, count: number): Promise<readonly TrialPlan[]> {
  const { campaign } = await openProgram(withDefaults({ maelstrom: 'true', measuredSeed: 0, ...flags }));
  return Array.from({ length: count }, (_, seed) => planTrial(campaign, seed));
}

function loadOf({ nodes, concurrency, rate, timeLimitSeconds, latency, faults }: RunConfig): object {
  return { nodes, concurrency, rate, timeLimitSeconds, latency, faults };
}

describe('the seeds of a challenge', () => {
  for (const challenge of challenges)
    it(`start with the run of ${challenge.name}, and have only its faults`, async () => {
      const [first, ...others] = await plansOf({ challenge: challenge.name }, 20);
      const real = await planTest({ maelstrom: 'true', challenge: challenge.name });
      assert.deepEqual(loadOf(first!.config), loadOf(real.config));
      assert.deepEqual(unmetSettings(challenge, first!.config, false), []);
      for (const { config, personality, isMeasured } of others) {
        assert.notEqual(isMeasured, true);
        assert.ok(config.schedule.every(({ fault }) => fault === challenge.faults));
        assert.deepEqual([personality.network.lossRatio, personality.network.duplicateRatio], [0, 0]);
      }
    });

  it('keep a time limit in their command, even the default of other seeds', () => {
    const lineOf = (flags: Partial<CampaignOptions>): string =>
      simReproLine(withDefaults({ maelstrom: 'a', ...flags }), { seed: 1, profile: 'maelstrom' });
    assert.match(lineOf({ timeLimit: 8 }), /--time-limit 8/);
    assert.doesNotMatch(lineOf({}), /--time-limit/);
  });

  it('name the profile of a later seed without a verdict, which alone would be measured', () => {
    const summary = { ...summaryOf([]), firstUnknown: { seed: 2, profile: 'slow', reason: 'a loop' } };
    const options = withDefaults({ maelstrom: 'a', challenge: '1', measuredSeed: 1 });
    assert.ok(
      simResultOf(summary, 1, options).unknownRepro!.endsWith(`--seed 2 --profile slow@${release()}`),
    );
  });
});

describe('a Maelstrom program in virtual time', function () {
  this.timeout(240_000);
  let folder = '';
  let maelstrom = '';
  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'ordeal-challenge-'));
    maelstrom = join(folder, 'broadcast.cjs');
    // The node that gets a value sends it once to each of the others.
    writeFileSync(
      maelstrom,
      `const values = [];
      let nodes = [];
      require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
        const { src, dest, body } = JSON.parse(line);
        const send = (to, body) => console.log(JSON.stringify({ src: dest, dest: to, body }));
        nodes = body.node_ids ?? nodes;
        if (body.message !== undefined) values.push(body.message);
        if (body.type === 'copy') return;
        if (body.type === 'broadcast')
          for (const to of nodes) if (to !== dest) send(to, { type: 'copy', message: body.message });
        send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, ...(body.type === 'read' && { messages: values }) });
      });`,
    );
  });
  after(() => rmSync(folder, { recursive: true }));

  it('solves a challenge in its first seed, which is told at once, also in shards', async () => {
    const options = { maelstrom, challenge: '3b', seed: 1, seeds: 2, jobs: 1 };
    const told: unknown[] = [];
    const whole = await simulate({ ...options, onTraffic: (traffic) => told.push(traffic) });
    assert.deepEqual(told, [whole.traffic]);
    assert.match(campaignSummary(whole), /Seed 1, .*\n.*\n {2}challenge 3b, Multi-Node Broadcast: solved\n/);
    const shards = [];
    for (const number of [1, 2]) {
      const file = join(folder, `${number}.json`);
      writeFileSync(file, campaignJson(await simulate({ ...options, shard: { number, of: 2 } })));
      shards.push(readShard(file));
    }
    const { traffic, hash } = mergeShards(shards);
    assert.deepEqual([traffic, hash], [whole.traffic, whole.hash]);
  });

  it('warns that another profile does not decide the challenge', async () => {
    const warnings: string[] = [];
    const options = { maelstrom, challenge: '3b', profile: 'swarm', seeds: 1, timeLimit: 1 };
    const { traffic } = await simulate({
      ...options,
      seed: 1,
      onWarning: (one) => warnings.push(inEnglish(one)),
    });
    assert.equal(traffic, undefined);
    assert.match(warnings.join(), /To decide the challenge .* omit --profile/);
  });

  it('fails a challenge, with a scenario that replays', async () => {
    const out = join(folder, 'runs');
    const options = { maelstrom, challenge: '3c', seed: 1, seeds: 1, jobs: 1, store: true, out };
    const { traffic, failures } = await simulate(options);
    assert.equal(traffic?.challenge?.isSolved, false);
    assert.ok(
      failures[0]!.repro.endsWith(`--challenge 3c --seeds 1 --seed 1 --profile maelstrom@${release()}`),
    );
    const replayed = await simulate({ replay: failures[0]!.folder!, store: false });
    assert.equal(replayed.replay?.outcome, 'present');
  });

  it('says what a failing seed tried that Maelstrom does not', async () => {
    const harder = { faults: 'kill', faultInterval: 1, timeLimit: 3 };
    const { caveats } = await simulate({ maelstrom, challenge: '3b', seed: 1, seeds: 1, jobs: 1, ...harder });
    assert.match(caveats.join('\n'), /^seed 1: this run tried more than Maelstrom does: .*\(kill\)$/m);
  });

  it("takes Maelstrom's flags, and misses a threshold again with the command that it prints", async () => {
    const pasted = '-w broadcast --node-count 3 --concurrency 2n --rate 50 --time-limit 2 --latency 100';
    const own = '--latency-dist constant --availability total --fail-if max-latency>50ms --test-count 1';
    const measure = async (words: readonly string[]): Promise<SimResult> => {
      const { code, stdout, stderr } = await runCommand(['sim', ...words, '--json']);
      assert.equal(code, 99, stderr);
      return JSON.parse(stdout) as SimResult;
    };
    const { traffic, hash } = await measure(['--bin', maelstrom, ...`${pasted} ${own}`.split(' ')]);
    assert.equal(traffic?.missed?.length, 1);
    // Half of the operations are broadcasts, each of which costs two messages.
    assert.ok(Math.abs(traffic.messagesPerOperation! - 1) < 0.3);
    assert.ok(traffic.spreadMs!.max <= 100);
    const words = traffic.repro.replaceAll("'", '').split(' ');
    assert.equal((await measure(words.slice(words.indexOf('--bin')))).hash, hash);
  });
});
