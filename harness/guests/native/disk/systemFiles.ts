/** The files that describe the simulated machine. Nothing else of /proc and /sys exists, because it would differ between runs. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { nameServer } from '../sockets/nameServer.ts';

/** From 1792 MiB on, Java would choose a collector with many threads. */
export const machineBytes = 1.5 * 2 ** 30;
/** Thread pools are sized by it. With one thread, a task that waits for another would hang, as it does on no real machine. */
export const cpuCount = 4;
export const ownDescriptors = '/proc/self/fd';

const memoryLines = ['MemTotal', 'MemFree', 'MemAvailable'].map(
  (name) => `${name}: ${machineBytes / 1024} kB`,
);

const texts: Readonly<Record<string, string>> = {
  '/etc/hosts': '127.0.0.1 localhost',
  '/etc/nsswitch.conf': 'passwd: files\ngroup: files\nhosts: files dns',
  '/etc/resolv.conf': `nameserver ${nameServer.host}`,
  '/proc/meminfo': memoryLines.join('\n'),
  '/proc/sys/net/core/somaxconn': '4096',
  '/sys/devices/system/cpu/online': `0-${cpuCount - 1}`,
  '/sys/devices/system/cpu/possible': `0-${cpuCount - 1}`,
};

/** These are written again whenever a process looks at them. */
const changing = [
  '/etc/hostname',
  '/proc/self/cmdline',
  '/proc/self/maps',
  '/proc/sys/kernel/hostname',
  '/proc/sys/kernel/random/uuid',
] as const;
export type ChangingFile = (typeof changing)[number];

export const systemPaths = [
  '/proc',
  '/sys',
  ...[...Object.keys(texts), ...changing].filter((path) => path.startsWith('/etc/')),
];

export function isChanging(path: string): path is ChangingFile {
  return (changing as readonly string[]).includes(path);
}

export function writeSystemFiles(folder: string): void {
  mkdirSync(join(folder, ownDescriptors), { recursive: true });
  for (const path of [...Object.keys(texts), ...changing]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), `${texts[path] ?? ''}\n`);
  }
}
