/**
 * The sandbox of a demonstration whose program is not trusted. All commands enter the same one, as terminals share a machine: they
 * see each other's files, and what they leave in the background keeps running. It ends with the demonstration's namespaces.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { ClientSetting } from '../../contract/demonstration.ts';
import { HarnessError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { nodeLimits, sandboxFor } from '../../runtime/sandbox/bubblewrap.ts';
import { processes } from './processes.ts';

/** Says that the sandbox is set up, and then keeps it open. */
const holder = ['sh', '-c', 'echo; read -r line'];
const namespaces = ['--user', '--mount', '--pid', '--ipc', '--uts'];

/** Returns the command prefix that enters the sandbox. Throws HarnessError. */
export async function openSandbox({ folder, scratch, env }: ClientSetting): Promise<readonly string[]> {
  const sandbox = sandboxFor(join(scratch, 'sandbox'), nodeLimits, folder);
  const [program, ...args] = sandbox.enter({
    command: holder,
    workingDirectory: folder,
    writable: [folder],
    readable: [],
  });
  const child = spawn(program!, [...args, ...holder], { env, detached: true });
  let why = '';
  child.stderr.on('data', (text: Buffer) => (why += String(text)));
  const isOpen = await Promise.race([
    once(child.stdout, 'data').then(() => true),
    once(child, 'close').then(() => false),
  ]);
  if (!isOpen) throw new HarnessError(message('description.no-sandbox', { why }));
  const { pid } = processes().findLast(({ session }) => session === child.pid)!;
  return [
    ...['prlimit', `--fsize=${nodeLimits.fileMiB * 2 ** 20}`, '--core=0'],
    ...['choom', '-n', '1000', '--'],
    ...['setpriv', '--no-new-privs'],
    ...['nsenter', `--target=${pid}`, ...namespaces, '--root', '--wd', '--preserve-credentials', '--'],
  ];
}
