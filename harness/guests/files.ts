/**
 * The file system of one simulated node: an overlay on the program's own files on the real disk, which is never
 * written.
 *
 * A kill loses nothing, as on a real machine. What a power loss leaves of each file is decided in powerCut.ts.
 * Creating, renaming and deleting are durable at once, unless the program says that it syncs its folders. The rule is then
 * that of runtime/power/folderNames.ts.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, resolve, sep } from 'node:path';
import { orElse } from '../base/orElse.ts';
import type { DiskLoss } from '../simulator/virtualCluster.ts';
import type { FileUse } from './fileLimits.ts';
import {
  cutPower,
  holdsUnsyncedData,
  SyncedDamage,
  type FileAtRisk,
  type FileWithHistory,
  type PowerCut,
} from './powerCut.ts';
import { SyncHistory } from './syncHistory.ts';

export class VirtualFile {
  /** Its permissions, unless they are the default ones. */
  mode: number | undefined;
  /** Present once the program has synced it. */
  history: SyncHistory | undefined;
  private size: number;
  /** Since the last sync. */
  private smallestSize: number;
  private writeEnds: number[] = [];
  private bytes: Buffer;
  /**
   * The durable content is the first `syncedSize` bytes. Before any of them changes, they are copied to
   * `overwritten`.
   */
  private syncedSize: number;
  private overwritten: Buffer | null = null;

  constructor(content: Buffer = Buffer.alloc(0)) {
    this.bytes = content;
    this.size = this.syncedSize = this.smallestSize = content.length;
  }

  /** A view, valid until the next change. */
  get content(): Buffer {
    return this.bytes.subarray(0, this.size);
  }

  /** Amortised O(length of `data`). */
  write(data: Uint8Array, position: number): void {
    this.changeFrom(position);
    this.history?.onChange(position, position + data.length);
    this.truncate(Math.max(this.size, position + data.length));
    this.bytes.set(data, position);
    this.writeEnds.push(this.size);
  }

  truncate(size: number): void {
    this.changeFrom(size);
    if (size < this.size) this.history?.onChange(size, Infinity);
    if (size > this.bytes.length) this.bytes = Buffer.concat([this.content], 2 * size);
    if (size > this.size) this.bytes.fill(0, this.size, size);
    this.size = size;
    this.smallestSize = Math.min(this.smallestSize, size);
  }

  sync(): void {
    this.syncedSize = this.smallestSize = this.size;
    this.overwritten = null;
    this.writeEnds = [];
  }

  /** For a sync that the program asks for. If it has something to write, it may fail. Returns whether it succeeded. */
  fsync(fails?: () => boolean): boolean {
    const { synced, content } = this;
    const hasFailed = fails !== undefined && !synced.equals(content) && fails();
    this.history ??= new SyncHistory();
    if (hasFailed) this.history.onFailedSync(synced, content);
    else this.history.onSync(synced, content);
    this.sync();
    return !hasFailed;
  }

  private get synced(): Buffer {
    return this.overwritten ?? this.bytes.subarray(0, this.syncedSize);
  }

  atRisk(name: string): FileAtRisk {
    return {
      name,
      synced: this.synced,
      current: this.content,
      smallestSize: this.smallestSize,
      writeEnds: this.writeEnds,
      isSyncedByProgram: this.history !== undefined,
      settle: (content) => {
        this.bytes = content;
        this.size = content.length;
        this.sync();
      },
    };
  }

  private changeFrom(position: number): void {
    if (position < this.syncedSize) this.overwritten ??= Buffer.from(this.bytes.subarray(0, this.syncedSize));
  }
}

export type Entry = VirtualFile | 'directory';

/** All paths are absolute and normalised. */
export class VirtualFiles {
  /** Null marks a path that does not exist, even if the real disk has it. */
  private readonly entries = new Map<string, Entry | null>();
  private readonly folder: string;
  private readonly directories: readonly string[];
  private packages: readonly string[] = [];
  private readonly fileInodes = new WeakMap<VirtualFile, number>();
  private readonly pathInodes = new Map<string, number>();
  private lastInode = 1;
  private readonly damage = new SyncedDamage();
  /** The file that each changed path had when its folder was last synced. */
  private readonly syncedNames = new Map<string, VirtualFile | null>();

  /** `folder` holds the program. It and `directories` exist from the start. */
  constructor(folder: string, directories: readonly string[]) {
    this.folder = folder;
    this.directories = directories.map((directory) => this.locate(directory));
    for (const directory of [folder, ...this.directories])
      for (let at = directory; !this.entries.has(at); at = dirname(at)) this.entries.set(at, 'directory');
  }

  /** Normalises a path as the program's own calls do. On Windows, `/data` is on the program's drive. */
  locate(path: string): string {
    return resolve(this.folder, path);
  }

  /** Makes the real folders of the program's packages visible too. */
  expose(packages: readonly string[]): void {
    this.packages = [...new Set([...this.packages, ...packages])];
  }

  get(path: string): Entry | null {
    if (!this.entries.has(path)) this.entries.set(path, this.isExposed(path) ? realEntry(path) : null);
    return this.entries.get(path) ?? null;
  }

  /** The file at this path, if the node has ever used it. Any other is as on the real disk. */
  touched(path: string): VirtualFile | undefined {
    const entry = this.entries.get(path);
    return entry instanceof VirtualFile ? entry : undefined;
  }

  /**
   * Whether a real run would find a file here that the overlay does not expose. The scratch directories always start
   * empty.
   */
  hides(path: string): boolean {
    const isScratch = this.directories.some((directory) => path.startsWith(directory + sep));
    return !isScratch && !this.isExposed(path) && existsSync(path);
  }

  set(path: string, entry: Entry | null, needsSync = false): void {
    const before = needsSync ? this.get(path) : 'directory';
    if (before === 'directory' || entry === 'directory') this.syncedNames.delete(path);
    else if (!this.syncedNames.has(path)) this.syncedNames.set(path, before);
    this.entries.set(path, entry);
    // A deleted folder takes its old names along.
    if (needsSync && before === 'directory' && entry === null) this.syncFolder(path);
  }

  syncFolder(folder: string): void {
    const paths = [...this.syncedNames.keys()].filter((path) => dirname(path) === folder);
    const named = new Set(paths.map((path) => this.entries.get(path)));
    const left = new Set<Entry | null | undefined>(paths.flatMap((path) => this.syncedNames.get(path) ?? []));
    for (const path of paths) this.syncedNames.delete(path);
    for (const [path, file] of this.syncedNames) if (named.has(file)) this.syncedNames.set(path, null);
    for (const path of this.syncedNames.keys())
      if (left.has(this.entries.get(path))) this.syncFolder(dirname(path));
  }

  makeDirectories(path: string): void {
    for (let at = path; this.entries.get(at) !== 'directory'; at = dirname(at)) this.set(at, 'directory');
  }

  /** Numbers are given on demand. A file keeps its own when it is renamed, and a directory is known by its path. */
  inodeOf(path: string, entry: Entry): number {
    if (entry === 'directory') return this.inodeAt(path);
    if (!this.fileInodes.has(entry)) this.fileInodes.set(entry, ++this.lastInode);
    return this.fileInodes.get(entry)!;
  }

  /** Whether what was found at this path still has a name, there or elsewhere. */
  isLinked(path: string, entry: Entry): boolean {
    const found = this.get(path);
    if (found !== null && this.inodeOf(path, found) === this.inodeOf(path, entry)) return true;
    return entry !== 'directory' && [...this.entries.values()].includes(entry);
  }

  /** Sorted. */
  list(directory: string): string[] {
    const real = this.isExposed(directory) ? orElse(() => readdirSync(directory), []) : [];
    const known = [...this.entries.keys()].filter(
      (path) => path !== directory && dirname(path) === directory,
    );
    const names = new Set([...real, ...known.map((path) => basename(path))]);
    const prefix = directory.endsWith(sep) ? directory : directory + sep;
    return [...names].filter((name) => this.entries.get(prefix + name) !== null).sort();
  }

  sync(): void {
    for (const entry of this.entries.values()) if (entry instanceof VirtualFile) entry.sync();
    this.syncedNames.clear();
  }

  uses(): readonly FileUse[] {
    return [...this.entries].map(([path, entry]) => {
      const size = entry instanceof VirtualFile ? entry.content.length : 0;
      return { path, size, usedBytes: size };
    });
  }

  hasUnsyncedData(): boolean {
    return holdsUnsyncedData(this.filesAtRisk());
  }

  losePower(cut: PowerCut): DiskLoss {
    const unnamed = this.undoNames();
    return {
      ...cutPower(this.filesAtRisk(), cut, unnamed),
      ...this.damage.apply([...this.syncedFiles()], cut),
    };
  }

  /** Returns the base names that no longer lead to their latest file. */
  private undoNames(): readonly string[] {
    const undone: string[] = [];
    for (const [path, file] of this.syncedNames) {
      const latest = this.entries.get(path);
      if (latest !== null && latest !== file) undone.push(basename(path));
      if (this.entries.get(dirname(path)) === 'directory') this.entries.set(path, file);
    }
    this.syncedNames.clear();
    return undone;
  }

  private *syncedFiles(): Iterable<FileWithHistory> {
    for (const [path, file] of this.entries) {
      if (!(file instanceof VirtualFile) || file.history === undefined) continue;
      const { history } = file;
      const write = (content: Buffer): void => file.atRisk('').settle(content);
      yield {
        name: basename(path),
        history,
        lastWriteAt: history.lastWriteAt,
        read: () => file.content,
        write,
      };
    }
  }

  protected inodeAt(path: string): number {
    if (!this.pathInodes.has(path)) this.pathInodes.set(path, ++this.lastInode);
    return this.pathInodes.get(path)!;
  }

  private *filesAtRisk(): Iterable<FileAtRisk> {
    for (const [path, entry] of this.entries)
      if (entry instanceof VirtualFile) yield entry.atRisk(basename(path));
  }

  private isExposed(path: string): boolean {
    return [this.folder, ...this.packages].some((folder) => path === folder || path.startsWith(folder + sep));
  }
}

function realEntry(path: string): Entry | null {
  return orElse(
    () => (statSync(path).isDirectory() ? 'directory' : new VirtualFile(readFileSync(path))),
    null,
  );
}
