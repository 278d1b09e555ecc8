/**
 * The names of real files that a power loss can undo, in either runtime. Each folder returns to the files that it had at its last
 * sync. Creating, renaming and deleting a folder itself are durable at once. A rename is atomic, so once a file's old name is
 * gone for good, the folder of its new one counts as synced.
 */
import * as fs from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { isLinux } from '../platform.ts';

/** The inode of each file, by its name. */
type Listing = Map<string, string>;

/** Another thread may rename a file while its folder is listed. */
const triesMax = 20;

export class FolderNames {
  /** A real path. The files directly in it are not the program's. */
  private readonly root: string;
  /** Holds a hard link to each file of a listing, named by its inode, so that a replaced file can return. */
  private readonly pins: string;
  readonly pinned = new Set<string>();
  /** By the `id` of the folder. */
  private synced = new Map<string, Listing>();

  constructor(root: string, pins: string) {
    this.root = fs.realpathSync(root);
    this.pins = pins;
    this.close();
    fs.mkdirSync(pins);
  }

  /** Takes the inode of a folder, or null for all. O(folders + pinned files). */
  sync(wanted: string | null): void {
    const synced = new Map<string, Listing>();
    const named = new Set<string>();
    for (const { path, inode, id } of foldersBelow(this.root)) {
      const listing = wanted === null || inode === wanted ? this.pinAll(path) : undefined;
      for (const file of listing?.values() ?? []) named.add(file);
      synced.set(id, listing ?? this.synced.get(id) ?? new Map<string, string>());
    }
    // A file that has moved to this folder must not also get its old name back, under which the program may overwrite it.
    for (const { path, inode, id } of foldersBelow(this.root))
      for (const [name, file] of wanted === null || inode === wanted ? [] : (synced.get(id) ?? []))
        if (named.has(file) && orElse(() => inodeAt(join(path, name)), '') !== file)
          synced.get(id)!.delete(name);
    this.synced = synced;
    const nameless = this.pinned.difference(new Set(synced.values().flatMap((one) => one.values())));
    for (const file of nameless) {
      fs.rmSync(join(this.pins, file));
      this.pinned.delete(file);
    }
    for (const { path, inode } of nameless.size === 0 ? [] : foldersBelow(this.root))
      if (filesIn(path).some((file) => nameless.has(file) && !this.pinned.has(file))) this.sync(inode);
  }

  /** The node must be down. Returns the base names that no longer lead to their latest file. What is read-only survives. */
  undo(): readonly string[] {
    // This syncs no folder, but notices those that were deleted.
    this.sync('');
    const undone: string[] = [];
    for (const { path, id } of foldersBelow(this.root)) {
      const synced = this.synced.get(id);
      for (const [name, file] of listingOf(path))
        if (synced?.get(name) !== file && succeeds(() => fs.rmSync(join(path, name)))) undone.push(name);
      for (const [name, file] of synced ?? [])
        succeeds(() => fs.linkSync(join(this.pins, file), join(path, name)));
    }
    return undone;
  }

  close(): void {
    fs.rmSync(this.pins, { recursive: true, force: true });
  }

  private pinAll(folder: string): Listing | undefined {
    for (let tries = 0; tries < triesMax; tries++) {
      const listing = orElse(() => listingOf(folder), undefined);
      if (listing?.entries().every(([name, file]) => this.pin(join(folder, name), file))) return listing;
    }
    return undefined;
  }

  private pin(path: string, file: string): boolean {
    const pin = join(this.pins, file);
    if (this.pinned.has(file)) return true;
    if (succeeds(() => fs.linkSync(path, pin)) && inodeAt(pin) === file) this.pinned.add(file);
    else fs.rmSync(pin, { force: true });
    return this.pinned.has(file);
  }
}

const succeeds = (action: () => void): boolean => orElse(() => (action(), true), false);

const inodeAt = (path: string): string => String(fs.lstatSync(path, { bigint: true }).ino);

function listingOf(folder: string): Listing {
  const files = fs.readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isFile());
  return new Map(files.map(({ name }) => [name, inodeAt(join(folder, name))]));
}

/** Their inodes. The node may be running, and rename them meanwhile. */
function filesIn(folder: string): readonly string[] {
  return orElse(() => fs.readdirSync(folder), []).map((name) =>
    orElse(() => inodeAt(join(folder, name)), ''),
  );
}

/**
 * Each `path` is valid until the next step. It leads through a descriptor, since an untrusted program may meanwhile replace the folder
 * with a link. A deleted folder passes on its inode, but not its `id`.
 */
function* foldersBelow(parent: string): Iterable<{ path: string; inode: string; id: string }> {
  const { O_DIRECTORY, O_NOFOLLOW } = fs.constants;
  for (const entry of orElse(() => fs.readdirSync(parent, { withFileTypes: true }), [])) {
    const named = join(parent, entry.name);
    const fd = entry.isDirectory() ? orElse(() => fs.openSync(named, O_DIRECTORY | O_NOFOLLOW), -1) : -1;
    if (fd < 0) continue;
    try {
      const { ino, birthtimeNs } = fs.fstatSync(fd, { bigint: true });
      const path = isLinux ? `/proc/self/fd/${fd}` : named;
      yield { path, inode: String(ino), id: `${ino} ${birthtimeNs}` };
      yield* foldersBelow(path);
    } finally {
      fs.closeSync(fd);
    }
  }
}
