/** `runTest`, called from a program. */
import assert from 'node:assert/strict';
import { getEventListeners } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInWorker } from '../../harness/engine/worker.ts';
import { HarnessError, Interrupted, runTest, UsageError, type RunProgress } from '../../harness/index.ts';
import { itLong } from '../depth.ts';
import { eventually } from '../eventually.ts';
import { needsNamespaces } from '../harness/runtime/netns/needsNamespaces.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';
import { processesWith } from './processes.ts';

describe('runTest', () => {
  const folder = folderOfCheckedRuns();
  const endless = { model: 'eventual', nodes: 2, timeLimit: 3600, faults: [], seed: 1 };

  /** Calls `act` once the run has completed some operations. */
  const onceRunning = (act: () => void) => (progress: RunProgress) => {
    if (progress.kind === 'status' && progress.view.operations.ok > 20) act();
  };

  itLong(
    'runs several tests at once, one of them in namespaces, and resolves to what each stored',
    async function () {
      needsNamespaces(this);
      const events: string[] = [];
      const { signal } = new AbortController();
      const options = { model: 'quorum', test: 'stale-read', out: folder(), signal };
      const results = await Promise.all([
        runTest({ ...options, network: 'netns', onProgress: ({ kind }) => events.push(kind) }),
        runTest({ ...options, bug: 'quorum-of-live-nodes' }),
      ]);
      assert.deepEqual(
        results.map(({ valid }) => valid),
        [true, false],
      );
      for (const { folder: own, ...stored } of results)
        assert.deepEqual(stored, JSON.parse(readFileSync(join(own, 'results.json'), 'utf8')));
      assert.deepEqual([...new Set(events)], ['planned', 'status', 'fault', 'checking', 'checked']);
      assert.deepEqual(getEventListeners(signal, 'abort'), []);
      assert.deepEqual(processesWith(folder()), []);
    },
  );

  it('checks the history so far when it is aborted', async () => {
    const stop = new AbortController();
    const onProgress = onceRunning(() => stop.abort());
    const result = await runTest({ ...endless, out: folder(), signal: stop.signal, onProgress });
    assert.match(result.warnings.join('\n'), /^interrupted/m);
    assert(existsSync(join(result.folder, 'report.html')));
    assert.deepEqual(processesWith(folder()), []);
  });

  it('starts nothing when it is already aborted', async () => {
    await assert.rejects(runTest({ ...endless, out: folder(), signal: AbortSignal.abort() }), Interrupted);
    assert.deepEqual(readdirSync(folder()), []);
  });

  it('stops the run and rejects when onProgress throws', async () => {
    const thrown = new Error('from the callback');
    const onProgress = onceRunning(() => {
      throw thrown;
    });
    await assert.rejects(runTest({ ...endless, out: folder(), onProgress }), thrown);
    assert.deepEqual(processesWith(folder()), []);
  });

  it('rejects with UsageError for a name that the worker does not know', async () => {
    const rejected = runTest({ model: 'raft', set: { reads: 'wrong' }, out: folder() });
    await assert.rejects(
      rejected,
      (error) => error instanceof UsageError && /read-index/.test(error.message),
    );
    assert.deepEqual(readdirSync(folder()), []);
  });

  it('resolves to unknown, with the problem, when the program does not start', async () => {
    const manifest = { name: 'crashes', model: 'eventual', nodes: 1, run: ['sh', '-c', 'exit 7'] };
    writeFileSync(join(folder(), 'submission.json'), JSON.stringify(manifest));
    const { valid, problem } = await runTest({ submission: folder(), out: join(folder(), 'runs') });
    assert.deepEqual({ valid, kind: problem?.kind }, { valid: 'unknown', kind: 'start' });
    assert.deepEqual(problem?.failure, { ending: { kind: 'exit', code: 7 }, output: '' });
  });

  it('says how a node ended that could not restart, with what it printed on both streams', async () => {
    const server =
      "require('http').createServer((_, out) => out.end(JSON.stringify({ value: null }))).listen($2)";
    const script = `[ -e "$1/ran" ] && { echo out; echo err >&2; kill -USR1 $$; }; touch "$1/ran"; exec node -e "${server}"`;
    writeFileSync(join(folder(), 'run.sh'), script);
    const run = ['sh', 'run.sh', '{dataDir}', '{port}'];
    const manifest = { name: 'once', model: 'raft', nodes: 1, durable: true, run };
    writeFileSync(join(folder(), 'submission.json'), JSON.stringify(manifest));
    const options = { submission: folder(), out: join(folder(), 'runs'), seed: 1, rate: 20 };
    const { gaps } = await runTest({ ...options, faults: ['kill'], timeLimit: 2, faultInterval: 0.5 });
    const failure = gaps?.find(({ code }) => code === 'no-restart')?.failure;
    assert.deepEqual(failure?.ending, { kind: 'signal', signal: 'SIGUSR1' });
    assert.match(failure.output, /out\nerr$/);
  });

  it('can kill a worker that is stuck', async () => {
    const started = join(folder(), 'started');
    const stuck = `require('node:fs').writeFileSync(${JSON.stringify(started)}, ''); for (;;) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);`;
    writeFileSync(join(folder(), 'index.cjs'), stuck);
    const stop = new AbortController();
    const settings = { system: folder(), network: 'loopback', out: folder() };
    const run = runInWorker(settings, { signal: stop.signal, killAfterMs: 0 });
    await eventually('the system definition to load', () => existsSync(started));
    stop.abort();
    await assert.rejects(run, (error) => error instanceof HarnessError && /SIGKILL/.test(error.message));
  });
});
