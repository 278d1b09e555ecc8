/** Whole gradings of a program in C: in the simulator, and on each way from there to real processes. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gradeJobProgram } from '../../../../harness/build/processes.ts';
import { textIn, type GradedTrial, type RuntimeChoice } from '../../../../harness/contract/grading.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { WorkerPool } from '../../../../harness/engine/workerPool.ts';
import { grade } from '../../../../harness/grading/grade.ts';
import type { SimFinding, SimTask } from '../../../../harness/grading/simulation/tasks.ts';
import { whyNoSandbox } from '../../../../harness/runtime/netns/machine.ts';
import { itDeeper, itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { needs } from '../../../programs.ts';
import { missingFor } from '../../guests/native/running.ts';

const counter = readFileSync('test/submissions/counter-c/counter.c', 'utf8');
const compilerArgs = ['-o', 'counter', 'counter.c', '-pthread'];
const args = ['{index}', '{nodes}', '{port}', '{dataDir}', '{peerPorts}'];
const durable = { tests: ['counter-forgotten'] };

describe('grading a compiled program', () => {
  const folder = temporaryFolder();

  beforeEach(async function () {
    needs(this, await missingFor());
  });

  /** Each node runs the statements of `atStart` before it listens. */
  function submit(atStart = '', manifest: object = {}): string {
    const path = mkdtempSync(join(folder(), 'counter-'));
    const source = counter
      .replace('    load();', `${atStart}\n$&`)
      .replace('#include <unistd.h>', '$&\n#include <sys/inotify.h>');
    const usual = {
      name: 'counter',
      model: 'crdt',
      options: { syncInterval: '250ms' },
      build: ['cc', ...compilerArgs],
      run: ['./counter', ...args],
    };
    writeFileSync(join(path, 'counter.c'), source);
    writeFileSync(join(path, 'submission.json'), JSON.stringify({ ...usual, ...manifest }));
    return path;
  }

  /** `summary` has the status of the only item, then the runtime and outcome of each trial. */
  async function graded(
    path: string,
    item: object,
    runtime: RuntimeChoice = 'auto',
  ): Promise<{ readonly summary: string; readonly trials: readonly GradedTrial[] }> {
    const out = mkdtempSync(join(folder(), 'grades-'));
    const rubric = `${out}.json`;
    const items = [{ id: 'only', title: 'Only', points: 1, ...item }];
    writeFileSync(rubric, JSON.stringify({ title: 'Lab', model: 'crdt', runtime, items }));
    const book = await grade({
      submissions: [path],
      rubric,
      out,
      jobs: 1,
      unsafeNoSandbox: whyNoSandbox() !== null,
    });
    assert.deepEqual(schemaProblems('gradebook', book), []);
    const { status, trials } = book.submissions[0]!.items[0]!;
    return { summary: [status, ...trials.map((one) => `${one.runtime} ${one.outcome}`)].join(', '), trials };
  }

  async function assertPassesForReal(path: string, why: RegExp): Promise<void> {
    const { summary, trials } = await graded(path, { tests: ['counted-twice'] });
    assert.equal(summary, 'passed, process held');
    assert.match(trials[0]?.whyNotSimulated ?? '', why);
  }

  /** Only a further test goes on to real processes. That step is the same for every reason. */
  async function assertNotSimulated(path: string, why: RegExp, isDeep: boolean): Promise<void> {
    const { summary, trials } = await graded(path, { tests: ['count-and-read'] }, 'sim');
    assert.equal(summary, 'withheld, sim undecided');
    assert.match(textIn(trials[0]?.why ?? '', 'en'), why);
    if (isDeep) await assertPassesForReal(path, why);
  }

  itLong('simulates it, and makes its real run at the full rate', async () => {
    const { summary, trials } = await graded(submit(), {
      ...durable,
      random: { seconds: 3, simulatedSeeds: 2, faults: [] },
    });
    assert.equal(summary, 'passed, sim held, sim held, process held');
    assert.doesNotMatch(trials[2]!.repeat, /--rate/);
  });

  it('finds its bug behind a script that has lost its permission to execute', async () => {
    const path = submit('', { run: ['./run.sh', ...args] });
    writeFileSync(join(path, 'run.sh'), '#!/bin/sh\n./counter "$@" forget\n');
    assert.equal((await graded(path, durable)).summary, 'failed, sim violated');
  });

  itDeeper('gives up simulating at a call that is not supported', (isDeep) =>
    assertNotSimulated(
      submit('inotify_init();'),
      /^sim does not support the system call inotify_init/,
      isDeep,
    ),
  );

  itDeeper(
    'gives up simulating if it is compiled at each start',
    (isDeep) => {
      const run = ['sh', '-c', `cc ${compilerArgs.join(' ')} && exec ./counter "$@"`, 'sh', ...args];
      return assertNotSimulated(submit('', { build: undefined, run }), /running cc in a node/, isDeep);
    },
    itLong,
  );

  itDeeper(
    'gives up simulating if it does not repeat',
    function (isDeep) {
      needs(
        this,
        /\brdrand\b/.test(readFileSync('/proc/cpuinfo', 'utf8')) ? [] : ['a processor with RDRAND'],
      );
      const path = submit(
        'unsigned luck; __asm__ volatile("rdrand %0" : "=r"(luck)); usleep(luck % 100000);',
      );
      return assertNotSimulated(path, /^two runs of one seed differed/, isDeep);
    },
    itLong,
  );

  itLong('ends a run at its limit of system calls', async () => {
    const submission = submit('', { build: undefined });
    execFileSync('cc', compilerArgs, { cwd: submission });
    const workers = new WorkerPool<SimTask, SimFinding>({ program: gradeJobProgram, workers: 1 });
    try {
      const options = { submission, test: 'counted-twice', isolation: 'process' } as const;
      const callLimit = { atStart: 100, perSecond: 0 };
      const { isOverCallLimit, calls } = await workers.add({ options, seed: 1, callLimit }).result();
      assert(isOverCallLimit && calls > 100, `${calls} calls`);
    } finally {
      workers.close();
    }
  });

  itLong('uses real processes if it makes too many system calls', () => {
    const path = submit('for (int i = 0; i < 100000; i++) i % 1000 ? close(-1) : usleep(1000);');
    return assertPassesForReal(path, /^real processes are much faster: a run made/);
  });

  itDeeper(
    'gives up simulating if this machine lacks the tools',
    async (isDeep) => {
      const path = submit('', { build: undefined });
      execFileSync('cc', compilerArgs, { cwd: path });
      const tools = join(folder(), 'tools');
      mkdirSync(tools);
      writeFileSync(join(tools, 'cc'), '#!/bin/sh\necho "error: no headers" >&2\nexit 1\n', { mode: 0o755 });
      const { PATH } = process.env;
      process.env['PATH'] = `${tools}:${PATH}`;
      try {
        await assertNotSimulated(path, /without the C headers/, isDeep);
      } finally {
        process.env['PATH'] = PATH;
      }
    },
    itLong,
  );
});
