/** Units for the tests of `unitProcess.ts`. */
import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import type { Outcome, Unit } from './unit.ts';

/** It starts a process in a group of its own, as the commands of real units do. */
function leavingProcess(name: string, end: () => Outcome): Unit {
  return {
    name,
    seconds: 1,
    run: () => {
      const args = ['-e', 'setInterval(() => {}, 1000)', `left-by-${process.ppid}`];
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
