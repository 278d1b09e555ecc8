/** `npm run bench` from the command line to its files: two configurations in virtual time, interrupted after the first one. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BenchResults } from '../../harness/contract/bench.ts';
import { exitCodes } from '../../harness/contract/exit.ts';
import { schemaProblems } from '../../harness/contract/schemas/validate.ts';
import { runCommand, startCommand, type CommandResult } from '../command.ts';

describe('bench', () => {
  let out = '';
  let interrupted: CommandResult;
  let resumed: CommandResult;
  let partial = '';
  const bench = (...args: readonly string[]): Promise<CommandResult> =>
    runCommand(['bench', ...args, '--out', out]);
  const file = (name: string): string => readFileSync(join(out, 'latest-bench', name), 'utf8');

  before(async () => {
    out = mkdtempSync(join(tmpdir(), 'ordeal-bench-'));
    // A single node is the cheapest cluster to measure.
    const subjects = ['--model', 'raft', '--nodes', '1', '--sweep', 'reads=leader,lease'];
    const flags = ['--sim', ...subjects, '--seed', '3', '--jobs', '1', '--out', out];
    const { child, ended } = startCommand(['bench', ...flags]);
    child.stderr?.on('data', (text: Buffer) => {
      if (text.includes('1 of 2 measured')) child.kill('SIGINT');
    });
    interrupted = await ended;
    partial = file('bench.json');
    resumed = await bench('--resume', '--json');
  });

  after(() => rmSync(out, { recursive: true, force: true }));

  it('keeps the measurements when interrupted, and marks them as partial', () => {
    assert.equal(interrupted.code, exitCodes.interrupted, interrupted.stderr);
    assert.match(interrupted.stdout, /^stopped early/);
    assert.match(interrupted.stdout, /^resume {2}npm run bench -- --resume --out \S+-bench-raft-3$/m);
    const { isPartial, subjects } = JSON.parse(partial) as BenchResults;
    assert.equal(isPartial, true);
    assert.deepEqual(
      subjects.map(({ sim }) => sim !== undefined),
      [true, false],
    );
  });

  it('resumes with the remaining configurations', () => {
    assert.equal(resumed.code, exitCodes.valid, resumed.stderr);
    const { isPartial, subjects } = JSON.parse(resumed.stdout) as BenchResults;
    assert.equal(isPartial, undefined);
    assert.deepEqual(subjects[0], (JSON.parse(partial) as BenchResults).subjects[0]);
    assert(subjects[1]?.sim);
  });

  it('prints a bench.json that matches its schema, and writes all files', () => {
    assert.equal(resumed.stdout, file('bench.json'));
    assert.deepEqual(schemaProblems('bench', JSON.parse(resumed.stdout)), []);
    assert.deepEqual(schemaProblems('bench', JSON.parse(partial)), []);
    const files = [
      'bench.csv',
      'bench.html',
      'bench.json',
      'environment.json',
      'journal.jsonl',
      'plots',
      'table.csv',
    ];
    assert.deepEqual(readdirSync(join(out, 'latest-bench')).sort(), files);
    assert.match(resumed.stderr, /report {2}file:.*\ntable .*table\.csv\nplots .*\*\.svg/);
  });

  it('compares the results with thresholds and a baseline, without measuring again', async () => {
    const text = file('bench.json');
    const probed = [0, 1, 10, 100].flatMap((ms) => ['--fail-if', `fresh@${ms}ms<1%`]);
    const baseline = ['--baseline', join(out, 'latest-bench', 'bench.json')];
    const thresholds = ['--fail-if', 'p50>0.001ms', '--fail-if', 'errors>50%', ...probed];
    const missed = await bench('--resume', ...thresholds, ...baseline);
    assert.equal(missed.code, exitCodes.threshold, missed.stderr);
    assert.match(missed.stdout, /p50>0.001ms: raft reads=lease, in virtual time: p50 is/);
    assert.doesNotMatch(missed.stdout, /no data/);
    assert.match(missed.stdout, /no regressions/);
    assert.equal(file('bench.json'), text);
  });

  it('does not measure a program that fails to start, and reports why in the JSON', async () => {
    const folder = join(out, 'submission');
    mkdirSync(folder);
    const run = ['node', '-e', 'throw new Error("out of ink")'];
    writeFileSync(join(folder, 'submission.json'), JSON.stringify({ name: 'x', model: 'eventual', run }));
    const { code, stdout, stderr } = await bench('--submission', folder, '--json');
    assert.equal(code, exitCodes.program, stderr);
    assert.match(stderr, /out of ink/);
    const results = JSON.parse(stdout) as BenchResults;
    assert.deepEqual(schemaProblems('bench', results), []);
    assert.equal(results.problem?.kind, 'start');
  });

  it('rejects an invalid baseline before measuring anything', async () => {
    const { code, stderr } = await bench('--sim', '--baseline', 'package.json');
    assert.equal(code, exitCodes.usage);
    assert.match(stderr, /is not a benchmark result: .*\. Give/);
  });
});
