/**
 * Power loss for real files, with the rules of files.ts: each file reverts to its content at its last fsync, and creating,
 * renaming and deleting are durable at once.
 */
import {
  linkSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

export class DurableFiles {
  private readonly root: string;
  /** Holds a hard link to each synced file, so that no new file gets its inode. */
  private readonly pins: string;
  /** By inode. */
  private readonly synced = new Map<string, Buffer>();
  private readonly alwaysSynced = new Set<string>();

  /** The files under `root` start out durable. */
  constructor(root: string, pins: string) {
    this.root = realpathSync(root);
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
      const [content, durable] = [readFileSync(path), this.synced.get(inode) ?? Buffer.alloc(0)];
      if (this.alwaysSynced.has(path) || content.equals(durable)) continue;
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
