import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { simResultOf } from '../../../harness/campaign/result.ts';
import { storeFirstFinding } from '../../../harness/campaign/findings.ts';
import { Tally } from '../../../harness/campaign/trials/tally.ts';
import { trialOf } from '../../../harness/campaign/trials/trial.ts';
import { Workers } from '../../../harness/campaign/workers.ts';
import { runInPool, WorkerLost, WorkerPool } from '../../../harness/engine/workerPool.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { english } from '../../english.ts';
import { options, runs, seedPlan } from '../results/recordedRuns.ts';

/** Answers with all the tasks that it has had. */
const worker = `let seen = '';
process.on('message', ({ task }) => {
  if (task === 'die') process.stderr.write('last words', () => process.exit(1));
  else if (task !== 'hang') process.send({ result: (seen += task) });
});`;

describe('a pool of workers', () => {
  const folder = temporaryFolder();
  let pool: WorkerPool<string, string>;
  let program: string;
  beforeEach(() => {
    program = join(folder(), 'worker.cjs');
    writeFileSync(program, worker);
    pool = new WorkerPool({ program, workers: 1 });
  });
  afterEach(() => pool.close());

  it('runs an awaited task before those that were queued earlier', async () => {
    const queued = pool.add('a');
    assert.equal(await pool.add('b').result(), 'b');
    assert.equal(await queued.result(), 'ba');
  });

  it('drops tasks that wait or hang, and goes on with the others', async () => {
    const settled = new AbortController();
    const dropped = ['hang', 'a'].map((task) => pool.add(task, settled.signal).result());
    const kept = pool.add('b').result();
    settled.abort();
    for (const result of dropped) await assert.rejects(result, { name: 'AbortError' });
    assert.equal(await kept, 'b');
  });

  it('keeps the worker of a dropped task that ends soon', async () => {
    const settled = new AbortController();
    const dropped = pool.add('a', settled.signal).result();
    settled.abort();
    await assert.rejects(dropped, { name: 'AbortError' });
    assert.equal(await pool.add('b').result(), 'ab');
  });

  it('reports what a dead worker printed, and replaces it', async () => {
    await assert.rejects(pool.add('die').result(), { stderr: 'last words' });
    assert.equal(await pool.add('a').result(), 'a');
  });

  describe('whose processes are killed from outside', () => {
    /** The nth worker runs the nth statement. */
    function resultOf(...attempts: readonly string[]): Promise<string> {
      const cases = attempts.map((attempt, at) => `if (attempt === ${at}) ${attempt};`).join('\n');
      writeFileSync(`${program}.count`, '');
      writeFileSync(
        program,
        `const fs = require('node:fs');
        const attempt = fs.statSync(__filename + '.count').size;
        fs.appendFileSync(__filename + '.count', '.');
        process.on('message', () => { ${cases} });`,
      );
      return pool.add('task').result();
    }
    const dies = `process.kill(process.pid, 'SIGKILL')`;
    const passes = `process.send({ result: 'pass' })`;
    const losesGuest = (timeUs: number): string =>
      `process.send({ result: 'crash', losses: [{ node: 'n1', timeUs: ${timeUs} }] })`;

    it('repeats the task of a worker that was killed', async () => {
      assert.equal(await resultOf(dies, passes), 'pass');
    });

    it('repeats the task of a worker that did not ignore a hang-up yet', async () => {
      assert.equal(await resultOf(`process.kill(process.pid, 'SIGHUP')`, passes), 'pass');
    });

    it('repeats a task whose guest was killed', async () => {
      assert.equal(await resultOf(losesGuest(5), passes), 'pass');
    });

    it('has no result after a second kill', async () => {
      await assert.rejects(resultOf(dies, dies, passes), { name: 'Disturbed', message: /SIGKILL/ });
      await assert.rejects(resultOf(losesGuest(5), losesGuest(6), passes), { name: 'Disturbed' });
    });

    it('blames a program that dies at the same point again', async () => {
      assert.equal(await resultOf(losesGuest(5), losesGuest(5), passes), 'crash');
    });

    it("does not take the watchdog's signal for such a kill", async () => {
      const loops = `{ fs.writeSync(2, 'watchdog: endless-loop n1\\n'); ${dies} }`;
      await assert.rejects(resultOf(loops, passes), WorkerLost);
    });
  });

  it('kills a worker that hangs', async () => {
    pool = new WorkerPool({ program, workers: 1, taskTimeoutMs: 20 });
    await assert.rejects(pool.add('hang').result(), WorkerLost);
  });

  it('reports the refusal of the earliest task, although a later one is refused sooner', async () => {
    writeFileSync(
      program,
      `const { existsSync, writeFileSync } = require('node:fs');
      const marker = __filename + '.refused';
      process.on('message', function answer({ task }) {
        if (task === 'first' && !existsSync(marker)) return setTimeout(answer, 20, { task });
        process.send({ error: { message: task, refused: {} } }, () => writeFileSync(marker, ''));
      });`,
    );
    const { signal } = new AbortController();
    const tasks = ['first', 'second'].values();
    await assert.rejects(runInPool({ program, workers: 2, tasks, onResult: () => assert.fail(), signal }), {
      message: 'first',
    });
  });

  it('reports a compiler that stopped, unless a signal did that', async () => {
    const compile = (isSignalled: boolean): Promise<void> => {
      const stop = new AbortController();
      const stopped = (): Promise<string> => {
        if (isSignalled) setImmediate(() => stop.abort());
        return Promise.reject(new Error('The service was stopped'));
      };
      return runInPool({
        program: stopped,
        workers: 1,
        tasks: ['a'].values(),
        onResult: () => assert.fail(),
        signal: stop.signal,
      });
    };
    await assert.rejects(compile(false), /service was stopped/);
    await assert.doesNotReject(compile(true));
  });
});

describe('a campaign that cannot start a worker to shrink', () => {
  it('keeps its failures', async () => {
    const tally = new Tally();
    tally.add(trialOf(seedPlan(), runs.stale));
    const found = simResultOf(tally.summary(), 0, options);
    const warnings: string[] = [];
    const result = await Workers.use(options, undefined, (workers) => {
      workers.record = () => Promise.reject(new Error("Cannot find module 'esbuild'"));
      return storeFirstFinding(found, workers, {
        shrink: true,
        onWarning: (one) => warnings.push(english(one)),
      });
    });
    assert.deepEqual(result, found);
    assert.deepEqual(warnings, ["seed 1 was not shrunk: Cannot find module 'esbuild'"]);
  });
});
