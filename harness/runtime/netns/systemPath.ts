/** Finds system tools, including those that are not on an ordinary user's PATH. */
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

export const systemPath = (): string => `${process.env['PATH'] ?? ''}:/usr/sbin:/sbin`;

/** The path of a program on the system path or in `further`; null if it is not found. */
export function findProgram(name: string, further: readonly string[] = []): string | null {
  const folders = [...systemPath().split(delimiter), ...further];
  return folders.map((folder) => join(folder, name)).find(isExecutable) ?? null;
}

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
