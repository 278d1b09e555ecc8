/** Units for the tests of `unitProcess.ts`. */
import { spawn } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Outcome, Unit } from './unit.ts';

/** It makes a temporary folder, and starts a process in a group of its own, as the commands of real units do. */
function leavingProcess(name: string, end: () => Outcome): Unit {
  return {
    name,
    seconds: 1,
    run: () => {
      const folder = mkdtempSync(join(tmpdir(), 'unit-'));
      const args = ['-e', 'setInterval(() => {}, 1000)', `left-by-${process.ppid}`, folder];
      spawn(process.execPath, args, { detached: true, stdio: 'ignore' });
      return Promise.resolve(end());
    },
  };
}

export const passing = leavingProcess('passing', () => ({ passed: true, figure: 'fine' }));
export const crashing = leavingProcess('crashing', () => process.exit(7));
export const blocking = leavingProcess('blocking', () => {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  throw new Error('nothing wakes it');
});
export const pinned: Unit = {
  ...leavingProcess('pinned', () => ({ passed: true, figure: `cores: ${availableParallelism()}` })),
  isPinned: true,
};
