/** A program that Ctrl-C interrupts while it writes. Its later output must still arrive. */
import { runInterruptibly } from '../../../../harness/cli/check/interruptible.ts';
import { unbuffered } from '../../../../harness/cli/check/unbuffered.ts';

const isFinished = runInterruptibly(() => {
  for (let line = 0; ; line++) {
    unbuffered.stderr.write(`line ${line}\n`);
    if (line === 5) process.kill(process.pid, 'SIGINT');
  }
});
unbuffered.stderr.write(isFinished ? 'finished\n' : 'ended\n');
