/** Temporary folders that do not outlive this process, however it ends. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statfsSync,
} from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { orElse } from '../base/orElse.ts';

const inMemory = '/dev/shm';
const freeBytesMin = 2 ** 30;

/** Its input ends with this process. A guest or the compiler may still be writing then, so it tries again. */
const guardianScript = `
  trap '' HUP INT TERM
  read -r line
  remove() { chmod -R u+rwx "$1"; rm -rf "$1"; }
  rm -rf "$1" || remove "$1" || { sleep 1; remove "$1"; }`;

const folders = new Map<string, string>();

/** This process has one for each use. */
export function scratchFolder(use: string): string {
  const known = folders.get(use);
  if (known !== undefined && existsSync(known)) return known;
  const folder = createScratch(use);
  folders.set(use, folder);
  return folder;
}

function createScratch(use: string): string {
  const parent = orElse(isMemoryUsable, false) ? inMemory : tmpdir();
  const folder = join(realpathSync(parent), `ordeal-${use}-${randomBytes(6).toString('hex')}`);
  const guardian = spawn('/bin/sh', ['-c', guardianScript, 'ordeal-guardian', folder], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
    cwd: '/',
  });
  guardian.unref();
  (guardian.stdin as Socket).unref();
  mkdirSync(folder, { mode: 0o700 });
  process.once('exit', () => orElse(() => rmSync(folder, { recursive: true, force: true }), undefined));
  return folder;
}

/** In a container, it is usually small and does not allow programs. */
function isMemoryUsable(): boolean {
  accessSync(inMemory, constants.W_OK);
  const { bavail, bsize } = statfsSync(inMemory);
  return (
    bavail * bsize >= freeBytesMin &&
    !/ \/dev\/shm \S+ \S*noexec/.test(readFileSync('/proc/self/mounts', 'utf8'))
  );
}
