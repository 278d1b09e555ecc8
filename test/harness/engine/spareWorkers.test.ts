import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { Semaphore } from '../../../harness/base/semaphore.ts';
import { SpareWorkers } from '../../../harness/engine/spareWorkers.ts';
import { WorkerLost, WorkerPool, type PoolCommons } from '../../../harness/engine/workerPool.ts';
import { isAlive } from '../../../harness/runtime/process/supervisor/processGroup.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { eventually } from '../../eventually.ts';

/** Answers with its process id. */
const worker = `let isClean = true;
process.on('message', ({ task, reset }) => {
  if (task === 'soil') isClean = false;
  if (task === 'print') require('node:fs').writeSync(2, 'about ana');
  if (task === 'exit') process.exit(1);
  if (task === 'throw') process.send({ error: { message: 'thrown' } });
  else if (task !== 'hang') process.send({ result: reset ? isClean : process.pid });
});`;

type Pool = WorkerPool<string, number>;

describe('pools with spare workers and cores in common', () => {
  const folder = temporaryFolder();
  const pools: Pool[] = [];
  let commons: PoolCommons<string, number>;
  let share: number;
  beforeEach(() => {
    writeFileSync(join(folder(), 'worker.cjs'), worker);
    share = 1;
    commons = { spares: new SpareWorkers(1), cores: new Semaphore(2), share: () => share };
  });
  afterEach(() => [...pools.splice(0), commons.spares].forEach((each) => each.close()));

  function open(taskTimeoutMs = 60_000): Pool {
    pools.push(new WorkerPool({ program: join(folder(), 'worker.cjs'), workers: 2, taskTimeoutMs }, commons));
    return pools.at(-1)!;
  }

  const pidIn = (pool: Pool): Promise<number> => pool.add('pid').result();

  async function releasedAfter(task: string): Promise<number> {
    const pool = open();
    const pid = await pidIn(pool);
    await Promise.allSettled([pool.add(task).result()]);
    await pool.release();
    return pid;
  }

  it('hand a worker on, until the spares are closed', async () => {
    const pid = await releasedAfter('pid');
    assert.equal(await releasedAfter('pid'), pid);
    commons.spares.close();
    await eventually('its end', () => !isAlive(pid));
  });

  for (const [task, what] of [
    ['soil', 'cannot forget its tasks'],
    ['throw', 'has thrown'],
  ] as const)
    it(`end a worker that ${what}`, async () => {
      const pid = await releasedAfter(task);
      await eventually('its end', () => !isAlive(pid));
      assert.notEqual(await pidIn(open()), pid);
    });

  it('do not show what a worker printed for another', async () => {
    await releasedAfter('print');
    await assert.rejects(open().add('exit').result(), { stderr: '' });
  });

  it('blame no task for a spare that has died', async () => {
    const pid = await releasedAfter('pid');
    process.kill(pid, 'SIGKILL');
    assert.notEqual(await pidIn(open()), pid);
  });

  it('lose neither workers nor cores when those of another hang', async () => {
    const pool = open();
    const pid = await pidIn(pool);
    await Promise.all(
      [open(20), open(20)].map((other) => assert.rejects(other.add('hang').result(), WorkerLost)),
    );
    assert.equal(await pidIn(pool), pid);
  });

  it('do not time a task while it waits for a core', async () => {
    let hanging: Promise<void> | undefined;
    await commons.cores.holding(2, async () => {
      hanging = assert.rejects(open(1).add('hang').result(), WorkerLost);
      assert.equal(await Promise.race([hanging, sleep(300, 'waiting')]), 'waiting');
    });
    await hanging;
  });

  it('grow with their share, and leave no more spares than are wanted', async () => {
    const pool = open();
    const pids = async (): Promise<number[]> => [...new Set(await Promise.all([pidIn(pool), pidIn(pool)]))];
    assert.equal((await pids()).length, 1);
    share = 2;
    await nextTurn();
    const both = await pids();
    assert.equal(both.length, 2);
    await pool.release();
    await eventually('the end of one', () => both.filter(isAlive).length === 1);
  });
});
