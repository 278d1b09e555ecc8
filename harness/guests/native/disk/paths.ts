/**
 * The file names that a node sees, which are the same in every run. Links and `..` are resolved here, so that Linux is only
 * given real paths whose place is known.
 */
import { lstatSync, readlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { orElse } from '../../../base/orElse.ts';
import { findProgram } from '../../../runtime/netns/systemPath.ts';
import { errno, fail } from '../errors.ts';
import { ownDescriptors } from './systemFiles.ts';

/** A file or folder, which need not exist. */
export interface Location {
  /** As the node sees it. */
  readonly path: string;
  readonly real: string;
  /** The node may change only its `own` files. */
  readonly origin: 'own' | 'invented' | 'installed';
}

/** The process for which a path is resolved. */
export interface Viewer {
  readonly id: number;
  readonly pid: number;
}

/** Has a link to every program on the user's PATH, so that the node's PATH, and with it the layout of its stack, is fixed. */
export const commandsFolder = '/ordeal-commands';

const linksMax = 40;

export class Paths {
  private readonly mounts: readonly Location[];

  /** The first mount that matches applies. */
  constructor(mounts: readonly Location[]) {
    this.mounts = mounts;
  }

  /** Stops at an entry of /proc/self/fd, since only the caller knows the descriptors. */
  resolve(absolute: string, viewer: Viewer, followsLast: boolean): Location {
    const names = absolute.split('/');
    let path = '/';
    let links = 0;
    for (let name = names.shift(); name !== undefined; name = names.shift()) {
      if (name === '' || name === '.') continue;
      if (name === '..') this.requireFolder(path);
      path = join(path, name);
      if (names.length === 0 && (!followsLast || descriptorAt(path) !== undefined)) break;
      const target = this.linkAt(path, viewer);
      if (target === undefined) continue;
      if (++links > linksMax) fail(errno.ELOOP);
      names.unshift(...target.split('/'));
      path = target.startsWith('/') ? '/' : dirname(path);
    }
    const location = this.locate(path);
    return /\/\.?$/.test(absolute) ? { ...location, real: `${location.real}/` } : location;
  }

  /** The target, if it is a symbolic link. */
  linkAt(path: string, viewer: Viewer): string | undefined {
    if (path === `/proc/${viewer.id}`) return 'self';
    if (dirname(path) === commandsFolder) return findProgram(basename(path)) ?? undefined;
    const [, entry] = /^\/proc\/self\/(exe|cwd|fd\/\d+)$/.exec(path) ?? [];
    if (entry !== undefined) return this.heldBy(viewer, entry).path;
    const { real } = this.locate(path);
    return orElse(
      () =>
        lstatSync(real, { throwIfNoEntry: false })?.isSymbolicLink() === true
          ? readlinkSync(real)
          : undefined,
      undefined,
    );
  }

  /** Where a link in /proc/PID leads. */
  heldBy({ pid }: Viewer, entry: string): Location {
    return this.fromReal(
      orElse(() => readlinkSync(`/proc/${pid}/${entry}`), undefined) ?? fail(errno.ENOENT),
    );
  }

  fromReal(real: string): Location {
    const mount = this.mounts.find((one) => one.path !== one.real && isWithin(real, one.real));
    if (mount === undefined) return { path: real, real, origin: 'installed' };
    return { path: mount.path + real.slice(mount.real.length), real, origin: mount.origin };
  }

  /** For a path without links. */
  locate(path: string): Location {
    const mount = this.mounts.find((one) => isWithin(path, one.path));
    if (mount === undefined) return { path, real: path, origin: 'installed' };
    return { path, real: mount.real + path.slice(mount.path.length), origin: mount.origin };
  }

  private requireFolder(path: string): void {
    const found = orElse(() => lstatSync(this.locate(path).real), undefined) ?? fail(errno.ENOENT);
    if (!found.isDirectory()) fail(errno.ENOTDIR);
  }
}

export function descriptorAt(path: string): number | undefined {
  return dirname(path) === ownDescriptors ? Number(basename(path)) : undefined;
}

export function isWithin(path: string, folder: string): boolean {
  return path.startsWith(folder) && (path.length === folder.length || path[folder.length] === '/');
}
