/** `sim --replay` of a folder of runs. */
import assert from 'node:assert/strict';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { exitCodes } from '../../../../harness/contract/exit.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { readScenario } from '../../../../harness/campaign/stored/scenarioFile.ts';
import { replaySuite, type SuiteResult } from '../../../../harness/campaign/replay/suite.ts';
import { effectiveOptions } from '../../../../harness/campaign/userOptions.ts';
import { readResults } from '../../../../harness/store/runFolder.ts';
import { runCommand } from '../../../command.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('sim --replay of a folder of runs', function () {
  this.timeout(120_000);
  const suite = temporaryFolder();
  let root = '';
  let failure = '';

  before(async () => {
    root = mkdtempSync(join(tmpdir(), 'ordeal-suite-'));
    const command =
      'sim --model crdt --bug merge-adds --profile partition --faults none --nodes 3 --time-limit 1 --seed 1 --seeds 1';
    const { stdout } = await runCommand([...command.split(' '), '--no-shrink', '--out', root]);
    assert.match(stdout, /Seed 1, not shrunk, has [^]*report\.html/);
    failure = realpathSync(join(root, 'latest'));
  });
  after(() => rmSync(root, { recursive: true }));

  function addRun(name: string): string {
    cpSync(failure, join(suite(), name), { recursive: true });
    return join(suite(), name);
  }

  function addScenario(name: string, options: object, scenario: object = {}): void {
    const stored = readScenario(failure);
    const changed = {
      options: { ...stored.options, ...options },
      scenario: { ...stored.scenario, ...scenario },
    };
    writeFileSync(join(suite(), name), JSON.stringify({ ...stored, ...changed }));
  }

  function addRealRun(name: string, valid: boolean): void {
    const folder = addRun(name);
    rmSync(join(folder, 'scenario.json'));
    writeFileSync(join(folder, 'results.json'), JSON.stringify({ ...readResults(folder), valid }));
  }

  it('replays each failure once, reports what it cannot replay, and adds nothing', async () => {
    symlinkSync(addRun('fails'), join(suite(), 'latest'));
    addRun('fails-again');
    writeFileSync(join(addRun('damaged'), 'scenario.json'), '{');
    addScenario('moved.json', { model: undefined, bug: undefined, submission: join(root, 'gone') });
    const moves = [
      { atUs: 100_000, kind: 'start-load' },
      { atUs: 2_000_000, kind: 'finish' },
    ];
    addScenario(
      'session.json',
      { bug: undefined },
      { script: { kind: 'session', steps: moves }, timeLimitMs: 20_000 },
    );
    addRealRun('real-failure', false);
    addRealRun('real-pass', true);
    mkdirSync(join(suite(), 'notes'));
    writeFileSync(join(suite(), 'other.json'), '{}');
    const entries = readdirSync(suite());

    const { code, stdout } = await runCommand(['sim', '--replay', suite(), '--out', suite(), '--json']);
    const result = JSON.parse(stdout) as SuiteResult;
    assert.equal(code, exitCodes.invalid);
    assert.deepEqual(schemaProblems('replaySuite', result), []);
    assert.deepEqual(
      result.runs.map((run) => `${basename(run.path)}: ${'error' in run ? 'error' : run.valid}`),
      ['damaged: error', 'fails: false', 'moved.json: error', 'session.json: true'],
    );
    assert.deepEqual(
      result.skipped.map(({ path, reason }) => `${basename(path)}: ${reason}`),
      ['fails-again: duplicate', 'notes: not-a-run', 'real-failure: real-failure', 'real-pass: no-failure'],
    );
    assert.deepEqual(readdirSync(suite()), entries);
  });

  it('passes only if every failure could be replayed', async () => {
    addScenario('fixed.json', { bug: undefined });
    const { code, stdout } = await runCommand(['sim', '--replay', suite()]);
    assert.equal(code, exitCodes.valid);
    assert.match(stdout, /tried the original seed 1: passed[^]*1 of 1 stored failure passed/);
    writeFileSync(join(suite(), 'damaged.json'), '{ "scenario":');
    assert.equal((await replaySuite(suite(), { exact: true })).valid, 'unknown');
  });

  it('stores reports in another folder', async () => {
    addRun('fails');
    await replaySuite(suite(), { out: join(root, 'reports') });
    assert.equal(readResults(join(root, 'reports', 'latest'))?.valid, false);
  });

  it('rejects a folder without a failure, and flags that it would ignore', async () => {
    addRealRun('real-pass', true);
    await assert.rejects(replaySuite(suite()), /has no simulated failure/);
    assert.throws(() => effectiveOptions({ replay: suite(), seeds: 9 }), /omit --seeds 9/);
    assert.throws(() => effectiveOptions({ model: 'raft', exact: true }), /add --replay/);
  });
});
