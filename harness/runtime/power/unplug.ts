/** Compiles `unplug`, the C program behind power loss, and tells whether this machine can run it. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { release } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import { findProgram } from '../netns/systemPath.ts';
import { isLinux } from '../platform.ts';
import { joined, message, phrase, type Phrase } from '../../contract/messages/index.ts';

const sources = [
  'unplug.c',
  'launch.c',
  'watch.c',
  'calls.c',
  'unsynced.c',
  'strays.c',
  'undo.c',
  'failures.c',
];
const timeoutMs = 60_000;
/** The first that lets an intercepted call proceed. */
const kernelMin = '5.5';

/** The missing prerequisites that show without compiling anything. */
export function missingForPowerLoss(): readonly Phrase[] {
  if (!isLinux) return ['Linux'];
  const actions = orElse(() => readFileSync('/proc/sys/kernel/seccomp/actions_avail', 'utf8'), '');
  const isOld = release().localeCompare(kernelMin, 'en', { numeric: true }) < 0;
  return [
    ...(['x64', 'arm64'].includes(process.arch) ? [] : [message('power.processor')]),
    ...(isOld || !actions.includes('user_notif') ? [message('power.kernel', { version: kernelMin })] : []),
    ...(findProgram('cc') === null ? [message('power.compiler')] : []),
  ];
}

/** Returns the path of the program, which is known to work here. Throws UsageError with the reason otherwise. */
export async function compileUnplug(folder: string): Promise<string> {
  const missing = missingForPowerLoss();
  if (missing.length > 0) throw new UsageError(message('power.missing', { missing: joined(missing, ', ') }));
  const program = join(folder, 'unplug');
  const files = sources.map((name) => fileURLToPath(new URL(name, import.meta.url)));
  const compiler = findProgram('cc') ?? 'cc';
  await succeed(message('power.headers'), compiler, ['-o', program, ...files]);
  await succeed(message('power.unavailable'), program, ['probe']);
  return program;
}

async function succeed(problem: Phrase, program: string, args: readonly string[]): Promise<void> {
  try {
    await promisify(execFile)(program, args, { timeout: timeoutMs });
  } catch (error) {
    const { stderr = '', message: summary } = error as Error & { readonly stderr?: string };
    const lines = (stderr.trim() || summary).split('\n');
    throw new UsageError(phrase`${problem}: ${lines.find((line) => line.includes('error')) ?? lines[0]!}`);
  }
}
