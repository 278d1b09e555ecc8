/** `npm run check` on a run folder reports what the run itself reported. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Claim } from '../../../../harness/contract/claim.ts';
import { defaultOptions } from '../../../../harness/contract/options.ts';
import { models } from '../../../../nodes/index.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { createRunFolder, type RunPaths } from '../../../../harness/store/runFolder.ts';
import type { Problem, Results } from '../../../../harness/contract/results.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { syntheticRun } from '../../../reports/syntheticRun.ts';
import { parseDrawing } from '../../checkers/notation.ts';
import { check, lines } from './inProcess.ts';

const { config, history, results } = syntheticRun({
  seed: 1,
  operations: 300,
  seconds: 5,
  faults: false,
  staleRead: true,
});

describe('npm run check on a run folder', () => {
  const folder = temporaryFolder();

  function stored(kept: Results, events = history, tested = config): RunPaths {
    const run = createRunFolder(tested, { out: folder(), startedAt: new Date() });
    run.writeConfig(tested);
    run.writeResults(kept);
    writeFileSync(run.paths.history, lines(events));
    return run.paths;
  }

  it('explains the violation, with advice for the model of the run', async () => {
    const staleRead = parseDrawing(`p0@n1 |- x: write 2 -|\np1@n3 ${' '.repeat(20)}|- x: read -> null -|`);
    const { exitCode, stdout } = await check(stored(results, staleRead.history).folder);
    assert.equal(exitCode, 1);
    assert.match(stdout, /\n {2}n3 returned null after .*\n {2}Likely cause: .*\n {2}Fix: .*ReadIndex/);
    assert.match(stdout, /^.*\n {2}linearizable is violated\n/);
    assert.doesNotMatch(stdout, /non-linearizable|counterexample/);
  });

  describe('in the terminal and in its report', () => {
    const staleRead = parseDrawing(`p0@n1 |- x: write 2 -|\np1@n3 ${' '.repeat(20)}|- x: read -> null -|`);

    function databaseWith(claim: Omit<Claim, 'because'>) {
      const system = { given: 'redis', version: '7', claim: { ...claim, because: 'so it says' } };
      return { ...config, model: 'redis', options: {}, guarantee: 'linearizable', system } as const;
    }

    /** What the terminal and the report say. */
    async function accountsOf(paths: RunPaths, ...flags: string[]) {
      const report = join(folder(), 'report.html');
      const { stdout } = await check(paths.folder, '--report', report, ...flags);
      return [stdout, readFileSync(report, 'utf8').replaceAll('</dt><dd>', ': ')];
    }

    for (const [claim, answer] of [
      [{ guarantees: [] }, 'no'],
      [{ guarantees: ['linearizable'] }, 'yes'],
    ] as const)
      it(`says "${answer}" to whether a database promises what was violated, even without results.json`, async () => {
        const paths = stored(results, staleRead.history, databaseWith(claim));
        rmSync(paths.results);
        for (const text of await accountsOf(paths)) {
          assert(text.includes(`Promised by the database: ${answer} (so it says)`), text.slice(0, 1000));
          assert(!text.includes('Fix: '));
        }
      });

    it('does not hold a database to what it promises only to clients that stay on one node', async () => {
      const { history: moved } = parseDrawing('p0@n1 |- x: write 2 -|  |- x: read -> null -|');
      const paths = stored(
        results,
        moved,
        databaseWith({ guarantees: ['sequential'], sessions: 'one-node' }),
      );
      for (const text of await accountsOf(paths, '--guarantee', 'sequential'))
        assert(text.includes('Promised by the database: no'), text.slice(0, 1000));
    });

    it('holds a database to a promise that does not depend on where its clients go', async () => {
      const reads = ['n1', 'n2', 'n3'].map(
        (node, at) => `p${at + 1}@${node} ${' '.repeat(20)}|- x: read -> null -|`,
      );
      const { history: lost } = parseDrawing(['p0@n1 |- x: write 2 -|', ...reads].join('\n'));
      const paths = stored(
        results,
        lost,
        databaseWith({ guarantees: ['no-lost-writes'], sessions: 'one-node' }),
      );
      // These results are those of a longer history.
      rmSync(paths.results);
      for (const text of await accountsOf(paths, '--guarantee', 'no-lost-writes'))
        assert(text.includes('Promised by the database: yes'), text.slice(0, 1000));
    });

    it('says what was checked, even if that is the claim', async () => {
      const [, report] = await accountsOf(stored(results, staleRead.history));
      assert.match(report!, /checked against: (<[^>]*>)*linearizable/);
    });

    it('names the cause that lies in the options', async () => {
      const options = { ...defaultOptions(models.find(({ name }) => name === 'quorum')!), n: 3, r: 1, w: 1 };
      const tested = { ...config, model: 'quorum', options, guarantee: 'linearizable' } as const;
      for (const text of await accountsOf(stored(results, staleRead.history, tested)))
        assert(text.includes('Likely cause: r + w ≤ n'), text.slice(0, 1000));
    });

    it("quotes the program's own error", async () => {
      const manifest = { name: 'store', model: 'raft', run: ['node', 'node.mjs'] };
      const submission = { folder: folder(), manifest };
      const paths = stored(results, staleRead.history, { ...config, guarantee: 'linearizable', submission });
      mkdirSync(join(paths.nodes, 'n3'), { recursive: true });
      const thrown = `TypeError: no entries\n    at apply (${join(folder(), 'node.mjs')}:7:3)\n`;
      writeFileSync(join(paths.nodes, 'n3', 'stderr.log'), thrown);
      for (const text of await accountsOf(paths))
        assert(text.includes('TypeError: no entries'), text.slice(0, 1000));
    });

    it('names the cause if no message crossed a link', async () => {
      const manifest = { name: 'store', model: 'raft', run: ['node', 'node.mjs'] };
      const tested = {
        ...config,
        guarantee: 'linearizable',
        submission: { folder: folder(), manifest },
      } as const;
      const kept = { ...results, probes: { 'messages-passed': 0 } };
      for (const text of await accountsOf(stored(kept, staleRead.history, tested)))
        assert(text.includes('Likely cause: no message crossed a link'), text.slice(0, 1000));
    });
  });

  it('draws the stored messages and states, and skips damaged lines', async () => {
    const staleRead = parseDrawing(`p0@n1 |- x: write 2 -|\np1@n3 ${' '.repeat(20)}|- x: read -> null -|`);
    const paths = stored(
      results,
      staleRead.history.map((op) => ({ ...op, timeNs: op.index * 1e8 })),
    );
    const message = { type: 'POST /replicate', body: { key: 'x', value: 2 } };
    const sent = { timeNs: 5e7, from: 'n1', to: 'n3', sentNs: 4e7, fate: 'dropped', message };
    const state = { timeNs: 6e7, node: 'n3', state: { mood: 'forgetful' }, summary: 'forgetful' };
    writeFileSync(paths.messages, `${JSON.stringify(sent)}\n{"timeNs":60000000}\n`);
    writeFileSync(paths.states, `${JSON.stringify(state)}\n{"node":7}\n{"ti`);
    const report = join(folder(), 'report.html');
    assert.equal((await check(paths.folder, '--report', report)).exitCode, 1);
    assert.match(readFileSync(report, 'utf8'), /POST \/replicate/);
    assert.match(readFileSync(report, 'utf8'), /forgetful/);
  });

  it('skips the check if the program could not be tested, says why, and exits with 3', async () => {
    const problem: Problem = { kind: 'api', explanation: 'team-7 does not answer read\n  read: GET /get/k1' };
    const { folder: run } = stored({ ...results, valid: 'unknown', problem });
    const { exitCode, stdout } = await check(run);
    assert.equal(exitCode, 3);
    assert.match(stdout, /not checked:\n {4}team-7 does not answer read\n {6}read: GET \/get\/k1\n$/);
    const rows = JSON.parse((await check(run, '--json')).stdout) as readonly Partial<Results>[];
    assert.deepEqual(schemaProblems('check', rows), []);
    assert.deepEqual(
      rows.map(({ valid, reasons, problem: why }) => ({ valid, reasons, problem: why })),
      [{ valid: 'unknown', reasons: ['team-7 does not answer read'], problem }],
    );
  });

  it('checks a history whose stored results are corrupt', async () => {
    const paths = stored(results);
    writeFileSync(paths.results, '{"problem":');
    assert.equal((await check(paths.folder)).exitCode, 1);
  });
});
