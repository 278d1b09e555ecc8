/** Runs one command of a program's own client, in the same way for `init`, `doctor` and runs. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { orElse } from '../../base/orElse.ts';

export interface ClientPlace {
  readonly folder: string;
  readonly env: Readonly<Record<string, string>>;
  /** Enters the sandbox, if there is one. */
  readonly prefix?: readonly string[];
}

export interface ClientEnd {
  /** Null if it was killed before it had finished, and -1 if that was for printing too much. */
  readonly code: number | null;
  /** The start of its output and its errors, in Latin-1. */
  readonly output: string;
}

export interface ClientProcess {
  /** That of its shell, its process group and its session. */
  readonly id: number;
  readonly ended: Promise<ClientEnd>;
  kill(): void;
}

/** A menu may loop at the end of its input, after it has printed its reply. */
export const outputMax = 65_536;
/** A child in the background may keep the output open. */
const drainMs = 200;

export async function startClient(
  command: string,
  { folder, env, prefix = [] }: ClientPlace,
  limitMs: number,
): Promise<ClientProcess> {
  const [program, ...args] = [...prefix, 'bash', '-c', `exec 2>&1\n${command}`];
  const child = spawn(program, args, {
    cwd: folder,
    env,
    detached: true,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  await once(child, 'spawn');
  const kill = (): void => void orElse(() => process.kill(-child.pid!, 'SIGKILL'), false);
  const timer = setTimeout(kill, limitMs);
  let output = '';
  child.stdout.on('data', (chunk: Buffer) => {
    if (output.length < outputMax) output += chunk.toString('latin1');
    else kill();
  });
  const closed = new Promise((resolve) => child.once('close', resolve));
  const ended = once(child, 'exit').then(async (): Promise<ClientEnd> => {
    clearTimeout(timer);
    await Promise.race([closed, sleep(drainMs)]);
    kill();
    child.stdout.destroy();
    if (output.length < outputMax) return { code: child.exitCode, output };
    // A line that is cut could show a part of a value.
    return { code: -1, output: output.slice(0, output.lastIndexOf('\n') + 1) };
  });
  return { id: child.pid!, ended, kill };
}
