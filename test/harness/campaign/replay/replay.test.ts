import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { campaignJson, campaignSummary } from '../../../../harness/cli/sim/summary.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { readScenario, type ScenarioFile } from '../../../../harness/campaign/stored/scenarioFile.ts';
import type { SimResult } from '../../../../harness/campaign/result.ts';
import { simulate } from '../../../../harness/campaign/simulate.ts';
import { itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { storedFailure } from '../../../failures/stored.ts';
import { broken, fixed, onlyFaster, writeStore } from './store.ts';

const oneSeed = { seed: 1, seeds: 1, jobs: 1, nodes: 3, timeLimit: 1, rate: 20 };

function triedIn({ replay }: SimResult): readonly string[] {
  return replay!.tried.map(({ what, runs, failure }) => `${what}: ${failure ?? runs}`);
}

describe('replaying a store without conflict resolution', function () {
  const out = temporaryFolder();
  let root = '';
  let submission = '';
  let replay = '';
  let found: SimResult;

  before(async () => {
    root = mkdtempSync(join(tmpdir(), 'ordeal-replay-'));
    submission = join(root, 'store');
    writeStore(submission, broken);
    const campaign = { ...oneSeed, submission, profile: 'slow', faults: 'none', guarantee: 'convergence' };
    found = await storedFailure('crossing-writes', { ...campaign, out: join(root, 'runs') });
    replay = found.failures[0]!.folder!;
  });
  after(() => rmSync(root, { recursive: true }));

  it('starts from two writes, announced apart from the final reads', () => {
    assert.match(
      campaignSummary(found),
      /shrunk to 0 faults and 2 operations on 3 nodes, followed by the final/,
    );
  });

  it('fails after an edit that only changes the timing, and stores two writes that still conflict', async () => {
    writeStore(submission, onlyFaster);
    const result = await simulate({ replay, out: out() });
    assert.equal(result.valid, false);
    assert.deepEqual(triedIn(result).slice(0, 2), ['scenario: 1', 'timings: convergence']);
    assert.match(campaignSummary(result), /no longer fails, but another timing does/);
    assert.deepEqual(schemaProblems('sim', JSON.parse(campaignJson(result))), []);
    const folder = result.failures[0]!.folder!;
    assert.equal(readScenario(folder).scenario.operations?.length, 2);
    assert.deepEqual(triedIn(await simulate({ replay: folder, store: false })), ['scenario: convergence']);
  });

  itLong('passes once conflicts are resolved, and says what it tried', async () => {
    writeStore(submission, fixed);
    const result = await simulate({ replay, out: out() });
    assert.equal(result.valid, true);
    assert.deepEqual(triedIn(result), ['scenario: 1', 'timings: 21', 'seed: 1', 'seed-timings: 4']);
    assert.match(
      campaignSummary(result),
      /no violation found in 27 runs[^]*tried the original seed 1: passed/,
    );
  });
});

describe('a replay whose scenario passes', function () {
  const out = temporaryFolder();

  function edit(folder: string, change: (stored: ScenarioFile) => ScenarioFile): void {
    writeFileSync(join(folder, 'scenario.json'), JSON.stringify(change(readScenario(folder))));
  }

  it('runs the original seed under its schedule, even if that file is gone', async () => {
    const schedule = join(out(), 'schedule.json');
    writeFileSync(schedule, JSON.stringify([{ fault: 'restart-all', atMs: 600, durationMs: 100 }]));
    const campaign = { ...oneSeed, model: 'crdt', bug: 'counter-not-durable', schedule, shrink: false };
    const replay = (await simulate({ ...campaign, store: true, out: out() })).failures[0]!.folder!;
    rmSync(schedule);
    edit(replay, (stored) => ({ ...stored, scenario: { ...stored.scenario, schedule: [] } }));
    const result = await simulate({ replay, shrink: false, out: out() });
    assert.deepEqual(triedIn(result), ['scenario: 1', 'timings: 21', 'seed: states-inflate']);
    const historyIn = (folder: string): string => readFileSync(join(folder, 'history.jsonl'), 'utf8');
    assert.equal(historyIn(result.failures[0]!.folder!), historyIn(replay));

    const exact = await simulate({ replay, exact: true });
    assert.deepEqual([exact.valid, exact.hash, triedIn(exact)], [true, result.hash, ['scenario: 1']]);

    const stop = new AbortController();
    const stopped = await simulate({ replay, signal: stop.signal, onRetry: () => stop.abort() });
    assert.deepEqual([stopped.valid, triedIn(stopped)], ['unknown', ['scenario: 1']]);
  });

  it('needs the profile only for the original seed', async () => {
    const campaign = { ...oneSeed, model: 'crdt', bug: 'counter-not-durable', profile: 'crash', seeds: 20 };
    const [failure] = (await simulate({ ...campaign, shrink: false, store: true, out: out() })).failures;
    const replay = failure!.folder!;
    for (const profile of ['removed', 'directed']) {
      edit(replay, (stored) => ({
        ...stored,
        options: { ...stored.options, profile },
        scenario: { ...stored.scenario, profile },
      }));
      const { hash } = readScenario(replay);
      const again = await simulate({ replay, out: out() });
      assert.deepEqual(
        [again.replay?.outcome, readScenario(again.failures[0]!.folder!).hash],
        ['present', hash],
      );
    }
    edit(replay, (stored) => ({ ...stored, scenario: { ...stored.scenario, schedule: [] } }));
    assert.deepEqual(triedIn(await simulate({ replay })), ['scenario: 1', 'timings: 21']);
  });

  it('is refused, without blaming Ordeal, if an edit names what the system lacks', async () => {
    const stored = readScenario('test/harness/campaign/released/1.2.0-partition.json');
    const entry = { id: 0, fault: 'kill', atMs: 1, durationMs: 9, params: {}, seed: '1' };
    const op = { f: 'read', key: 'k', value: null, atUs: 1, thread: 0 };
    const replay = join(out(), 'edited.json');
    for (const [changes, message] of [
      [{ schedule: [{ ...entry, fault: 'gentle' }] }, /"gentle"\. Correct schedule/],
      [{ schedule: [{ ...entry, params: { nodes: ['n9'] } }] }, /n9.*Correct schedule/],
      [{ operations: [op, { ...op, node: 'n9' }] }, /no node n9\. Correct operations\[1\]/],
      [{ operations: [{ ...op, entry: 'n9' }] }, /no node n9\. Correct operations\[0\]/],
      [{ operations: [{ ...op, f: 'cas', value: 1 }] }, /\[from, to\].*Correct operations\[0\]/],
    ] as const) {
      writeFileSync(replay, JSON.stringify({ ...stored, scenario: { ...stored.scenario, ...changes } }));
      await assert.rejects(simulate({ replay, store: false }), { name: 'UsageError', message });
    }
  });

  it('takes its verdict from the same steps with final reads, if it reads nothing itself', async () => {
    const options = { model: 'crdt', faults: 'none', set: [], timeLimit: 1 };
    const scenario = {
      seed: 1,
      profile: 'crash',
      timing: 0,
      nodes: 3,
      concurrency: 1,
      timeLimitMs: 200,
      schedule: [],
      operations: [{ key: 'counter', f: 'add', value: 1, thread: 0, atUs: 0 }],
      rate: null,
      hasFinalReads: false,
      hasQuietNetwork: true,
    };
    const replay = join(out(), 'crash.json');
    writeFileSync(replay, JSON.stringify({ version: 1, options, failure: { kind: 'crash' }, scenario }));
    const result = await simulate({ replay });
    assert.deepEqual(
      [result.replay?.tried[0]?.unknown, result.valid, result.replay?.outcome],
      [1, true, 'gone'],
    );
    assert.equal((await simulate({ replay, exact: true })).valid, 'unknown');
  });

  it('runs a directed test with other seeds', async () => {
    const campaign = {
      model: 'quorum',
      bug: 'ack-before-write',
      test: 'forgets-after-kill',
      seed: 1,
      seeds: 1,
    };
    const failure = (await simulate({ ...campaign, store: true, out: out() })).failures[0]!;
    assert.equal((failure.shrunk ?? failure.unshrunk)?.faults, 1);
    const replay = failure.folder!;
    edit(replay, ({ options: { bug: _, ...options }, ...stored }) => ({ ...stored, options }));
    const result = await simulate({ replay, out: out() });
    assert.deepEqual([result.valid, triedIn(result)], [true, ['scenario: 1', 'timings: 5']]);
  });
});
