import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { openCampaign } from '../../../harness/campaign/workers.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import type { RunSettings } from '../../../harness/contract/runOptions.ts';
import type { Validity } from '../../../harness/contract/verdict.ts';
import { planTest } from '../../../harness/engine/planTest.ts';
import {
  simCommandAfter,
  simCommandOf,
  simFlagsAfter,
  type FinishedRun,
} from '../../../harness/engine/simCommand.ts';
import { effectiveSettings } from '../../../harness/engine/userSettings.ts';
import { askWorker } from '../../../harness/engine/worker.ts';

describe('the sim command after a run', () => {
  let folder: string;
  before(() => (folder = mkdtempSync(join(tmpdir(), "ordeal-it's here-"))));
  after(() => rmSync(folder, { recursive: true }));

  async function finished(given: RunSettings, valid: Validity): Promise<FinishedRun> {
    const settings = effectiveSettings({ ...given, seed: 1 });
    const { config, model, target } = await planTest(settings);
    const configFile = join(folder, 'config.json');
    writeFileSync(configFile, JSON.stringify(config));
    return { settings, config, model, target, valid, configFile };
  }

  async function commandAfter(given: RunSettings, valid: Validity): Promise<string | undefined> {
    const flags = simFlagsAfter(await finished(given, valid));
    return flags && simCommandOf(flags);
  }

  it('names only the model after a default pass', async () =>
    assert.equal(await commandAfter({ model: 'raft' }, true), 'npm run sim -- --model raft'));

  it("keeps the user's choices after a pass, apart from load and length", async () => {
    const given = { model: 'quorum', set: ['r=3'], nodes: 3, faults: 'kill', rate: 9, timeLimit: 5 };
    assert.equal(
      await commandAfter(given, true),
      'npm run sim -- --model quorum --nodes 3 --set r=3 --faults kill',
    );
  });

  for (const given of [
    { model: 'raft' },
    { model: 'raft', bug: 'sessions-not-in-snapshot' },
    { model: 'raft', nodes: 3, workload: 'append', guarantee: 'serializable', set: ['reads=leader'] },
  ])
    it(`plans the failed run of ${JSON.stringify(given)} again`, async () => {
      const run = await finished(given, false);
      const { campaign } = await openCampaign(simFlagsAfter(run)!);
      const { config } = planTrial(campaign, 0);
      for (const name of ['bug', 'nodes', 'workload', 'guarantee', 'schedule', 'timeLimitSeconds'] as const)
        assert.deepEqual(config[name], run.config[name], name);
      // Seeds still vary the options that the run left at their defaults.
      const chosen = run.model.options.filter((one) => run.config.options[one.name] !== one.default);
      for (const { name } of chosen) assert.equal(config.options[name], run.config.options[name], name);
    });

  it('quotes the path of the schedule', async () =>
    assert.match(
      (await commandAfter({ model: 'raft' }, false))!,
      / --schedule '[^']*'\\''s here-\w+\/config\.json'$/,
    ));

  it('has no faults after a failure without any', async () =>
    assert.match((await commandAfter({ model: 'raft', faults: 'none' }, false))!, / --faults none /));

  it('uses only flags that sim has for a Maelstrom program', async () => {
    const bin = resolve('test/submissions/maelstrom-counter/counter.mjs');
    const given = { bin, workload: 'g-counter', failIf: ['msgs-per-op>9'], args: ['--fast'] };
    assert.match(
      (await commandAfter(given, true))!,
      /^npm run sim -- --maelstrom \S+ --workload g-counter --faults none -- --fast$/,
    );
  });

  it('is given if the cluster stopped writing', async () => {
    const run = await finished({ model: 'raft' }, 'unknown');
    const flags = simFlagsAfter({ ...run, gaps: [{ code: 'no-write', text: '' }] });
    assert.equal(flags?.schedule, run.configFile);
  });

  it('is absent without a verdict, and after a directed test', async () => {
    assert.equal(await commandAfter({ model: 'raft' }, 'unknown'), undefined);
    assert.equal(await commandAfter({ model: 'raft', test: 'stale-read' }, false), undefined);
  });

  it('is given for a program that the simulator takes', async () => {
    const run = await finished({ submission: 'test/submissions/eventual-node' }, false);
    assert.match(
      (await simCommandAfter(run, {}))!,
      /^npm run sim -- --submission \S+eventual-node .*--schedule /,
    );
  });

  it('is withheld for a program that compiles whenever it starts', async () => {
    const submission = join(folder, 'go');
    mkdirSync(submission);
    const manifest = {
      name: 'compiles',
      model: 'quorum',
      run: ['go', 'run', '.', '{port}', '{peerUrlList}'],
    };
    writeFileSync(join(submission, 'submission.json'), JSON.stringify(manifest));
    assert.equal(await simCommandAfter(await finished({ submission }, true), {}), undefined);
  });

  it('is withheld for a test of a running cluster, whose file is not loaded again', async () => {
    const system = join(folder, 'running.mjs');
    const loads = join(folder, 'loads');
    writeFileSync(
      system,
      `import { appendFileSync } from 'node:fs';
      appendFileSync(${JSON.stringify(loads)}, 'loaded;');
      export default {
        nodes: ['http://127.0.0.1:1'], connect: () => null, operations: { get: () => 1 }, generate: () => ({ f: 'get' }),
        spec: { init: 1, step: (state) => state },
      };`,
    );
    const run = await finished({ system, network: 'loopback' }, true);
    writeFileSync(loads, '');
    assert.equal(await simCommandAfter(run, {}), undefined);
    assert.equal(readFileSync(loads, 'utf8'), '');
    await assert.rejects(askWorker({}, {}, { accepts: { system } }), /running/);
  });
});
