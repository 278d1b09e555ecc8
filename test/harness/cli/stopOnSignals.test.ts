import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

const program = `
  import { stopOnSignals } from './harness/cli/stopOnSignals.ts';
  const stop = stopOnSignals(() => console.log('stopping'));
  stop.signal.addEventListener('abort', () => stop.release());
  console.log('working');
  setTimeout(() => {}, 10_000);
`;

describe('Ctrl-C', () => {
  it('stops the work once even if npm forwards the signal, and exits on a second press', async () => {
    const args = ['--import', 'tsx', '--input-type=module', '--eval', program];
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    const ended = once(child, 'exit');
    await once(child.stdout, 'data');
    child.kill('SIGINT');
    await once(child.stdout, 'data');
    child.kill('SIGINT');
    await sleep(700);
    assert.equal(child.exitCode, null);
    child.kill('SIGINT');
    assert.deepEqual(await ended, [130, null]);
  });
});
