import assert from 'node:assert/strict';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { capacityFor, workersEach } from '../../../harness/grading/capacity.ts';
import { Scheduler } from '../../../harness/grading/scheduler.ts';
import type { PlannedTrial } from '../../../harness/grading/trials/plan.ts';
import type { TrialContext } from '../../../harness/grading/trials/runTrial.ts';

const gibibyte = 2 ** 30;
const twoCores = capacityFor(undefined, 2, 16 * gibibyte);

describe('the capacity of a machine', () => {
  it('follows its cores, as far as its memory allows', () => {
    assert.deepEqual(capacityFor(undefined, 1, gibibyte), { jobs: 1, cores: 1, clusters: 1 });
    assert.deepEqual(twoCores, { jobs: 3, cores: 2, clusters: 1 });
    assert.deepEqual(capacityFor(undefined, 16, 16 * gibibyte), { jobs: 10, cores: 16, clusters: 8 });
  });

  it('is capped by its memory, however many cores it has', () => {
    const small = capacityFor(undefined, 16, 0.75 * gibibyte);
    assert.deepEqual(small, { jobs: 1, cores: 1, clusters: 1 });
    assert.equal(workersEach(small, 1), 1);
    assert.deepEqual(capacityFor(undefined, 16, 4 * gibibyte), { jobs: 2, cores: 5, clusters: 2 });
    assert.equal(workersEach(capacityFor(1, 16, 2 * gibibyte), 1), 2);
  });

  it('is what --jobs says', () => {
    assert.deepEqual(capacityFor(4, 2, gibibyte), { jobs: 4, cores: 4, clusters: 4 });
  });

  it('goes to the last submissions', () => {
    assert.deepEqual(
      [3, 2, 1].map((left) => workersEach(twoCores, left)),
      [1, 1, 2],
    );
  });
});

describe('real runs on two cores', () => {
  const full: PlannedTrial = {
    name: 'run',
    options: {},
    simulated: {},
    hasFaults: false,
    seconds: 1,
    runtimes: ['process'],
  };
  const light: PlannedTrial = { ...full, isLight: true };
  const context: TrialContext = { program: { network: 'netns' }, out: '', runs: '' };
  const task = { options: { model: 'quorum', test: 'write-and-read' }, seed: 1 };

  const table = [
    { what: 'at the full rate', trials: [full, full, full], atOnce: 1, crowded: 0 },
    { what: 'that are light', trials: [light, light, light], atOnce: 2, crowded: 3 },
    { what: 'of both kinds', trials: [light, full], atOnce: 1, crowded: 1 },
    { what: 'without namespaces', trials: [light, light], more: { program: {} }, atOnce: 1, crowded: 0 },
    { what: 'that are retried', trials: [light, light], more: { isRetry: true }, atOnce: 1, crowded: 0 },
    { what: 'of one submission', trials: [light], atOnce: 1, crowded: 0 },
  ];
  for (const { what, trials, more, ...expected } of table)
    it(`${what}: ${expected.atOnce} at once, ${expected.crowded} crowded`, async () => {
      const seen = { atOnce: 0, crowded: 0 };
      let running = 0;
      const scheduler = new Scheduler(twoCores, async (_, { wasCrowded }) => {
        seen.atOnce = Math.max(seen.atOnce, ++running);
        await nextTurn();
        running--;
        if (wasCrowded!()) seen.crowded++;
        return undefined;
      });
      await scheduler.runAll(trials, undefined, async (trial) => {
        await scheduler.runReal(trial, { ...context, ...more });
      });
      assert.deepEqual(seen, expected);
    });

  it('are not retried beside the build for a simulation', async () => {
    const events: string[] = [];
    const scheduler = new Scheduler(twoCores, () => Promise.resolve(void events.push('retried')));
    await Promise.all([
      scheduler.runBuild(() => nextTurn().then(() => events.push('built'))),
      scheduler.runReal(full, { ...context, isRetry: true }),
    ]);
    assert.deepEqual(events, ['built', 'retried']);
  });

  it("are crowded beside another submission's simulation, for whose end a retry waits", async () => {
    const events: string[] = [];
    const scheduler = new Scheduler(twoCores, async (_, { wasCrowded }) => {
      await nextTurn();
      events.push(wasCrowded!() ? 'crowded' : 'alone');
      return undefined;
    });
    const simulate = async (): Promise<void> => {
      const workers = scheduler.openWorkers();
      await workers
        .add(task)
        .result()
        .finally(() => workers.close());
      events.push('simulated');
    };
    const runTwice = async (): Promise<void> => {
      await scheduler.runReal(full, context);
      await scheduler.runReal(full, { ...context, isRetry: true });
    };
    await scheduler.runAll([simulate, runTwice], undefined, (grade) => grade());
    assert.deepEqual(events, ['crowded', 'simulated', 'alone']);
  });
});
