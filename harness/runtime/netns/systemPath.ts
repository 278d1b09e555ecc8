/** Where programs of the system are, though some may not be on the path of an ordinary user. */
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

export const systemPath = (): string => `${process.env['PATH'] ?? ''}:/usr/sbin:/sbin`;

/** The path of a program; null where it is neither there nor in one of these further folders. */
export function findProgram(name: string, further: readonly string[] = []): string | null {
  const folders = [...systemPath().split(delimiter), ...further];
  return folders.map((folder) => join(folder, name)).find(isExecutable) ?? null;
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
