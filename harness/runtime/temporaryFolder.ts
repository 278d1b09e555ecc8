/** Runs a function, and deletes its temporary files afterwards, even if the process exits meanwhile. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { orElse } from '../base/orElse.ts';

/** `prefix` is the start of the folder's path, relative to the system's temporary directory unless it is absolute. */
export async function withTemporaryFolder<T>(
  prefix: string,
  use: (folder: string) => T | Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(resolve(tmpdir(), prefix));
  const remove = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  return withCleanup(remove, () => use(folder));
}

/** One listener serves them all, since Node warns of more than ten. */
const cleanups = new Set<() => void>();

/** `cleanUp` runs after `work`, or when a second Ctrl-C ends the process. */
export async function withCleanup<T>(cleanUp: () => void, work: () => T | Promise<T>): Promise<T> {
  if (cleanups.size === 0) process.on('exit', cleanUpAll);
  cleanups.add(cleanUp);
  try {
    return await work();
  } finally {
    cleanups.delete(cleanUp);
    if (cleanups.size === 0) process.off('exit', cleanUpAll);
    cleanUp();
  }
}

function cleanUpAll(): void {
  for (const cleanUp of cleanups) orElse(cleanUp, undefined);
}
