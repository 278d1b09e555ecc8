/** A seed belongs to its release, and a scenario is what outlasts one. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { release } from '../../../harness/build/release.ts';
import { simReproLine } from '../../../harness/campaign/campaign.ts';
import type { SimResult } from '../../../harness/campaign/result.ts';
import { mergeShards, readShard } from '../../../harness/campaign/shards.ts';
import { simulate, type SimOptions } from '../../../harness/campaign/simulate.ts';
import { simulateTests } from '../../../harness/campaign/simulateTests.ts';
import type { ScenarioFile } from '../../../harness/campaign/stored/scenarioFile.ts';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import { scenarioPath } from '../../../harness/store/runFolder.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { needs } from '../../programs.ts';
import { missingPython } from '../guests/python/running.ts';
import { written } from '../targets/custom/virtual/simulated.ts';

const failing = { model: 'raft', bug: 'ack-before-commit', seed: 2, seeds: 3, jobs: 1, timeLimit: 3 };

describe('a seed', function () {
  this.timeout(120_000);

  for (const subject of [
    { model: 'raft', seeds: 8 },
    { model: 'quorum', seeds: 8 },
    { submission: 'test/submissions/eventual-node', seeds: 3 },
    { submission: 'test/submissions/quorum-python', seeds: 3 },
  ])
    it(`gives the same run twice, with any number of jobs: ${subject.model ?? subject.submission}`, async function () {
      if (subject.submission?.endsWith('python')) needs(this, missingPython());
      const hashOf = async (seed: number, jobs: number): Promise<string> =>
        (await simulate({ ...subject, timeLimit: 1, seed, jobs })).hash;
      const alone = await hashOf(1, 1);
      assert.equal(await hashOf(1, 3), alone);
      if (subject.model !== undefined) assert.notEqual(await hashOf(2, 1), alone);
    });
});

describe('the release after the @ of a profile', function () {
  this.timeout(120_000);

  async function campaign(profile: string): Promise<{ hash: string; repro: string; warnings: string[] }> {
    const warnings: string[] = [];
    const { hash, failures } = await simulate({
      ...failing,
      profile,
      onWarning: (warning) => warnings.push(inEnglish(warning)),
    });
    return { hash, repro: failures[0]!.repro, warnings };
  }

  it('is this one in a printed command, and may be left out', async () => {
    const plain = await campaign('partition');
    assert.ok(plain.repro.includes(` --profile partition@${release()} `), plain.repro);
    assert.deepEqual(plain.warnings, []);
    assert.deepEqual(await campaign(`partition@${release()}`), plain);
  });

  it('changes no run, but any other gets a warning', async () => {
    const plain = await campaign('partition');
    for (const other of ['4', '0.1.0', '', `${release()}@2`]) {
      const { warnings, ...run } = await campaign(`partition@${other}`);
      assert.deepEqual({ ...run, warnings: [] }, plain);
      assert.match(
        warnings.join('\n'),
        /^--profile partition@\S* does not name this release, .* may differ.*$/,
      );
    }
  });

  it('works in the same way for a directed test', async () => {
    const said: string[] = [];
    const options: SimOptions = {
      model: 'raft',
      bug: failing.bug,
      test: 'no-majority',
      profile: 'directed@4',
    };
    await simulateTests(
      { ...options, jobs: 1, onWarning: (warning) => said.push(inEnglish(warning)) },
      ({ failures }) => said.push(failures[0]!.repro),
    );
    assert.match(said[0]!, /directed@4 does not name this release/);
    assert.ok(said[1]!.includes(` --seed 1 --profile directed@${release()} `), said[1]);
    await assert.rejects(simulate({ model: 'raft', profile: 'directed@4' }), /add --test/);
  });
});

describe('what another release has stored', function () {
  this.timeout(120_000);
  const folder = temporaryFolder();

  const aboutRelease = ({ coded = [] }: SimResult): readonly string[] =>
    coded.filter(({ code }) => code.startsWith('scenario-of-')).map(({ text }) => text);

  async function storedFile(): Promise<ScenarioFile> {
    const { failures } = await simulate({ ...failing, profile: 'partition', store: true, out: folder() });
    return JSON.parse(readFileSync(scenarioPath(failures[0]!.folder!), 'utf8')) as ScenarioFile;
  }

  async function replayed(file: object): Promise<SimResult> {
    const replay = written(folder(), 'edited.json', JSON.stringify(file));
    const result = await simulate({ replay, exact: true, out: folder() });
    assert.equal(result.replay?.outcome, 'present');
    return result;
  }

  it('is said to differ in a replay, but only if it does', async () => {
    const file = await storedFile();
    assert.equal(file.release, release());
    assert.deepEqual(aboutRelease(await replayed({ ...file, release: '0.9.0' })), []);
    assert.deepEqual(aboutRelease(await replayed({ ...file, hash: 'of another program' })), []);
    assert.match(
      aboutRelease(await replayed({ ...file, release: '0.9.0', hash: 'other' })).join(),
      /^Ordeal 0\.9\.0 stored this scenario, and its run differs/,
    );
  });

  it('keeps that release in the commands of merged shards', async () => {
    const {
      valid: _,
      firstUnknown: __,
      ...result
    } = await simulate({ ...failing, profile: 'partition', shard: { number: 1, of: 1 } });
    const trials = result.shard!.trials.map((trial) => ({ ...trial, revision: 3 }));
    const shard = { ...result.shard, release: '0.9.0+5d41402abc4b', trials };
    const file = written(folder(), 'shard.json', JSON.stringify({ ...result, shard }));
    assert.match(mergeShards([readShard(file)]).failures[0]!.repro, / --profile partition@0\.9\.0 /);
  });
});

describe('the command that repeats a seed', () => {
  it('keeps an untrusted program in the sandbox', () => {
    assert.match(simReproLine({ submission: 'a', isolation: 'sandbox' }, { seed: 1 }), / a --sandbox /);
    assert.doesNotMatch(simReproLine({ submission: 'a', isolation: 'process' }, { seed: 1 }), /sandbox/);
  });
});
