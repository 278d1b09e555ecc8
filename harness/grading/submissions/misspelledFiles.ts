/**
 * File systems on macOS and Windows ignore case, and macOS also ignores Unicode normalisation. A command that works
 * for the student may therefore refer to `store.mjs` when the archive has `Store.mjs`. A symlink with the command's
 * spelling makes it work on the grading machine too.
 */
import { lstatSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { ProgramRules } from '../../contract/grading.ts';
import { orElse } from '../../base/orElse.ts';
import { parseHandwritten } from '../../targets/submission/handwrittenJson.ts';
import { manifestName, readManifest } from '../../targets/submission/manifestFile.ts';
import { namesIn } from './folders.ts';
import { pathsIn } from './program.ts';

const folded = (name: string): string => name.normalize('NFC').toLowerCase();

/**
 * Creates these symlinks in an unpacked archive, for the rubric's `paths` and the paths in every manifest. Never
 * follows a link.
 */
export function linkMisspelledFiles(folder: string, paths: readonly string[]): void {
  const wanted = [...paths];
  for (const name of namesIn(folder)) {
    const path = join(folder, name);
    const found = lstatSync(path);
    if (found.isDirectory()) linkMisspelledFiles(path, paths);
    if (found.isFile() && folded(name) === manifestName)
      wanted.push(...orElse(() => pathsIn(parseHandwritten(readManifest(path)).value as ProgramRules), []));
  }
  for (const path of wanted) link(folder, path.split('/'));
}

function link(folder: string, [wanted, ...rest]: readonly string[]): void {
  if (wanted === undefined) return;
  const exists = (name: string): boolean =>
    lstatSync(join(folder, name), { throwIfNoEntry: false }) !== undefined;
  const actual = namesIn(folder).find((name) => folded(name) === folded(wanted));
  if (actual === undefined) return;
  if (!exists(wanted)) symlinkSync(actual, join(folder, wanted));
  if (lstatSync(join(folder, actual)).isDirectory()) link(join(folder, actual), rest);
}
