/**
 * A node's data folder while a hook prepares it. The node is down, and before its first start it has no disk at all. So the
 * changes are collected here, and its next incarnation starts with them.
 */
import { posix } from 'node:path';
import { VirtualFile, type Entry } from './files.ts';

/** By the path below the data folder, which starts with a slash. Null deletes. A folder precedes its entries. */
export type FolderChanges = ReadonlyMap<string, Entry | null>;

/** What the node has now: the content of a file, the names in a folder, or null. */
type PeekData = (path: string) => Buffer | string[] | null;

export class FolderDraft {
  private readonly peek: PeekData;
  /** All that the hook has looked at or changed. */
  private readonly entries = new Map<string, Entry | null>([['', 'directory']]);

  constructor(peek: PeekData) {
    this.peek = peek;
  }

  get(path: string): Entry | null {
    if (!this.entries.has(path)) {
      const found = this.peek(path);
      this.set(path, Array.isArray(found) ? 'directory' : found && new VirtualFile(Buffer.from(found)));
    }
    return this.entries.get(path) ?? null;
  }

  set(path: string, entry: Entry | null): void {
    this.entries.set(path, entry);
  }

  /** Sorted. */
  list(folder: string): string[] {
    const found = this.peek(folder);
    const known = [...this.entries.keys()]
      .map((path) => posix.basename(path))
      .filter((name) => this.entries.has(`${folder}/${name}`));
    const names = new Set([...(Array.isArray(found) ? found : []), ...known]);
    return [...names].filter((name) => this.entries.get(`${folder}/${name}`) !== null).sort();
  }

  /** A file that was only read is left out, since to write it again would make it durable. */
  changes(): FolderChanges {
    const changed = [...this.entries.keys()].filter((path) => this.isChanged(path)).sort();
    return new Map(changed.map((path) => [path, this.get(path)]));
  }

  private isChanged(path: string): boolean {
    const [before, now] = [this.peek(path), this.get(path)];
    if (now === null) return before !== null;
    if (now === 'directory') return !Array.isArray(before);
    return !Buffer.isBuffer(before) || !before.equals(now.content) || now.mode !== undefined;
  }
}
