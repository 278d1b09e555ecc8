/**
 * Puts a node's folders on one mount, because Linux renames no file from one mount to another. The node's own folder
 * cannot be that mount: Ordeal writes logs there, which a program could replace with links. So its writable folders move
 * into another, which the sandbox shows in its place. Outside the sandbox, links stand in for them meanwhile.
 */
import { spawnSync } from 'node:child_process';
import { lstatSync, mkdirSync, renameSync, rmSync, symlinkSync, unlinkSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import type { MountedDisk } from '../process/nodeIsolation.ts';

/** Where a sandbox shows, read-only, the folder that the disk covers. */
export const coveredFolder = '/run/ordeal/node';
/** A link to the disk's temporary folder. It is short, since the path of a Unix socket has at most 107 bytes. */
const temporaryLink = '/run/ordeal/tmp';

export class NodeDisk implements MountedDisk {
  readonly folder: string;
  readonly store: string;
  private moved: readonly string[] = [];

  constructor(folder: string, store: string) {
    this.folder = folder;
    this.store = store;
  }

  /** Moves those that are directly in the node's folder onto the disk, and returns the others. The node must be down. */
  gather(folders: readonly string[]): readonly string[] {
    this.release();
    ensureFolder(join(this.store, 'tmp'));
    for (const path of new Set(folders)) {
      if (dirname(path) !== this.folder) continue;
      const stored = join(this.store, basename(path));
      renameSync(path, stored);
      symlinkSync(relative(this.folder, stored), path);
      this.moved = [...this.moved, path];
    }
    return folders.filter((path) => !this.moved.includes(path));
  }

  /** Moves the folders back. One that the program has deleted or replaced comes back empty. The node must be down. */
  release(): void {
    for (const path of this.moved) {
      const moveBack = (): void => renameSync(join(this.store, basename(path)), path);
      rmSync(path, { recursive: true, force: true });
      try {
        moveBack();
      } catch {
        spawnSync('chmod', ['-R', 'u+rwX', this.store]);
        orElse(moveBack, undefined);
      }
      ensureFolder(path);
    }
    this.moved = [];
  }
}

/** The disk's temporary folder, as the sandbox shows it. */
export function temporaryOn({ folder }: MountedDisk): string {
  return join(folder, 'tmp');
}

/** The arguments of bubblewrap that mount the disk, and send temporary files to it. */
export function diskMounts(disk: MountedDisk): readonly string[] {
  const { folder, store } = disk;
  return [
    ...['--ro-bind', folder, coveredFolder],
    ...['--bind', store, folder],
    ...['--symlink', temporaryOn(disk), temporaryLink],
    ...['--setenv', 'TMPDIR', temporaryLink],
    // Java ignores TMPDIR.
    ...['--setenv', 'JDK_JAVA_OPTIONS', `-Djava.io.tmpdir=${temporaryLink}`],
  ];
}

/** Replaces a link or a file, without following it. */
function ensureFolder(path: string): void {
  if (lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === false) unlinkSync(path);
  mkdirSync(path, { recursive: true });
}
