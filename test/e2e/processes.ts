/** Lists this machine's processes, to prove that a command left none behind. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { isLinux } from '../../harness/runtime/platform.ts';

export interface FoundProcess {
  readonly pid: number;
  /** One letter of /proc/PID/stat: R, S, T (stopped) … */
  readonly state: string;
  readonly commandLine: string;
}

/**
 * Every live process whose command line, environment or working directory contains `text`. Some programs overwrite
 * the first two.
 */
export function processesWith(text: string): FoundProcess[] {
  if (!isLinux)
    return fromPs().filter(({ state, commandLine }) => state !== 'Z' && commandLine.includes(text));
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((name) => inspect(Number(name), text));
}

/** With `ps -E`, the environment follows the command line. */
function fromPs(): FoundProcess[] {
  const args = ['-A', '-E', '-ww', '-o', 'pid=', '-o', 'state=', '-o', 'command='];
  const { stdout } = spawnSync('/bin/ps', args, { encoding: 'utf8', maxBuffer: 2 ** 26 });
  return [...stdout.matchAll(/^ *(\d+) +(\S)\S* +(.*)$/gm)].map(([, pid, state = '', commandLine = '']) => ({
    pid: Number(pid),
    state,
    commandLine,
  }));
}

function inspect(pid: number, text: string): FoundProcess[] {
  try {
    const commandLine = readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ');
    const environment = readFileSync(`/proc/${pid}/environ`, 'utf8');
    const folder = readlinkSync(`/proc/${pid}/cwd`);
    if (![commandLine, environment, folder].some((found) => found.includes(text))) return [];
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const state = stat.slice(stat.lastIndexOf(')') + 2, stat.lastIndexOf(')') + 3);
    return state === 'Z' ? [] : [{ pid, state, commandLine }];
  } catch {
    // The process exited in the meantime.
    return [];
  }
}
