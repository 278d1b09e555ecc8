/** No process outlives a killed command, even one that is too busy to handle events. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCommand, type RunningCommand } from '../command.ts';
import { eventually } from '../eventually.ts';
import { temporaryFolder } from './folder.ts';
import { writeHookedTest } from './hookedTest.ts';
import { processesWith } from './processes.ts';

describe('a command that is killed while it is busy', () => {
  const folder = temporaryFolder();
  // Only the kill may end a hook. The folder in the environment marks the command's workers.
  const start = (...args: string[]): RunningCommand =>
    startCommand([...args, '--out', join(folder(), 'out')], {
      ...process.env,
      ORDEAL_HOOK_SECONDS: '999',
      TEST_FOLDER: folder(),
    });
  const reached = (): Promise<void> => eventually('the hook', () => existsSync(join(folder(), 'reached')));
  const allGone = (): Promise<void> =>
    eventually(
      () => `the exit of ${JSON.stringify(processesWith(folder()))}`,
      () => processesWith(folder()).length === 0,
    );
  const pressCtrlCUntilExit = ({ child }: RunningCommand): Promise<void> =>
    eventually('the exit after Ctrl-C', () => !child.kill('SIGINT'));
  const blocks = "test.operations.next = () => { mark(); execSync('sleep 999; true'); }";
  afterEach(() => processesWith(folder()).forEach(({ pid }) => process.kill(pid, 'SIGKILL')));

  it('leaves no worker, node or child of a hook after SIGKILL', async () => {
    const file = await writeHookedTest(folder(), blocks);
    const { child } = start('jepsen', '--system', file, '--network', 'loopback');
    await reached();
    child.kill('SIGKILL');
    await allGone();
  });

  for (const command of ['jepsen', 'bench'])
    it(`leaves nothing after a second Ctrl-C of ${command}`, async () => {
      const file = await writeHookedTest(folder(), 'test.operations.next = () => { mark(); block(); }');
      const running = start(command, '--system', file);
      await reached();
      await pressCtrlCUntilExit(running);
      await allGone();
    });

  it('stops loading a file at the first Ctrl-C', async () => {
    const file = await writeHookedTest(folder(), 'mark(); await new Promise(() => {})');
    const { child, ended } = start('jepsen', '--system', file);
    await reached();
    child.kill('SIGINT');
    assert.equal((await ended).code, 130);
  });

  it('leaves no worker of a pool in the middle of its task', async () => {
    const pool = JSON.stringify(join(process.cwd(), 'harness/engine/workerPool.ts'));
    const program = join(folder(), 'worker.mjs');
    writeFileSync(
      program,
      `import { writeFileSync } from 'node:fs'; import { serveTasks } from ${pool};
       serveTasks((file) => { writeFileSync(file, ''); for (;;); });`,
    );
    const parent = `import { runInPool } from ${pool};
      await runInPool({ program: ${JSON.stringify(program)}, workers: 1, signal: new AbortController().signal,
        tasks: [${JSON.stringify(join(folder(), 'reached'))}].values(), onResult() {} });`;
    const child = spawn(process.execPath, ['--input-type=module', '--eval', parent], {
      env: { ...process.env, NODE_OPTIONS: '--import tsx' },
      stdio: 'inherit',
    });
    await reached();
    child.kill('SIGKILL');
    await allGone();
  });
});
