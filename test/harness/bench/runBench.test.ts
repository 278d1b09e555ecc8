/** `runBench` as a library call. test/e2e/bench.test.ts covers complete benchmarks. */
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runBench, type BenchOptions, type BenchProgress } from '../../../harness/bench/runBench.ts';
import { UsageError } from '../../../harness/contract/exit.ts';

describe('runBench', () => {
  let out = '';
  beforeEach(() => (out = mkdtempSync(join(tmpdir(), 'ordeal-run-bench-'))));
  afterEach(() => rmSync(out, { recursive: true, force: true }));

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
