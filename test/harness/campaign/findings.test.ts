import assert from 'node:assert/strict';
import { existsSync, readdirSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { campaignSummary } from '../../../harness/cli/sim/summary.ts';
import { storeFirstFinding } from '../../../harness/campaign/findings.ts';
import { simResultOf, summaryOf, type SimResult } from '../../../harness/campaign/result.ts';
import { simulate } from '../../../harness/campaign/simulate.ts';
import { readScenario } from '../../../harness/campaign/stored/scenarioFile.ts';
import { Workers } from '../../../harness/campaign/workers.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { english } from '../../english.ts';

const campaign = {
  model: 'crdt',
  bug: 'merge-adds',
  profile: 'partition',
  nodes: 3,
  timeLimit: 1,
  seed: 1,
  seeds: 1,
};

describe('the first failure of a campaign', function () {
  this.timeout(120_000);
  const out = temporaryFolder();

  function assertOneReport({ failures }: SimResult, form: 'shrunk' | 'unshrunk'): void {
    const { folder = '', shrunk, unshrunk } = failures[0]!;
    assert.deepEqual(
      [shrunk !== undefined, unshrunk !== undefined],
      [form === 'shrunk', form === 'unshrunk'],
    );
    assert.deepEqual(readdirSync(out()).sort(), [basename(folder), 'latest']);
    assert.equal(realpathSync(join(out(), 'latest')), folder);
    assert.ok(existsSync(join(folder, 'report.html')));
  }

  it('is not stored unless the caller asks', async () => {
    const { valid } = await simulate({ ...campaign, out: out() });
    assert.deepEqual([valid, readdirSync(out())], [false, []]);
  });

  it('leaves only its shrunk run', async () => {
    assertOneReport(await simulate({ ...campaign, shrink: true, out: out() }), 'shrunk');
  });

  it('is shrunk to the same scenario on any number of workers', async () => {
    const maelstrom = join(out(), 'echo.cjs');
    writeFileSync(
      maelstrom,
      `let count = 0;
      require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
        const { src, dest, body } = JSON.parse(line);
        if (body.type === 'echo' && ++count === 4) process.exit(1);
        const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo };
        console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
      });`,
    );
    const flags = {
      maelstrom,
      workload: 'echo',
      seed: 1,
      seeds: 1,
      timeLimit: 2,
      rate: 20,
      nodes: 1,
      faults: 'none',
    };
    const shrunkOn = async (jobs: number): Promise<unknown> => {
      const [found] = (await simulate({ ...flags, jobs, shrink: true, out: join(out(), 'runs') })).failures;
      const { scenario, hash } = readScenario(found!.folder!);
      assert.ok(found!.shrunk !== undefined && scenario.timeLimitMs < 2000, JSON.stringify(scenario));
      return { scenario, hash };
    };
    assert.deepEqual(await shrunkOn(2), await shrunkOn(1));
  });

  it('is announced in rounds if it has them', async () => {
    const result = await simulate({ ...campaign, profile: 'rounds', store: true, out: out() });
    assert.match(campaignSummary(result), /not shrunk, has \d+ rounds? and/);
  });

  it('keeps its report if shrinking is interrupted', async () => {
    const stop = new AbortController();
    const onShrink = (): void => void setImmediate(() => stop.abort());
    assertOneReport(
      await simulate({ ...campaign, shrink: true, out: out(), signal: stop.signal, onShrink }),
      'unshrunk',
    );
  });

  it('keeps its report if shrinking fails', async () => {
    const warnings: string[] = [];
    const result = await Workers.use(campaign, undefined, async (workers) =>
      storeFirstFinding(simResultOf(summaryOf(await workers.runSeed(1)), 0, workers.options), workers, {
        shrink: true,
        out: out(),
        onShrink: () => (workers.record = () => Promise.reject(new Error('the worker died'))),
        onWarning: (warning) => warnings.push(english(warning)),
      }),
    );
    assertOneReport(result, 'unshrunk');
    assert.deepEqual(warnings, ['seed 1 was not shrunk: the worker died']);
  });
});
