/** Reads the processes of this process's namespaces from /proc. See proc(5). */
import { lstatSync, readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { orElse } from '../../base/orElse.ts';
import type { Invocation } from '../../contract/demonstration.ts';
import { processIds } from '../../runtime/platform.ts';

export interface Process {
  readonly pid: number;
  readonly parent: number;
  readonly session: number;
  readonly name: string;
  /** It is computing, or waits for a CPU or the disk. */
  readonly isBusy: boolean;
  /** Since the Unix epoch, to within two ticks. */
  readonly startedMs: number;
}

const tickMs = 10;

/** Empty if the process has ended. */
function read(path: string): string {
  return orElse(() => readFileSync(`/proc/${path}`, 'utf8'), '');
}

/** The living processes, oldest first, since a new namespace counts them from 1. */
export function processes(): readonly Process[] {
  const bootMs = Date.now() - 1000 * Number.parseFloat(read('uptime'));
  return processIds()
    .sort((one, other) => one - other)
    .flatMap((pid) => {
      const [, threadName, rest = ''] = /\((.*)\) (.*)/s.exec(read(`${pid}/stat`)) ?? [];
      const fields = rest.split(' ');
      const [state, parent, , session] = fields;
      if (threadName === undefined || state === 'Z') return [];
      // Node.js renames its main thread.
      const name = /^(node-)?MainThread$/.test(threadName) ? 'node' : threadName;
      const startedMs = bootMs + tickMs * Number(fields[19]);
      const isBusy = state === 'R' || state === 'D';
      return [{ pid, name, parent: Number(parent), session: Number(session), isBusy, startedMs }];
    });
}

export function invocationOf(pid: number): Invocation {
  const listIn = (file: string): string[] => read(`${pid}/${file}`).replace(/\0$/, '').split('\0');
  const env: Record<string, string> = {};
  for (const entry of listIn('environ')) {
    const [, name, value = ''] = /^([A-Za-z_]\w*)=(.*)/s.exec(entry) ?? [];
    if (name !== undefined) env[name] = value;
  }
  return { words: listIn('cmdline'), env, directory: orElse(() => readlinkSync(`/proc/${pid}/cwd`), '') };
}

/** The sockets and files that a process has open for writing, apart from its standard streams. */
export function writableBy(pid: number): readonly string[] {
  const descriptors = orElse(() => readdirSync(`/proc/${pid}/fd`), []).filter((each) => Number(each) > 2);
  return descriptors
    .map((descriptor) => `/proc/${pid}/fd/${descriptor}`)
    .flatMap((link) => orElse(() => ((lstatSync(link).mode & 0o200) === 0 ? [] : [readlinkSync(link)]), []));
}

/** Whether `command` pipes or redirects into it. A JVM that has closed its input shows /dev/null, so the text counts too. */
export function isFed(pid: number, name: string, command = ''): boolean {
  const input = orElse(() => statSync(`/proc/${pid}/fd/0`), undefined);
  const readers = [...command.matchAll(/(?<!\|)\|\s*(?:\S*\/)?(\S+)/g)].map(([, program]) => program);
  return input?.isFIFO() || input?.isFile() || readers.includes(name) || /<\s*[^\s/]/.test(command);
}
