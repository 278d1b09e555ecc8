/** Makes the folder of a failed trial small: a class may have a thousand, each with a copy of the program for every node. */
import { lstatSync, readdirSync, readlinkSync, rmdirSync, statSync, unlinkSync, type Stats } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { runPaths } from '../../store/runFolder.ts';

/** Where a node's folder has its working copy. A run that was killed may leave it set aside, or on a sandbox's disk. */
const copyPaths = ['copy', 'copy.kept', 'temporary/disk/copy'];

/**
 * Leaves in the working copies of a run, and in that of a failed build, only what the program wrote. `originals` are the
 * folders that they may have been copied from.
 */
export function removeUnchangedFiles(runFolder: string, originals: readonly string[]): void {
  const { nodes } = runPaths(runFolder);
  const copies = orElse(() => readdirSync(nodes), []).flatMap((node) =>
    node === 'build' ? [join(nodes, node)] : copyPaths.map((path) => join(nodes, node, path)),
  );
  for (const original of originals) for (const copy of copies) removeIfUnchanged(copy, original);
}

/** Follows no link in the copy. What cannot be compared or removed stays, as does a folder that is not empty. */
function removeIfUnchanged(copy: string, original: string): void {
  orElse(() => {
    const found = lstatSync(copy);
    if (found.isDirectory()) {
      if (!statSync(original).isDirectory()) return;
      for (const name of readdirSync(copy)) removeIfUnchanged(join(copy, name), join(original, name));
      rmdirSync(copy);
    } else if (
      found.isSymbolicLink()
        ? readlinkSync(copy) === readlinkSync(original)
        : isSameFile(found, statSync(original))
    )
      unlinkSync(copy);
  }, undefined);
}

/** A copy gets the time of its original, and a shared package gets it in whole seconds. Any write replaces it. */
function isSameFile({ size, mtimeMs }: Stats, original: Stats): boolean {
  const isSameTime =
    Math.abs(mtimeMs - original.mtimeMs) < 1 || mtimeMs === 1000 * Math.floor(original.mtimeMs / 1000);
  return size === original.size && isSameTime;
}
