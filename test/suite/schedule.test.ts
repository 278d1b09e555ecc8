/** Jobs share the cores without overloading them. */
import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import * as fc from 'fast-check';
import { runJobs } from './schedule.ts';

/** For each start, the jobs that are then running, the new one last. */
async function startsOf(jobs: readonly { cores: number; turns: number }[], capacity: number) {
  const running = new Set<number>();
  const starts: number[][] = [];
  async function run(index: number) {
    starts.push([...running.add(index)]);
    for (let turn = 0; turn < jobs[index]!.turns; turn++) await setImmediate();
    running.delete(index);
  }
  await runJobs(
    jobs.map(({ cores }, index) => ({ cores, run: () => run(index) })),
    capacity,
  );
  assert.equal(running.size, 0);
  return starts;
}

describe('the schedule of the tests', () => {
  it('runs each job once, and exceeds the capacity only with a job that runs alone', async () => {
    const job = fc.record({ cores: fc.nat(12).map((quarters) => quarters / 4), turns: fc.nat(5) });
    const property = fc.property(fc.array(job), async (jobs) => {
      const starts = await startsOf(jobs, 2);
      assert.deepEqual(
        starts.map((running) => running.at(-1)!).sort((a, b) => a - b),
        [...jobs.keys()],
      );
      for (const running of starts) {
        const cores = running.reduce((sum, index) => sum + jobs[index]!.cores, 0);
        assert.ok(cores <= 2 || running.length === 1);
      }
    });
    await fc.assert(property, { seed: 1 });
  });

  it('fills the room beside a computing job with a later one that waits', async () => {
    const jobs = [
      { cores: 1, turns: 1 },
      { cores: 1, turns: 1 },
      { cores: 0.5, turns: 5 },
    ];
    assert.deepEqual(await startsOf(jobs, 1.5), [[0], [0, 2], [2, 1]]);
  });

  it('starts only a few jobs at once, however little they compute', async () => {
    const starts = await startsOf(
      Array.from({ length: 20 }, () => ({ cores: 0, turns: 1 })),
      1,
    );
    assert.equal(Math.max(...starts.map(({ length }) => length)), 4);
  });
});
