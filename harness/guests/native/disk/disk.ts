/** A node's files. Their content is real. Their paths, inode numbers and times are invented, so that runs repeat. */
import { lstatSync, mkdirSync, statSync, type BigIntStats } from 'node:fs';
import { join } from 'node:path';
import { FileMeter } from '../../fileLimits.ts';
import type { Machine } from '../../machine.ts';
import { NodeFiles, tableByPath } from '../../nodeFiles.ts';
import { dataDirectory } from '../../virtualProcess.ts';
import { longs } from '../bytes.ts';
import { OpenFile, readable, writable } from '../descriptors/openFile.ts';
import { errno, fail } from '../errors.ts';
import { shownId } from '../identity.ts';
import { hostCall } from '../tracer.ts';
import { pageBytes, type FileStatus } from '../x64/layouts.ts';
import { Paths, type Location } from './paths.ts';
import { systemPaths } from './systemFiles.ts';

/** The same for all nodes and runs of a program. */
export interface DiskSettings {
  readonly scratch: string;
  /** What each node gets a copy of. */
  readonly folder: string;
  /** The installed packages in `folder`, which are not copied. */
  readonly packages: readonly string[];
  /** Holds the files of systemFiles.ts. */
  readonly system: string;
  /** Real folders that stay visible although they are in one of the node's own. */
  readonly uncovered: readonly string[];
}

export interface Inode {
  readonly number: number;
  readonly realNumber: string;
  /** A `timespec`. */
  modified: Buffer;
}

export const programDirectory = '/program';
/** The time of the files that a node starts with: shortly before the start of every run. */
export const installedAt = longs(1_749_000_000, 0);

export const SEEK = { SET: 0, CUR: 1, DATA: 3, HOLE: 4 } as const;

const temporaryFolders = { '/tmp': 'tmp', '/var/tmp': 'var-tmp', '/dev/shm': 'shm' };

class Inodes {
  readonly byRealId = new Map<string, Inode>();
  nextNumber = 2;
}

/** By the node's root. They outlast its incarnations. */
const inodesOfNodes = tableByPath<Inodes>();
const inodesOfSharedFolders = new WeakMap<object, Inodes>();

export class Disk {
  readonly files: NodeFiles;
  readonly paths: Paths;
  readonly meter = new FileMeter();
  private readonly machine: Machine;
  /** The real one of its /dev/shm. */
  private readonly memoryFolderInode: bigint;
  private readonly inodes: Inodes;

  constructor(machine: Machine, settings: DiskSettings) {
    this.machine = machine;
    this.files = new NodeFiles(machine, settings, endOfData);
    const { root } = this.files;
    for (const name of Object.values(temporaryFolders)) mkdirSync(join(root, name), { recursive: true });
    this.memoryFolderInode = lstatSync(join(root, temporaryFolders['/dev/shm']), { bigint: true }).ino;
    this.paths = new Paths(mountsOf(this.files, settings));
    const { sharedFolder, hasNewDisk } = machine;
    if (hasNewDisk) inodesOfNodes.delete(root);
    this.inodes =
      (sharedFolder ? inodesOfSharedFolders.get(sharedFolder) : inodesOfNodes.get(root)) ?? new Inodes();
    if (sharedFolder) inodesOfSharedFolders.set(sharedFolder, this.inodes);
    else inodesOfNodes.set(root, this.inodes);
  }

  /** A file that has just been created may have the real inode of a deleted one. */
  inodeOf({ dev, ino }: BigIntStats, isNew = false): Inode {
    const { byRealId } = this.inodes;
    const id = `${dev}:${ino}`;
    if (isNew || !byRealId.has(id))
      byRealId.set(id, { number: this.inodes.nextNumber++, realNumber: String(ino), modified: installedAt });
    return byRealId.get(id)!;
  }

  statusOf(stats: BigIntStats, origin: Location['origin']): FileStatus {
    const inode = this.inodeOf(stats);
    const isFolder = stats.isDirectory();
    const durable = origin === 'own' ? this.files.durable : undefined;
    const pins = [durable?.isPinned(inode.realNumber), durable?.names?.pinned.has(inode.realNumber)].filter(
      Boolean,
    ).length;
    // The caches of Python and Java compare the times of installed files.
    const keepsTime = origin === 'installed' && stats.isFile();
    return {
      // MariaDB never syncs a log that is on the same device as /dev/shm.
      device: origin === 'own' && stats.ino === this.memoryFolderInode ? 3 : 2,
      inode: inode.number,
      links: isFolder ? 1 : Number(stats.nlink) - pins,
      mode: Number(stats.mode),
      uid: shownId(this.machine, Number(stats.uid)),
      gid: shownId(this.machine, Number(stats.gid)),
      rdev: Number(stats.rdev),
      size: isFolder ? pageBytes : Number(stats.size),
      modified: keepsTime ? longs(Number(stats.mtimeMs / 1000n), 0) : inode.modified,
    };
  }
}

/** A real file or folder that is open. Linux reads and writes it. */
export class DiskFile extends OpenFile {
  override readonly isPollable = false;
  /** Where it was when it was opened. */
  readonly location: Location;
  readonly inode: Inode;
  /** It has O_DSYNC. */
  isSynchronous = false;
  /** It has O_DIRECT. The real file has not, since that would depend on the file system of the scratch folder. */
  isDirect = false;
  /** For a folder: its entries when the first was read, and how many have been read. */
  listing: { entries: readonly Buffer[]; position: number } | undefined;

  constructor(location: Location, inode: Inode) {
    super();
    this.location = location;
    this.inode = inode;
  }

  events(): number {
    return readable | writable;
  }
}

/** Undefined if there is no such file. Other errors fail the current call. */
export function statsAt(real: string): BigIntStats | undefined {
  try {
    return lstatSync(real, { bigint: true });
  } catch (error) {
    const { code } = error as { readonly code: keyof typeof errno };
    return code === 'ENOENT' ? undefined : fail(errno[code]);
  }
}

export function statsOfDescriptor(pid: number, fd: number): BigIntStats {
  return statSync(`/proc/${pid}/fd/${fd}`, { bigint: true });
}

/** Where the last hole of a sparse file starts. */
function endOfData(descriptor: number, size: number): number {
  let end = 0;
  while (end >= 0 && end < size) {
    const start = hostCall('lseek', descriptor, end, SEEK.DATA);
    if (start === -errno.ENXIO) return end;
    end = hostCall('lseek', descriptor, start, SEEK.HOLE);
  }
  return size;
}

function mountsOf(
  files: NodeFiles,
  { folder, packages, system, uncovered }: DiskSettings,
): readonly Location[] {
  const { root } = files;
  const mount = (origin: Location['origin'], path: string, real = path): Location => ({ path, real, origin });
  return [
    // A script that is started from an installed folder is told its real path.
    mount('own', files.folder),
    ...uncovered.map((path) => mount('installed', path)),
    ...packages.map((name) => mount('installed', join(programDirectory, name), join(folder, name))),
    mount('own', programDirectory, files.folder),
    mount('own', dataDirectory, join(root, 'data')),
    ...Object.entries(temporaryFolders).map(([path, name]) => mount('own', path, join(root, name))),
    ...systemPaths.map((path) => mount('invented', path, join(system, path))),
  ];
}
