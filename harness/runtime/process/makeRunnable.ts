/** Restores the permission to execute a program, which archives made on Windows lose. */
import { chmodSync, existsSync, lstatSync, realpathSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';

/** Changes only a file inside `copy`, the folder in which the command runs. */
export function makeRunnable(copy: string, [program = '']: readonly string[]): void {
  const given = resolve(copy, program);
  // A bare name is looked up on the PATH.
  if (!program.includes('/') || !existsSync(given)) return;
  // A folder on the way may be a link to anywhere.
  const file = realpathSync(given);
  const isInCopy = relative(realpathSync(copy), file).split(sep, 1)[0] !== '..';
  const found = isInCopy ? lstatSync(file, { throwIfNoEntry: false }) : undefined;
  if (found?.isFile() === true && (found.mode & 0o100) === 0) chmodSync(file, found.mode | 0o111);
}
