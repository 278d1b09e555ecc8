/** Remembers what a node has synced of its real files, for powerCut.ts. Without `names`, creating, renaming and deleting are durable at once. */
import {
  closeSync,
  fstatSync,
  linkSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  realpathSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import type { DiskLoss } from '../simulator/virtualCluster.ts';
import {
  cutPower,
  holdsUnsyncedData,
  SyncedDamage,
  type FileAtRisk,
  type FileWithHistory,
  type PowerCut,
} from './powerCut.ts';
import { SyncHistory } from './syncHistory.ts';
import type { FolderNames } from '../runtime/power/folderNames.ts';

/** Finds an offset from which an open file holds only zeros. A database reserves far more for its log than it writes in a run. */
export type EndOfData = (descriptor: number, size: number) => number;

/** `head`, followed by zeros up to `size`. */
interface Content {
  readonly head: Buffer;
  readonly size: number;
}

const empty: Content = { head: Buffer.alloc(0), size: 0 };

export class DurableFiles {
  private readonly root: string;
  /** Holds a hard link to each synced file, so that no new file gets its inode. */
  private readonly pins: string;
  private readonly endOfData: EndOfData;
  /** By inode. */
  private readonly synced = new Map<string, Content>();
  /** By inode: the smallest size since its last sync, if it has been truncated. */
  private readonly smallestSizes = new Map<string, number>();
  /** By inode: where its writes since then would have ended, had all been appended. */
  private readonly writeEnds = new Map<string, number[]>();
  readonly names: FolderNames | undefined;
  /** By inode, for the files that the program has synced. */
  readonly histories = new Map<string, SyncHistory>();
  private readonly damage = new SyncedDamage();
  private readonly alwaysSynced = new Set<string>();
  /** What `beginFsync` has returned, until it is called. */
  private readonly runningSyncs = new Set<() => void>();

  /** The files under `root` start out durable. */
  constructor(root: string, pins: string, endOfData: EndOfData = (_, size) => size, names?: FolderNames) {
    this.names = names;
    this.root = realpathSync(root);
    this.pins = pins;
    this.endOfData = endOfData;
    rmSync(pins, { recursive: true, force: true });
    mkdirSync(pins);
    this.sync(null);
  }

  /** Null stands for all files. O(data of those synced), plus O(files) unless this one was synced before. */
  sync(wanted: string | null): void {
    if (wanted !== null && this.isPinned(wanted)) return this.remember(wanted, join(this.pins, wanted));
    const files = new Map(filesUnder(this.root));
    if (!files.has(wanted ?? '')) this.names?.sync(wanted);
    for (const [inode, path] of files) if (wanted === null || inode === wanted) this.remember(inode, path);
    for (const inode of this.synced.keys()) if (!files.has(inode)) this.releaseIfDeleted(inode);
  }

  /** For a sync that the program asks for. If it has something to write, it may fail. Returns whether it succeeded. */
  fsync(wanted: string | null, fails?: () => boolean): boolean {
    const before = this.synced.get(wanted ?? '') ?? empty;
    this.sync(wanted);
    const now = this.synced.get(wanted ?? '');
    if (wanted === null || now === undefined) return true;
    const history = this.histories.get(wanted) ?? new SyncHistory();
    this.histories.set(wanted, history);
    const hasFailed = fails !== undefined && !before.head.equals(now.head) && fails();
    if (!hasFailed) history.onSync(before.head, now.head);
    // The zeros at the end of a reserved file are on the disk too.
    else
      history.onFailedSync(
        bytesOf(before, Math.max(0, before.size - Math.max(before.head.length, now.head.length))),
        now.head,
      );
    return !hasFailed;
  }

  /** For a sync that takes time. Returns the function that ends it. */
  beginFsync(wanted: string | null): () => void {
    const end = (): void => {
      if (this.runningSyncs.delete(end)) this.fsync(wanted);
    };
    this.runningSyncs.add(end);
    return end;
  }

  /** Precedes a restart. A disk finishes its work even if the process that asked for it is killed. */
  finishSyncs(): void {
    for (const end of this.runningSyncs) end();
  }

  /** Reports the size that a file has after a call that may have shrunk it. */
  resized(inode: string, size: number): void {
    const smallest = this.smallestSizes.get(inode) ?? this.synced.get(inode)?.size ?? 0;
    if (size < smallest) this.smallestSizes.set(inode, size);
    this.histories.get(inode)?.onChange(size, Infinity);
  }

  /** A file that is not pinned may pass its inode on, and runs would then differ by file system. */
  wrote(inode: string, bytes: number): void {
    if (!this.isPinned(inode)) return;
    const ends = this.writeEnds.get(inode) ?? [];
    this.writeEnds.set(inode, ends);
    ends.push((ends.at(-1) ?? this.smallestSizes.get(inode) ?? this.synced.get(inode)?.size ?? 0) + bytes);
  }

  /** Whether one of the file's links is in `pins`. */
  isPinned(inode: string): boolean {
    return this.synced.has(inode);
  }

  /** Exempts these real paths from power loss. They belong to a database whose syncs cannot be seen on this machine. */
  keepSynced(paths: readonly string[]): void {
    for (const path of paths) this.alwaysSynced.add(path);
  }

  /** O(data). */
  hasUnsyncedData(): boolean {
    return holdsUnsyncedData(this.filesAtRisk());
  }

  losePower(cut: PowerCut): DiskLoss {
    this.runningSyncs.clear();
    // A database whose syncs cannot be seen may have synced its folder too.
    const unnamed = this.alwaysSynced.size === 0 ? this.names?.undo() : undefined;
    return {
      ...cutPower(this.filesAtRisk(), cut, unnamed),
      ...this.damage.apply([...this.syncedFiles()], cut),
    };
  }

  private *syncedFiles(): Iterable<FileWithHistory> {
    for (const [inode, path] of filesUnder(this.root)) {
      const history = this.histories.get(inode);
      if (history === undefined) continue;
      const pin = join(this.pins, inode);
      const isSame = (): boolean => this.histories.get(inode) === history;
      yield {
        name: basename(path),
        history,
        lastWriteAt: history.lastWriteAt,
        read: () => (isSame() ? readFileSync(pin) : undefined),
        write: (content) => {
          writeFileSync(pin, content);
          this.remember(inode, pin);
        },
      };
    }
  }

  private *filesAtRisk(): Iterable<FileAtRisk> {
    for (const [inode, path] of filesUnder(this.root)) {
      if (this.alwaysSynced.has(path)) continue;
      const [synced, current] = [this.synced.get(inode) ?? empty, this.contentOf(path)];
      const smallestSize = this.smallestSizes.get(inode) ?? synced.size;
      // The zeros at the end of a reserved file take no part, so they need no memory.
      const hasSameSize = smallestSize === synced.size && current.size === synced.size;
      const skipped = hasSameSize ? synced.size - Math.max(synced.head.length, current.head.length) : 0;
      const [before, now] = [bytesOf(synced, skipped), bytesOf(current, skipped)];
      if (hasSameSize && before.equals(now)) continue;
      yield {
        name: basename(path),
        synced: before,
        current: now,
        smallestSize,
        writeEnds: this.writeEnds.get(inode),
        isSyncedByProgram: this.histories.has(inode),
        settle: (content) => {
          if (!content.equals(now)) {
            writeFileSync(path, content);
            truncateSync(path, content.length + skipped);
          }
          if (content.length > 0 || this.isPinned(inode)) this.remember(inode, path);
        },
      };
    }
  }

  private remember(inode: string, path: string): void {
    if (!this.isPinned(inode)) linkSync(path, join(this.pins, inode));
    this.synced.set(inode, this.contentOf(path));
    this.smallestSizes.delete(inode);
    this.writeEnds.delete(inode);
  }

  /**
   * No power loss brings back a deleted or replaced file. Without this, a program that saves by renaming would fill the memory and
   * the disk with its earlier saves. A file that was only moved out of the folder may return.
   */
  private releaseIfDeleted(inode: string): void {
    const pin = join(this.pins, inode);
    if (lstatSync(pin).nlink > 1) return;
    rmSync(pin);
    this.synced.delete(inode);
    this.smallestSizes.delete(inode);
    this.writeEnds.delete(inode);
    this.histories.delete(inode);
  }

  private contentOf(path: string): Content {
    const descriptor = openSync(path, 'r');
    try {
      const { size } = fstatSync(descriptor);
      const head = Buffer.allocUnsafe(this.endOfData(descriptor, size));
      return { head: head.subarray(0, readSync(descriptor, head, { position: 0 })), size };
    } finally {
      closeSync(descriptor);
    }
  }
}

/** Without the last `skipped` zeros. */
function bytesOf({ head, size }: Content, skipped: number): Buffer {
  if (head.length === size - skipped) return head;
  // Unlike `concat`, this touches no page of the zeros.
  const bytes = Buffer.alloc(size - skipped);
  head.copy(bytes);
  return bytes;
}

function* filesUnder(folder: string): Iterable<readonly [inode: string, path: string]> {
  for (const name of readdirSync(folder)) {
    const path = join(folder, name);
    const found = lstatSync(path, { bigint: true });
    if (found.isDirectory()) yield* filesUnder(path);
    else if (found.isFile()) yield [String(found.ino), path];
  }
}
