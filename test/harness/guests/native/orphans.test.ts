import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { processesWith } from '../../../e2e/processes.ts';
import { eventually } from '../../../eventually.ts';
import { needs } from '../../../programs.ts';
import { withFiles } from '../python/running.ts';
import { missingFor } from './running.ts';

const run = promisify(execFile);

/** Takes the place of `umask`, which a new child calls before it is traced. */
const killer = `
  #include <signal.h>
  #include <unistd.h>
  int __wrap_umask(int mask) {
    pid_t parent = getppid();
    kill(parent, SIGKILL);
    while (getppid() == parent || access("go", F_OK)) usleep(1000);
    return mask;
  }`;

const worker = String.raw`require('./tracer.node').spawn(Buffer.from('.\0/bin/sleep\0sleep\x00200\0'), 2, 0, 0, 99)`;

describe('a process whose worker is killed while it starts', () => {
  it('ends', async function () {
    needs(this, await missingFor());
    await withFiles({ 'killer.c': killer, 'worker.cjs': worker }, async (cwd) => {
      const sources = [resolve('harness/guests/native/tracer.c'), 'killer.c'];
      const flags = ['-shared', '-fPIC', '-pthread', '-Wl,-z,now,--wrap=umask', '-o', 'tracer.node'];
      await run('cc', [...flags, ...sources], { cwd });
      const child = spawn(process.execPath, ['worker.cjs'], { cwd, stdio: 'ignore' });
      await once(child, 'exit');
      writeFileSync(join(cwd, 'go'), '');
      assert.equal(child.signalCode, 'SIGKILL');
      await eventually('nothing is left', () => processesWith(cwd).length === 0);
    });
  });
});
