/**
 * Power loss for real files, with the rules of ../files.ts: each file reverts to its content at its last fsync, and creating,
 * renaming and deleting are durable at once.
 *
 * SQLite syncs in C, unseen. Its files are left as they are, which is exact unless the program turns its syncing off.
 */
import { linkSync, lstatSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const sqliteHeader = Buffer.from('SQLite format 3\0');
const sqliteCompanion = /-(wal|shm|journal)$/;

export class DurableFiles {
  private readonly root: string;
  /** Holds a hard link to each synced file, so that no new file gets its inode. */
  private readonly pins: string;
  /** By inode. */
  private readonly synced = new Map<string, Buffer>();

  /** The files under `root` start out durable. */
  constructor(root: string, pins: string) {
    this.root = root;
    this.pins = pins;
    rmSync(pins, { recursive: true, force: true });
    mkdirSync(pins);
    this.sync(null);
  }

  /** Null stands for all files. O(files + size of those synced). */
  sync(wanted: string | null): void {
    for (const [inode, path] of filesUnder(this.root)) {
      if (wanted !== null && inode !== wanted) continue;
      if (!this.synced.has(inode)) linkSync(path, join(this.pins, inode));
      this.synced.set(inode, readFileSync(path));
    }
  }

  /** Returns how many files lost data. */
  losePower(): number {
    let lost = 0;
    for (const [inode, path] of filesUnder(this.root)) {
      const [content, durable] = [readFileSync(path), this.synced.get(inode) ?? Buffer.alloc(0)];
      const isSqlite =
        sqliteCompanion.test(path) || content.subarray(0, sqliteHeader.length).equals(sqliteHeader);
      if (isSqlite || content.equals(durable)) continue;
      writeFileSync(path, durable);
      lost++;
    }
    return lost;
  }
}

function* filesUnder(folder: string): Iterable<readonly [inode: string, path: string]> {
  for (const name of readdirSync(folder)) {
    const path = join(folder, name);
    const found = lstatSync(path, { bigint: true });
    if (found.isDirectory()) yield* filesUnder(path);
    else if (found.isFile()) yield [String(found.ino), path];
  }
}
