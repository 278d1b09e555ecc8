/** `runBench` as a library call. test/e2e/bench.test.ts covers complete benchmarks. */
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BenchFolder } from '../../../harness/bench/folder.ts';
import { runBench, type BenchOptions, type BenchProgress } from '../../../harness/bench/runBench.ts';
import type { Measured } from '../../../harness/contract/bench.ts';
import { UsageError } from '../../../harness/contract/exit.ts';
import { textOfPage } from '../../english.ts';
import { measured } from './plan/measured.ts';

describe('runBench', () => {
  let out = '';
  beforeEach(() => (out = mkdtempSync(join(tmpdir(), 'ordeal-run-bench-'))));
  afterEach(() => rmSync(out, { recursive: true, force: true }));

  it('warns before it loads a running cluster, and leaves it alone if it is then interrupted', async () => {
    const system = join(out, 'running.mjs');
    writeFileSync(
      system,
      `import { writeFileSync } from 'node:fs';
      const touch = () => writeFileSync(new URL('touched', import.meta.url), '');
      export default { nodes: ['http://user:secret@one.invalid:1'], hosts: { shell: touch }, connect: touch,
        workload: 'register', guarantee: 'linearizable', operations: { read: touch, write: touch } };`,
    );
    const stop = new AbortController();
    const onProgress = (event: BenchProgress): void => {
      if (event.type === 'warning') setImmediate(() => stop.abort(event.text));
    };
    const { results } = await runBench({ system, out, onProgress, signal: stop.signal });
    assert.match(String(stop.signal.reason), /the running cluster at one.invalid:1 at full load/);
    assert.deepEqual([results.isPartial, existsSync(join(out, 'touched'))], [true, false]);
  });

  it('throws UsageError for invalid options, before it creates a folder', async () => {
    const invalid: readonly BenchOptions[] = [
      { model: 'rift' },
      { jobs: 0 },
      { nodes: 1.5 },
      { seed: -1 },
      { sim: true, real: true },
      { failIf: ['p99'] },
      { baseline: join(out, 'absent.json') },
      { resume: true },
    ];
    for (const options of invalid) await assert.rejects(runBench({ ...options, out }), UsageError);
    assert.deepEqual(readdirSync(out), []);
  });

  it('keeps the settings of a journal or baseline from before the two grids', async () => {
    const signal = AbortSignal.abort();
    const question = { sim: true, set: [], sweep: [], seed: 1 };
    writeFileSync(join(out, 'journal.jsonl'), `${JSON.stringify({ version: 1, question })}\n`);
    const { results } = await runBench({ resume: true, out, signal });
    assert.deepEqual(
      [results.subjects.length, results.effort, results.repro],
      [9, 'long', 'npm run bench -- --sim --sweep r=1..n --sweep w=1..n --seed 1'],
    );
    const baseline = join(out, 'earlier.json');
    const subjects = results.subjects.map((subject) => ({ ...subject, sim: measured({ loads: [] }) }));
    writeFileSync(baseline, JSON.stringify({ ...results, subjects, effort: undefined }));
    assert.equal((await runBench({ ...question, baseline, out, signal })).results.repro, results.repro);
  });

  it('places nodes in turn for a journal or baseline without a search, and compares it with nothing else', async () => {
    const signal = AbortSignal.abort();
    const question = { sim: true, model: 'raft', latency: 'wan', set: [], sweep: [], seed: 1 };
    const lines = [
      { version: 2, question },
      { step: 'sim raft', result: measured({ loads: [] }) },
    ];
    writeFileSync(join(out, 'journal.jsonl'), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    const { results } = await runBench({ resume: true, out, signal });
    assert.match(results.repro, /--placement in-turn/);
    assert.deepEqual([results.subjects.length, results.network.clients], [1, undefined]);
    const compared = { ...question, baseline: out, out, signal };
    assert.equal((await runBench(compared)).results.repro, results.repro);
    await assert.rejects(runBench({ ...compared, placement: ['best'] }), /its nodes were placed in turn/);
  });

  it('measures again what an earlier journal simulated without derived timeouts', async () => {
    const isKept = async (changes: Partial<Measured>): Promise<boolean> => {
      const config = { sim: true, model: 'raft', set: [], sweep: [], seed: 1 };
      BenchFolder.create('raft', config, out).store('sim raft', measured(changes));
      const { results } = await runBench({ resume: true, out, signal: AbortSignal.abort() });
      return results.subjects[0]!.sim !== undefined;
    };
    const timing = { options: {}, clientTimeoutMs: 1000 };
    assert.equal(await isKept({ timing, hasFittedEnds: true }), true);
    assert.equal(await isKept({ timing }), false);
    assert.equal(await isKept({ hasFittedEnds: true }), false);
  });

  it('measures again all runs whose rate came from a capacity without repetitions', () => {
    const folder = BenchFolder.create(
      'raft',
      { real: true, model: 'raft', set: [], sweep: [], seed: 1 },
      out,
    );
    const capacity = { perSecond: 400, clients: 16, steps: [] };
    folder.store('capacity raft', capacity);
    folder.store('run raft, load 0, block 0', 'at the old rate');
    folder.store('run raft, load 0, block 1', 'at the old rate');
    assert.deepEqual(BenchFolder.resume(out).steps, []);
    folder.store('capacity raft', { ...capacity, repetitions: [] });
    folder.store('run raft, load 0, block 0', 'at the new rate');
    assert.deepEqual(BenchFolder.resume(out).steps, ['capacity raft', 'run raft, load 0, block 0']);
  });

  it('writes the simulated report before it starts real processes', async () => {
    const controller = new AbortController();
    const config = { model: 'raft', set: [], sweep: [], seed: 1 };
    const folder = BenchFolder.create('raft', config, out);
    folder.store('sim raft', measured());
    let page = '';
    const onProgress = (event: BenchProgress): void => {
      if (event.type !== 'simulated') return;
      page = textOfPage(join(event.folder, 'bench.html'));
      controller.abort();
    };
    await runBench({ resume: true, out, signal: controller.signal, onProgress });
    assert.match(page, /Real processes are still being measured/);
    assert.match(textOfPage(folder.file('bench.html')), /This benchmark was interrupted/);
  });

  it('reports progress, and returns partial results when the signal aborts', async () => {
    const controller = new AbortController();
    const events: BenchProgress['type'][] = [];
    const { results, folder, error } = await runBench({
      model: 'raft',
      seed: 1,
      out,
      signal: controller.signal,
      onProgress: ({ type }) => {
        events.push(type);
        if (type === 'step-started') controller.abort();
      },
    });
    assert.deepEqual(events, ['planned', 'step-started']);
    assert.deepEqual(
      [results.isPartial, results.repro, error],
      [true, 'npm run bench -- --model raft --seed 1', null],
    );
    assert(existsSync(join(folder, 'bench.html')));
  });
});
