/** Lets Node's own `fs` check the arguments of a call. The call is aimed at a file that cannot exist, so it has no effect. */
import fs from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isUint8Array } from 'node:util/types';
import type { Machine } from '../machine.ts';
import { refuseArguments } from './unsupported.ts';

/** Nothing can be created below a file, and no process has so many descriptors. */
const nowhere = { path: join(process.execPath, 'none'), fd: 2 ** 31 - 1 };
const withTwoPaths = new Set(['copyFile', 'rename']);
const withMode = new Set(['open', 'writeFile', 'appendFile', 'mkdir', 'chmod']);

/** Throws what `fs[name + 'Sync']` throws before it asks the system. */
export function checkArguments(machine: Machine, name: string, args: readonly unknown[]): void {
  if (name === 'exists') return;
  // Node would look at the size only once the file is open.
  if (name === 'truncate') checkArguments(machine, 'ftruncate', [nowhere.fd, args[1]]);
  if (withMode.has(name) && args.slice(name.endsWith('File') ? 2 : 1).some(abortsAsMode))
    refuseArguments(machine, `fs.${name}`);
  const targets = withTwoPaths.has(name) ? 2 : 1;
  const harmless = args.map((one, at) => (at < targets ? standInFor(one) : one));
  try {
    Reflect.apply(Reflect.get(fs, `${name}Sync`) as () => void, fs, harmless);
  } catch (error) {
    if (!Object.hasOwn(error as object, 'syscall')) throw error;
  }
}

/** Node's own check lets such a mode pass, and an assertion then ends the whole process. */
function abortsAsMode(given: unknown): boolean {
  const mode: unknown = Reflect.get(Object(given), 'mode') ?? given;
  const bits = typeof mode === 'string' ? parseInt(mode, 8) : mode;
  return typeof bits === 'number' && bits >= 2 ** 31 && bits < 2 ** 32;
}

/** Null for what is no path. */
export function pathOf(given: unknown): string | null {
  if (typeof given === 'string') return given;
  if (isUint8Array(given)) return Buffer.from(given).toString();
  return given instanceof URL ? fileURLToPath(given) : null;
}

/** Names no real file, and is wrong in the same way as `given`, if at all. */
function standInFor(given: unknown): unknown {
  const path = pathOf(given);
  if (path !== null) return path.includes('\0') ? '\0' : nowhere.path;
  if (typeof given === 'number') return given >= 0 && given === (given | 0) ? nowhere.fd : given;
  return Object(given) === given ? {} : given;
}
