/** The lines of a program in its stored failures, and the statements that a campaign never ran. */
import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Script } from '../../../../harness/campaign/trials/scenario.ts';
import { campaignJson, campaignSummary } from '../../../../harness/cli/sim/summary.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import type { SimResult } from '../../../../harness/campaign/result.ts';
import { mergeShards } from '../../../../harness/campaign/shards.ts';
import { simulate, type SimOptions } from '../../../../harness/campaign/simulate.ts';
import { simulateTests } from '../../../../harness/campaign/simulateTests.ts';
import { itLong, itLongUnless } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { needs } from '../../../programs.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';
import { missingPython, pythonWith } from '../python/running.ts';

const programs = 'test/harness/guests/source/programs';
const packages: Readonly<Record<string, readonly string[]>> = {
  'threads.py': ['flask', 'requests'],
  'tasks.py': ['fastapi', 'uvicorn', 'aiohttp'],
};

function lineOf(file: string, comment: string): number {
  const lines = readFileSync(join(programs, file), 'utf8').split('\n');
  return lines.findIndex((line) => line.endsWith(` ${comment}`)) + 1;
}

function assertValidJson(result: SimResult): void {
  assert.deepEqual(schemaProblems('sim', JSON.parse(campaignJson(result))), []);
}

/** A failure is stored with fewer steps and with output that takes no time, which makes it another run than its seed. */
function restoreTimingOfSeed(folder: string): void {
  const file = join(folder, 'scenario.json');
  const stored = JSON.parse(readFileSync(file, 'utf8')) as { scenario: Record<string, unknown> };
  delete stored.scenario['hasFreeOutput'];
  if ((stored.scenario['script'] as Script).kind === 'test')
    stored.scenario['script'] = { kind: 'test', omittedSteps: [] };
  writeFileSync(file, JSON.stringify(stored));
}

describe('the lines of a program', function () {
  this.timeout(240_000);
  const folder = temporaryFolder();

  function optionsFor(test: Mocha.Context, file: string): SimOptions {
    const modules = packages[file];
    if (modules) needs(test, missingPython(...modules));
    const submission = join(folder(), 'program');
    const run = [modules ? pythonWith(...modules) : 'tsx', file, '{port}', '{peerAddresses}'];
    const manifest = {
      name: 'x',
      model: 'eventual',
      durable: false,
      options: { syncInterval: '100ms' },
      run,
    };
    mkdirSync(submission);
    copyFileSync(join(programs, file), join(submission, file));
    writeFileSync(join(submission, 'submission.json'), JSON.stringify(manifest));
    return { submission, seed: 1, jobs: 1, out: join(folder(), 'runs') };
  }

  const traced: [file: string, isolation?: 'sandbox'][] = [
    ['threads.py'],
    ['promises.ts', 'sandbox'],
    ['tasks.py'],
  ];
  for (const [file, isolation] of traced)
    itLongUnless(file === 'promises.ts')(
      `names what sent, caught and responded in ${file}, and leaves the run as it is`,
      async function () {
        if (isolation) needsSandbox(this);
        const options = { ...optionsFor(this, file), ...(isolation && { isolation }) };
        const results: SimResult[] = [];
        await simulateTests({ ...options, test: 'missed-while-away', shrink: true }, (one) =>
          results.push(one),
        );
        const result = results[0]!;
        const { folder: stored = '' } = result.failures[0]!;
        const named = result.failures[0]!.shrunk!.lines!.flatMap(({ calls, before }) => [
          ...calls,
          ...before,
        ]);
        const ofRead = [lineOf(file, 'produces'), lineOf(file, 'responds')];
        assert.ok(
          named.some(({ line }) => ofRead.includes(line)),
          JSON.stringify(named),
        );
        assert.match(campaignSummary(result), new RegExp(`In the program:\\s.*${file}:\\d`, 's'));
        assertValidJson(result);

        const report = readFileSync(join(stored, 'report.html'), 'utf8');
        for (const comment of ['sends', 'calls', 'produces', 'responds'])
          assert.ok(report.includes(` ${comment} <i>step`), comment);
        // The fault explains the failed call.
        assert.ok(!report.includes(' catches <i>step'));
        assert.ok(!report.includes('</pre><script>'));
        restoreTimingOfSeed(stored);
        assert.equal((await simulate({ replay: stored, out: join(folder(), 'again') })).hash, result.hash);
      },
    );

  const calm = { faults: 'none', profile: 'partition', timeLimit: 2, rate: 5, concurrency: 1, nodes: 3 };

  it('lists the statements of Python that never ran', async function () {
    const file = 'threads.py';
    const result = await simulate({ ...optionsFor(this, file), ...calm, seeds: 1 });
    const lines = [[lineOf(file, 'catches') + 1], [lineOf(file, 'unreached')]];
    assert.deepEqual(result.neverRan, [{ file, statements: 21, lines }]);
    assert.match(campaignSummary(result), /2 of 21 statements never ran:\n {4}threads\.py:15, 20\n/);
  });

  itLong('lists those of TypeScript, also from shards', async function () {
    const file = 'promises.ts';
    const options = { ...optionsFor(this, file), ...calm, seeds: 4 };
    const shards = [];
    for (const number of [1, 2]) {
      const result = await simulate({ ...options, shard: { number, of: 2 } });
      assertValidJson(result);
      shards.push({ ...result, shard: result.shard! });
    }
    assert.deepEqual(mergeShards(shards).neverRan, [
      { file, statements: 22, lines: [[lineOf(file, 'unreached')]] },
    ]);
  });
});
