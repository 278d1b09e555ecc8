/** Runs a function with a temporary folder, and deletes the folder afterwards. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { resolve } from 'node:path';

/** `prefix` is the start of the folder's path, relative to the system's temporary directory unless it is absolute. */
export async function withTemporaryFolder<T>(
  prefix: string,
  use: (folder: string) => T | Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(resolve(tmpdir(), prefix));
  try {
    return await use(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
