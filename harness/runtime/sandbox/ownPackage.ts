/**
 * Finds the copies of Ordeal in the folders that a sandbox shows. They hold the units' solutions and the known mistakes,
 * and a course installs one right above its class.
 */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { projectFile } from '../../build/projectFile.ts';
import { pathsMatching } from './pathsMatching.ts';

/** A copy is known by this folder, since an alias gives it any name. */
const landmark = 'harness/grading/units';

/** Where packages are installed below a folder: in a prefix, and by nvm, asdf, mise, Volta, pnpm and Bun. */
const packageFolders = [
  'lib/node_modules',
  'local/lib/node_modules',
  'versions/*/*/lib/node_modules',
  'installs/*/*/lib/node_modules',
  'tools/image/packages/*/lib/node_modules',
  'global/*/node_modules',
  'install/global/node_modules',
];
/** In such a folder: by any name, below a package that depends on it, and in pnpm's layout. */
const packages = [
  '*',
  '@*/*',
  '*/node_modules/ordeal',
  '@*/*/node_modules/ordeal',
  '.pnpm/*/node_modules/ordeal',
];
/** By the name of their folder, what has the same files in another form: a clone's bundles, and package managers' stores. */
const caches = new Map([
  ['node_modules', '.cache/ordeal'],
  ['pnpm', 'store'],
  ['.bun', 'install/cache'],
]);

/** Searching takes some milliseconds, and each start of a node asks. */
const copiesByFolder = new Map<string, readonly string[]>();

/** The paths below `folder` at which a sandbox that shows it would show Ordeal. */
export function ordealIn(folder: string): readonly string[] {
  const source = realPathOf(folder);
  const copies = copiesByFolder.get(source) ?? installedIn(source);
  copiesByFolder.set(source, copies);
  return [realPathOf(projectFile('')), ...copies]
    .filter((copy) => copy.startsWith(`${source}/`) && existsSync(copy))
    .map((copy) => join(folder, relative(source, copy)));
}

/** Whether the path leads into a copy of Ordeal. What is installed in a clone is no part of it. */
export function isInOrdeal(path: string): boolean {
  const real = realPathOf(path);
  if (real.includes('/node_modules/.cache/ordeal/')) return true;
  for (let folder = real; folder !== dirname(folder); folder = dirname(folder)) {
    if (folder.endsWith('/node_modules')) return false;
    if (existsSync(join(folder, landmark))) return true;
  }
  return false;
}

/** Real paths. */
function installedIn(folder: string): readonly string[] {
  const copies = [folder, ...packageFolders.flatMap((pattern) => pathsMatching(folder, pattern))]
    .flatMap((one) => packages.flatMap((pattern) => pathsMatching(one, pattern)))
    .filter((one) => existsSync(join(one, landmark)));
  const cache = caches.get(basename(folder));
  return [...copies, ...(cache === undefined ? [] : [join(folder, cache)])].map(realPathOf);
}

function realPathOf(path: string): string {
  return orElse(() => realpathSync.native(path), path);
}
