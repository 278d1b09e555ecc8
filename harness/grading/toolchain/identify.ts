/** Asks an installed command for its version, as the teacher would and as a program in the sandbox would. */
import { spawnSync, type SpawnSyncOptions } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import type { ToolName } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import { Bubblewrap, machineHiding, nodeLimits } from '../../runtime/sandbox/bubblewrap.ts';
import { packagesFor } from '../../targets/submission/build.ts';
import { toolKinds, type Identity } from './tools.ts';

interface Answer {
  readonly succeeded: boolean;
  readonly text: string;
}

const timeoutMs = 60_000;

/** The command as the teacher has it. Undefined if it does not work on this machine. */
export function installed(name: ToolName, command: string): Identity | undefined {
  const { succeeded, text } = ask([command, ...toolKinds[name].question], {});
  const [version] = /\d+(?:\.\d+)*/.exec(text) ?? [];
  return succeeded && version !== undefined ? { version, description: text } : undefined;
}

/** The same, but throws UsageError if programs would get another one. */
export function identify(name: ToolName, command: string, isSandboxed: boolean): Identity | undefined {
  const identity = installed(name, command);
  if (identity === undefined) return undefined;
  const { text: inside } = askAsProgram([command, ...toolKinds[name].question], isSandboxed);
  if (inside === identity.description) return identity;
  throw new UsageError(message('toolchain-differs', { command, outside: identity.description, inside }));
}

/** Even without a sandbox, a program has another folder and fewer variables, by which version managers choose. */
function askAsProgram(command: readonly string[], isSandboxed: boolean): Answer {
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-toolchain-'));
  try {
    const sandbox = isSandboxed ? new Bubblewrap(folder, machineHiding([]), nodeLimits) : undefined;
    const prefix =
      sandbox?.enter({ command, workingDirectory: folder, writable: [folder], readable: [] }) ?? [];
    const env = { ...packagesFor('sandboxed node'), PATH: process.env['PATH'], HOME: folder };
    return ask([...prefix, ...command], { cwd: folder, env });
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

function ask([program = '', ...args]: readonly string[], options: SpawnSyncOptions): Answer {
  const { error, status, stdout, stderr } = spawnSync(program, args, {
    ...options,
    encoding: 'utf8',
    timeout: timeoutMs,
  });
  if (error !== undefined) return { succeeded: false, text: error.message };
  // Java answers on stderr, after any notes about its variables.
  const text = stdout.trim() || stderr.trim().split('\n').at(-1)!;
  return { succeeded: status === 0, text: text.replace(/\s+/g, ' ') };
}
