/** Lists the files that students put in a folder, ignoring files added by their tools and operating systems. */
import { lstatSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { ignoredName, listed } from '../../targets/submission/programSearch.ts';

/** Includes formats that cannot be unpacked, so that the student gets an error instead of being left out. */
export const archiveExtension = /\.(zip|tgz|tar(\.(gz|bz2|xz|zst))?|rar|7z)$/i;

/** Returns an empty list for a file or a forbidden folder. */
export function allNamesIn(folder: string): readonly string[] {
  return listed(() => readdirSync(folder));
}

export function namesIn(folder: string): readonly string[] {
  return allNamesIn(folder).filter((name) => !ignoredName.test(name));
}

/** Follows links. False for a link that leads nowhere. */
export function isFolder(path: string): boolean {
  return orElse(() => statSync(path).isDirectory(), false);
}

export function foldersIn(folder: string): readonly string[] {
  return namesIn(folder).filter((name) => isFolder(join(folder, name)));
}

export function archivesIn(folder: string): readonly string[] {
  return namesIn(folder).filter((name) => archiveExtension.test(name));
}

/**
 * Descends through wrapper folders: Finder and Explorer include the compressed folder itself in an archive. Does not
 * enter folders named in `keep`.
 */
export function withoutWrappers(folder: string, keep: readonly string[] = []): string {
  const [only, other] = namesIn(folder);
  if (only === undefined || other !== undefined) return folder;
  const isKept = keep.some((name) => name.toLowerCase() === only.toLowerCase());
  const inner = join(folder, only);
  return isKept || !lstatSync(inner).isDirectory() ? folder : withoutWrappers(inner, keep);
}
