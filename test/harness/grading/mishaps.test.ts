/** Gradings whose processes are really killed or suspended. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { textIn } from '../../../harness/contract/grading.ts';
import { isLinux } from '../../../harness/runtime/platform.ts';
import { processesWith, type FoundProcess } from '../../e2e/processes.ts';
import { eventually } from '../../eventually.ts';
import { needs } from '../../programs.ts';
import { durable, item } from './items.ts';
import { labOf, singleNode, summary } from './simulation/lab.ts';

describe('a grading with a mishap', () => {
  before(function () {
    needs(this, isLinux ? [] : ['Linux']);
  });
  const { folder, submit, graded } = labOf(singleNode);
  const real = { runtime: 'process', items: [item('starts', { tests: ['write-and-read'] })] } as const;

  /** The store, which runs `code` at each process's first request. `lives` counts those processes in the file `name`.lives. */
  function submitWith(name: string, code: string): string {
    const file = JSON.stringify(livesFile(name));
    const hook = `
      if (!globalThis.hasServed) {
        globalThis.hasServed = true;
        const lives = existsSync(${file}) ? Number(readFileSync(${file}, 'utf8')) + 1 : 1;
        writeFileSync(${file}, String(lives));
        ${code}
      }`;
    return submit(name, { source: singleNode.source.replace('function submit(command) {', `$&${hook}`) });
  }
  const livesFile = (name: string): string => join(folder(), `${name}.lives`);
  const livesOf = (name: string): number => Number(readFileSync(livesFile(name), 'utf8'));

  it('repeats a trial whose node was killed, and gives no points to a program that always kills itself', async () => {
    const kill = "process.kill(process.pid, 'SIGKILL');";
    const programs = [submitWith('once', `if (lives === 1) ${kill}`), submitWith('always', kill)];
    const { grades } = await graded(real, programs, 2);
    assert.deepEqual(grades.map(summary), [
      ['starts passed, process held'],
      ['starts withheld, process disturbed'],
    ]);
    assert.match(
      textIn(grades[1]!.items[0]!.why!, 'en'),
      /n1 was killed by a SIGKILL that Ordeal did not send/,
    );
  });

  it('repeats a trial that was suspended', async () => {
    const resumed = join(folder(), 'resumed');
    const nap = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20)';
    const grading = graded(real, [
      submitWith('sleeps', `while (!existsSync(${JSON.stringify(resumed)})) ${nap};`),
    ]);
    await eventually('a request', () => existsSync(livesFile('sleeps')));
    const pid = await childWith('startWorker');
    process.kill(pid, 'SIGSTOP');
    // Long enough to count even if the thread that watches the clock is still starting.
    await sleep(5500);
    process.kill(pid, 'SIGCONT');
    writeFileSync(resumed, '');
    assert.deepEqual((await grading).grades.map(summary), [['starts passed, process held']]);
    assert.equal(livesOf('sleeps'), 2);
  });

  it('simulates again after a worker was killed', async () => {
    const grading = graded({ runtime: 'auto', items: [durable] }, [submit('plain')]);
    process.kill(await childWith('gradeSimMain'), 'SIGKILL');
    assert.deepEqual((await grading).grades.map(summary), [['durable passed, sim held']]);
  });
});

/** Waits until this process has a child with `word` in its command line. */
async function childWith(word: string): Promise<number> {
  let found: FoundProcess | undefined;
  await eventually(word, () => {
    const children = readFileSync(`/proc/self/task/${process.pid}/children`, 'utf8').split(' ').map(Number);
    found = processesWith(word).find(
      ({ pid, commandLine }) => children.includes(pid) && commandLine.includes(word),
    );
    return found !== undefined;
  });
  return found!.pid;
}
