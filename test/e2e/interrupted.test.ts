/** However the harness dies, no process outlives it, not even a paused one, and the history so far can be checked. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand, startCommand } from '../command.ts';
import { itLongUnless } from '../depth.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';
import { eventually } from '../eventually.ts';
import { processesWith } from './processes.ts';

describe('a command without a terminal, as under nohup', () => {
  const folder = folderOfCheckedRuns();

  it('survives a hang-up of its process group, and so do its workers', async () => {
    const flags = '--model raft --seeds 12 --seed 1 --jobs 1 --no-store'.split(' ');
    const { child, ended } = startCommand(['sim', ...flags, '--out', folder()]);
    await once(child.stderr!, 'data');
    process.kill(-child.pid!, 'SIGHUP');
    const { code, stdout, stderr } = await ended;
    assert.equal(code, 0, stdout + stderr);
    assert.match(stdout, /no violation found in 12 seeds/);
  });
});

describe('a killed harness', () => {
  const folder = folderOfCheckedRuns();

  for (const signal of ['SIGINT', 'SIGTERM', 'SIGKILL'] as const) {
    itLongUnless(signal !== 'SIGTERM')(
      `leaves a checkable history and no processes after ${signal}`,
      async function () {
        if (!existsSync('/proc/self/stat')) {
          process.stderr.write('needs /proc to look at processes\n');
          this.skip();
        }
        const faults = ['--faults', 'pause', '--fault-interval', '1', '--nodes', '3', '--seed', '5'];
        const args = ['jepsen', '--model', 'raft', '--time-limit', '120', ...faults, '--out', folder()];
        const { child, ended } = startCommand(args);
        // Every process of a run carries the run's marker, which starts with the worker's process id.
        const children = `/proc/${child.pid}/task/${child.pid}/children`;
        const isWorker = ({ pid }: { pid: number }): boolean =>
          readFileSync(children, 'utf8').split(' ').includes(String(pid));
        await eventually('the worker', () => processesWith('startWorker.js').some(isWorker));
        const worker = processesWith('startWorker.js').find(isWorker)?.pid;
        const cluster = (): ReturnType<typeof processesWith> => [
          ...processesWith(`${worker}-`),
          ...processesWith('startWorker.js').filter(({ pid }) => pid === worker),
        ];
        await eventually('a paused node', () => cluster().some(({ state }) => state === 'T'));
        const history = join(folder(), 'latest', 'history.jsonl');
        await eventually('enough history for a verdict', () => {
          const text = readFileSync(history, 'utf8');
          const hasSucceeded = (f: string): boolean => text.includes(`"type":"ok","f":"${f}"`);
          return text.split('\n').length > 50 && ['read', 'write', 'cas'].every(hasSucceeded);
        });
        assert.ok(cluster().length >= 5, 'three nodes, their supervisor and the worker');
        child.kill(signal);
        const { code, stderr } = await ended;
        assert.equal(code, signal === 'SIGKILL' ? null : 130, stderr);
        const left = (): string =>
          cluster()
            .map(({ commandLine }) => commandLine)
            .join('; ');
        await eventually(
          () => `the exit of ${left()}`,
          () => cluster().length === 0,
        );

        const run = join(folder(), readlinkSync(join(folder(), 'latest')));
        assert.ok(readFileSync(join(run, 'history.jsonl'), 'utf8').split('\n').length > 20);
        const checked = await runCommand(['check', run]);
        assert.equal(checked.code, 0, checked.stderr + checked.stdout);
        assert.equal(existsSync(join(run, 'report.html')), signal !== 'SIGKILL');
      },
    );
  }
});
