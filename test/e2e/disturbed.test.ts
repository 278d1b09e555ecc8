/** Runs that are suspended, or whose processes are killed from outside. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { runTest, type RunProgress, type RunResult } from '../../harness/index.ts';
import { isLinux } from '../../harness/runtime/platform.ts';
import { watchSuspensions } from '../../harness/runtime/process/suspensions.ts';
import { readResults } from '../../harness/store/runFolder.ts';
import { itLongUnless } from '../depth.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';
import { processesWith } from './processes.ts';

const parentOf = (pid: number): number =>
  Number(/^PPid:\s(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]);

describe('a disturbed run', () => {
  const folder = folderOfCheckedRuns();
  before(function () {
    if (!isLinux) this.skip();
  });

  type Mishap = (processes: Readonly<Record<'node' | 'supervisor' | 'worker', number>>) => unknown;

  /** The mishap strikes the first attempt, once it has a status. Returns the last result and each attempt's folder. */
  async function runWith(mishap: Mishap): Promise<RunResult & { readonly folders: readonly string[] }> {
    const folders: string[] = [];
    const seeds = new Set<number>();
    let checks = 0;
    let hasStruck = false;
    const onProgress = (progress: RunProgress): void => {
      if (progress.kind === 'checked') checks++;
      if (progress.kind === 'planned') {
        folders.push(progress.folder);
        seeds.add(progress.config.seed);
      }
      if (progress.kind !== 'status' || hasStruck) return;
      hasStruck = true;
      const node = processesWith(folders[0]!).find(({ commandLine }) =>
        commandLine.includes('node.mjs'),
      )!.pid;
      const supervisor = parentOf(node);
      void mishap({ node, supervisor, worker: parentOf(supervisor) });
    };
    const options = { model: 'eventual', nodes: 2, timeLimit: 3, rate: 20, faults: [], out: folder() };
    const result = await runTest({ ...options, onProgress });
    assert.deepEqual([folders.length, seeds.size, checks], [2, 1, 1]);
    assert.equal(result.valid, true, result.reasons.join());
    return { ...result, folders };
  }

  it('is repeated after a suspension, which its first folder records', async () => {
    const { warnings, folders } = await runWith(async ({ worker }) => {
      process.kill(worker, 'SIGSTOP');
      // The suspension itself is the input.
      await sleep(1500);
      process.kill(worker, 'SIGCONT');
    });
    assert.match(warnings[0]!, /^Ordeal was suspended for \d+ s, so the run was started again/);
    assert.ok(warnings[0]!.endsWith(`The first attempt is in ${folders[0]}`), warnings[0]);
    const { valid, disturbances } = readResults(folders[0]!)!;
    assert.deepEqual([valid, disturbances?.[0]?.kind], ['unknown', 'suspended']);
  });

  for (const victim of ['node', 'supervisor', 'worker'] as const)
    itLongUnless(victim !== 'supervisor')(`is repeated after its ${victim} was killed`, async () => {
      const { warnings } = await runWith((processes) => process.kill(processes[victim], 'SIGKILL'));
      assert.match(warnings[0]!, /killed by (a )?SIGKILL.*started again/);
    });

  function runScript(script: string, fields: object): Promise<RunResult> {
    const manifest = { name: 'quits', run: ['sh', '-c', script], ...fields };
    writeFileSync(join(folder(), 'submission.json'), JSON.stringify(manifest));
    return runTest({ submission: folder(), out: join(folder(), 'runs') });
  }

  for (const [protocol, fields] of [
    ['HTTP', { model: 'eventual' }],
    ["Maelstrom's protocol", { transport: 'maelstrom', workload: 'echo' }],
  ] as const)
    it(`is unknown, with the output, if a program for ${protocol} kills itself each time`, async () => {
      const { valid, problem, gaps, warnings } = await runScript('echo $((6 * 7))nd >&2; kill -9 $$', {
        ...fields,
        nodes: 1,
      });
      assert.deepEqual(
        [valid, problem, gaps?.[0]?.code, gaps?.[0]?.nodes?.length],
        ['unknown', undefined, 'disturbed', 1],
      );
      assert.match(warnings.join(), /42nd/);
    });

  it('is not one in which Ordeal kills the other nodes, because one has failed to start', async () => {
    const script = 'case $HOME in */n1/*) exit 1;; *) sleep 60;; esac';
    const { problem, disturbances } = await runScript(script, { model: 'eventual', nodes: 3 });
    assert.deepEqual([problem?.failure?.ending, disturbances], [{ kind: 'exit', code: 1 }, undefined]);
  });
});

describe('the watch for suspensions', () => {
  it('does not take a blocked event loop for one', () => {
    const suspensions = watchSuspensions();
    spawnSync('sleep', ['1.5']);
    assert.deepEqual(suspensions(), []);
  });
});
