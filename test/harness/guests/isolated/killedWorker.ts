/** A worker that simulates the command in its arguments, says so, and waits to be killed. */
import type { Isolation } from '../../../../harness/guests/transport.ts';
import { withSimulator } from './running.ts';

const [isolation, temporary, folder = '', ...command] = process.argv.slice(2);
process.env['TMPDIR'] = temporary;

await withSimulator({ folder, command, isolation: isolation as Isolation }, async (run) => {
  await run();
  process.stdout.write('simulated\n');
  await new Promise((resolve) => process.stdin.resume().on('end', resolve));
});
