/** Finds system tools, including those that are not on an ordinary user's PATH. */
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

export const systemPath = (): string => `${process.env['PATH'] ?? ''}:/usr/sbin:/sbin`;

/** The path of a program on the system path or in `extraFolders`; null if it is not found. */
export function findProgram(name: string, extraFolders: readonly string[] = []): string | null {
  const folders = [...systemPath().split(delimiter), ...extraFolders];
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
