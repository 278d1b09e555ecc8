/**
 * Power loss for real files, with the rules of files.ts: each file reverts to its content at its last fsync, and creating,
 * renaming and deleting are durable at once.
 */
import {
  closeSync,
  fstatSync,
  linkSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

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
  private readonly alwaysSynced = new Set<string>();

  /** The files under `root` start out durable. */
  constructor(root: string, pins: string, endOfData: EndOfData = (_, size) => size) {
    this.root = realpathSync(root);
    this.pins = pins;
    this.endOfData = endOfData;
    rmSync(pins, { recursive: true, force: true });
    mkdirSync(pins);
    this.sync(null);
  }

  /** Null stands for all files. O(files + data of those synced). */
  sync(wanted: string | null): void {
    for (const [inode, path] of filesUnder(this.root)) {
      if (wanted !== null && inode !== wanted) continue;
      if (!this.synced.has(inode)) linkSync(path, join(this.pins, inode));
      this.synced.set(inode, this.contentOf(path));
    }
  }

  /** Whether one of the file's links is in `pins`. */
  isPinned(inode: string): boolean {
    return this.synced.has(inode);
  }

  /** Exempts these real paths from power loss. They belong to a database whose syncs cannot be seen on this machine. */
  keepSynced(paths: readonly string[]): void {
    for (const path of paths) this.alwaysSynced.add(path);
  }

  /** Returns how many files lost data. */
  losePower(): number {
    let lost = 0;
    for (const [inode, path] of filesUnder(this.root)) {
      const durable = this.synced.get(inode) ?? empty;
      if (this.alwaysSynced.has(path) || areEqual(this.contentOf(path), durable)) continue;
      writeFileSync(path, durable.head);
      truncateSync(path, durable.size);
      lost++;
    }
    return lost;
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

function areEqual(one: Content, other: Content): boolean {
  if (one.size !== other.size) return false;
  const length = Math.max(one.head.length, other.head.length);
  return Buffer.concat([one.head], length).equals(Buffer.concat([other.head], length));
}

function* filesUnder(folder: string): Iterable<readonly [inode: string, path: string]> {
  for (const name of readdirSync(folder)) {
    const path = join(folder, name);
    const found = lstatSync(path, { bigint: true });
    if (found.isDirectory()) yield* filesUnder(path);
    else if (found.isFile()) yield [String(found.ino), path];
  }
}
