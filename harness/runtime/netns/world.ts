/**
 * A world of its own for a command: it runs itself again in namespaces of networks, mounts and processes, as root or as an
 * ordinary user. The kernel ends everything in them together with their first process, and that one dies with whoever
 * started it. So nothing is left behind, however a run ends, and there is no code that cleans up.
 */
import { spawn } from 'node:child_process';
import { exitCodes, HarnessError } from '../../contract/exit.ts';
import { serveWorld } from './outside.ts';
import { systemPath } from './systemPath.ts';

/** Says to the command that it runs in its world already. */
const worldVariable = 'ORDEAL_WORLD';

/**
 * Process ids repeat from world to world, and some programs name shared memory by theirs. The shell stays: a first process
 * ignores signals that it does not handle, and nobody but a shell collects the orphans.
 */
const begin = `ip link set lo up
[ ! -d /dev/shm ] || mount -t tmpfs -o mode=1777 shm /dev/shm
"$@"
exit $?`;

/** The command that runs another one in a world of its own. */
export function worldCommand(command: readonly string[]): readonly string[] {
  const user = process.getuid?.() === 0 ? [] : ['--user', '--map-root-user'];
  const namespaces = ['--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const unshare = ['unshare', ...user, ...namespaces];
  return ['setpriv', '--pdeathsig', 'KILL', ...unshare, 'sh', '-c', begin, 'world', ...command];
}

export function isInWorld(): boolean {
  return process.env[worldVariable] !== undefined;
}

/** Runs the command of this process again, in a world; resolves with its exit code. */
export async function runInWorld(): Promise<number> {
  const again = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  const [program = '', ...args] = worldCommand(again);
  // A terminal would signal everybody, and we would do it once more; but the second signal ends a run at once.
  const child = spawn(program, args, {
    detached: true,
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
    env: { ...process.env, PATH: systemPath(), [worldVariable]: 'netns' },
  });
  serveWorld(child);
  const signalAll = (signal: NodeJS.Signals): void => {
    if (child.pid !== undefined && child.exitCode === null) process.kill(-child.pid, signal);
  };
  // Of these three `unshare` ignores all but the last, which would take the world with it.
  const interrupt = (): void => signalAll('SIGINT');
  const resize = (): void => signalAll('SIGWINCH');
  const interrupts = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const signal of interrupts) process.on(signal, interrupt);
  process.on('SIGWINCH', resize);
  try {
    return await new Promise((resolve, reject) => {
      child.once('error', reject);
      child.once('exit', (code, signal) =>
        isOurs(code) ? resolve(code) : reject(endedBadly(signal ?? `exit code ${code}`)),
      );
    });
  } finally {
    for (const signal of interrupts) process.off(signal, interrupt);
    process.off('SIGWINCH', resize);
  }
}

function isOurs(code: number | null): code is number {
  return Object.values<number | null>(exitCodes).includes(code);
}

function endedBadly(how: string): HarnessError {
  return new HarnessError(`the run was ended from outside (${how}), with all of its processes`);
}
