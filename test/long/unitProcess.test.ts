/** However a unit ends, nothing of it keeps running, and its temporary folders are gone. */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { processesWith, type FoundProcess } from '../e2e/processes.ts';
import { eventually } from '../eventually.ts';
import { missingProgram, needs } from '../programs.ts';
import { blocking, crashing, passing, pinned } from './misbehaving.ts';
import { executorFor, type Execute } from './unitProcess.ts';

describe('the process of a unit', () => {
  const leftBehind = (): readonly FoundProcess[] => processesWith(`left-by-${process.pid}`);
  const never = new AbortController().signal;
  let execute: Execute;
  before(async () => {
    const units = [passing, crashing, blocking, pinned];
    execute = await executorFor([{ module: 'test/long/misbehaving.ts', units, folders: [] }]);
  });
  afterEach(() => assert.deepEqual(leftBehind(), []));

  it('reports its outcome', async () => {
    assert.deepEqual(await execute(passing, never), { passed: true, figure: 'fine' });
  });

  it('sees one core if it is pinned', async function () {
    needs(this, missingProgram('taskset'));
    assert.deepEqual(await execute(pinned, never), { passed: true, figure: 'cores: 1' });
  });

  it('fails if it ends without one', async () => {
    assert.deepEqual(await execute(crashing, never), { passed: false, figure: 'its process ended with 7' });
  });

  it('can be stopped while it blocks', async () => {
    const stop = new AbortController();
    const outcome = execute(blocking, stop.signal);
    await eventually('the unit has started a process', () => leftBehind().length > 0);
    const [, folder = ''] = /left-by-\d+ (\S+)/.exec(leftBehind()[0]!.commandLine) ?? [];
    assert.ok(existsSync(folder));
    stop.abort();
    assert.equal(await outcome, undefined);
    assert.ok(!existsSync(folder));
  });
});
