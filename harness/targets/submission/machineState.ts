/** What a build takes from this machine. */
import { statSync } from 'node:fs';
import { delimiter } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { packagesFor, sanitizedEnv } from './build.ts';

/** Like the folders of PATH, they are modified when software is installed or upgraded. */
const installationRecords: readonly string[] = ['/etc/ld.so.cache', '/var/lib/dpkg/status'];

/** A text that changes with the compilers' variables and the installed software. */
export function machineState(): string {
  const env = { ...packagesFor('sandboxed build'), ...sanitizedEnv(process.env) };
  const paths = [...(env['PATH'] ?? '').split(delimiter), ...installationRecords];
  const modifiedMs = paths.map((path) => orElse(() => statSync(path).mtimeMs, null));
  return JSON.stringify([Object.entries(env).map(String).sort(), modifiedMs]);
}
