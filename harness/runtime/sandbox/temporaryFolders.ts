/**
 * The temporary folders of a sandbox. On an ordinary machine they outlive a process, so a node keeps its own across
 * restarts. Nodes never share them, because files would carry messages across a partition.
 */
import { spawnSync } from 'node:child_process';
import { lstatSync, mkdirSync, readdirSync, rmSync, unlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { contains } from './toolFolders.ts';

/** By its path in the sandbox, the name of each folder on the disk. */
const temporaryFolders = { '/dev/shm': 'shm', '/tmp': 'tmp', '/var/tmp': 'var-tmp' };

/** Arguments of bubblewrap for folders that end with the sandbox. */
export function inMemory(bytes: string): readonly string[] {
  return Object.keys(temporaryFolders).flatMap((path) => ['--size', bytes, '--tmpfs', path]);
}

/**
 * Prepares the folders in `store`, and returns the arguments of bubblewrap that mount them. `mountPoints` are the paths
 * that are mounted afterwards. No sandbox may be using `store`.
 *
 * `onDisk` is the temporary folder on the node's disk. /tmp becomes a link to it, so that files can be renamed from there,
 * unless that would change the real path of a mount point.
 */
export function keptIn(store: string, mountPoints: readonly string[], onDisk?: string): readonly string[] {
  const mounts = Object.entries(temporaryFolders).flatMap(([path, name]) => {
    const inside = mountPoints.filter((point) => contains(path, point));
    if (path === '/tmp' && onDisk !== undefined && inside.length === 0) return ['--symlink', onDisk, path];
    const folder = join(store, name);
    mkdirSync(folder, { recursive: true });
    for (const point of inside) clearWay(folder, relative(path, point));
    return ['--bind', folder, path];
  });
  // libfaketime names its files after the process id, which is the same at every start, and fails if they exist.
  const shared = join(store, temporaryFolders['/dev/shm']);
  for (const name of orElse(() => readdirSync(shared), []))
    if (/^(sem\.)?faketime_/.test(name)) rmSync(join(shared, name), { recursive: true, force: true });
  return mounts;
}

/** Bubblewrap follows links when it creates a mount point, so a link that the program left must not be on the way. */
function clearWay(folder: string, path: string): void {
  let place = folder;
  for (const name of path.split('/')) {
    place = join(place, name);
    const found = lstatSync(place, { throwIfNoEntry: false });
    if (found === undefined) return;
    if (!found.isDirectory()) return unlinkSync(place);
  }
}

/** Deletes the folders in `store`, even those that the program made read-only. */
export function removeKept(store: string): void {
  const remove = (): void => rmSync(store, { recursive: true, force: true, maxRetries: 3 });
  try {
    remove();
  } catch {
    spawnSync('chmod', ['-R', 'u+rwX', store]);
    orElse(remove, undefined);
  }
}
