/** Whole gradings of programs that one guest or runtime cannot run. */
import assert from 'node:assert/strict';
import { gradeJobProgram } from '../../../../harness/build/processes.ts';
import { WorkerPool } from '../../../../harness/engine/workerPool.ts';
import type { SimFinding, SimTask } from '../../../../harness/grading/simulation/tasks.ts';
import { describeDeeper, itLong, itLongUnless } from '../../../depth.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { missingFor } from '../../guests/native/running.ts';
import { durable, item } from '../items.ts';
import { labOf, storeFor, summary, type Variant } from './lab.ts';

describeDeeper('grading with a fallback', (isDeep) => {
  const store = storeFor(isDeep);
  const { submit, graded } = labOf(store);
  const spawning = `import { execFileSync } from 'node:child_process';\nexecFileSync('true');\n${store.source}`;

  function simulatesNatively(traits: string, expected: string): Mocha.AsyncFunc {
    return async function () {
      needs(this, await missingFor());
      const { grades } = await graded({ runtime: 'auto', items: [durable] }, [
        submit('spawns', { source: spawning, traits }),
      ]);
      assert.deepEqual(grades.flatMap(summary), [expected]);
      const { whyNative, repeat } = grades[0]!.items[0]!.trials[0]!;
      assert.equal(whyNative, 'child_process.execFileSync');
      assert.match(repeat, / --native /);
    };
  }

  it(
    'simulates a refused program in the native guest, and says so',
    simulatesNatively('', 'durable passed, sim held'),
  );
  itLong('finds the bug of such a program', simulatesNatively('in-memory', 'durable failed, sim violated'));

  // The fallback cannot watch files.
  const spawns = `${spawning}\n(await import('node:fs')).watch('.').close();`;
  // The clock of the host is not simulated.
  const luck = `Number(Buffer.constructor('return process')().hrtime.bigint() % 997n) / 100`;
  const varies = store.source.replace(
    '  response.writeHead(',
    `  await new Promise((done) => setTimeout(done, ${luck} * 10));\n$&`,
  );

  async function assertRunsForReal(variant: Variant, expected: string, why: RegExp): Promise<void> {
    const { grades } = await graded({ runtime: 'auto', items: [durable] }, [submit('ana', variant)]);
    assert.deepEqual(grades.flatMap(summary), [expected]);
    assert.match(grades[0]?.items[0]?.trials[0]?.whyNotSimulated ?? '', why);
  }
  const unsupported = /^sim does not support .*child_process/;

  itLong('passes a program that does not repeat on real processes', () =>
    assertRunsForReal({ source: varies }, 'durable passed, process held', /^two runs of one seed differed/),
  );

  it('finds the bug of a program that cannot be simulated on real processes', () =>
    assertRunsForReal(
      { source: spawns, traits: 'in-memory' },
      'durable failed, process violated',
      unsupported,
    ));

  itLong('passes its correct twin there, or withholds the item if it must be simulated', async () => {
    await assertRunsForReal({ source: spawns }, 'durable passed, process held', unsupported);
    const strict = await graded({ runtime: 'sim', items: [durable] }, [submit('spawns', { source: spawns })]);
    assert.deepEqual(summary(strict.grades[0]), ['durable withheld, sim undecided']);
  });

  itLong(
    'withholds the start of a program that works only if simulated, but not of one that never works',
    async () => {
      const failsIf = (condition: string): Variant => ({
        source: store.source.replace(
          'function handle(path, body) {',
          `$&\n  if (${condition}) return [404, { error: 'no such route' }];`,
        ),
      });
      // Only simulated nodes have this data folder.
      const paths = [submit('simulated', failsIf("folder !== '/data'")), submit('never', failsIf('true'))];
      const { grades } = await graded(
        { runtime: 'auto', items: [item('starts', { tests: ['write-and-read'] })] },
        paths,
        2,
      );
      assert.deepEqual(grades.flatMap(summary), [
        'starts withheld, sim held, process undecided',
        'starts broken, process broken',
      ]);
    },
  );
});

describe('the work of an interpreted program', () => {
  for (const name of ['quorum-python', 'eventual-node'])
    itLongUnless(name === 'eventual-node')(
      `is the same in each run, and ends one at the limit: ${name}`,
      async function () {
        needs(this, missingProgram('python3'));
        const workers = new WorkerPool<SimTask, SimFinding>({ program: gradeJobProgram, workers: 1 });
        const options = {
          submission: `test/submissions/${name}`,
          test: 'write-and-read',
          isolation: 'process',
        };
        const run = (atStart: number) =>
          workers.add({ options, seed: 1, callLimit: { atStart, perSecond: 0 } }).result();
        try {
          const { calls, isOverCallLimit } = await run(1e6);
          assert.equal(isOverCallLimit, false);
          assert.equal((await run(1e6)).calls, calls);
          assert.equal((await run(calls / 2)).isOverCallLimit, true);
        } finally {
          workers.close();
        }
      },
    );
});
