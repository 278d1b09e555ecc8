/** The file system of a user's client, in which it can read the folders of the nodes, as it can in a real run. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { parse, sep } from 'node:path';
import type { NodeId } from '../base/ids.ts';
import { orElse } from '../base/orElse.ts';
import { VirtualFile, VirtualFiles, type Entry } from './files.ts';
import type { FolderDraft } from './folderDraft.ts';

/** A node's working directory, and its `{dataDir}`. */
export type FolderName = 'program' | 'data';

/** The content of a file, the sorted names in a directory, or null. `rest` is empty or starts with a slash. */
export type Peek = (folder: FolderName, rest: string) => Buffer | string[] | null;

const mounted = /^\/nodes\/(n\d+)\/(program|data)(\/.*)?$/s;
const inDataFolder = /^\/data(?=\/|$)(.*)/s;

/** An absolute path without the drive and the backslashes that it has on Windows. */
function asPosix(path: string): string {
  return `/${path.slice(parse(path).root.length).replaceAll(sep, '/')}`;
}

export function mountOf(node: NodeId, folder: FolderName): string {
  return `/nodes/${node}/${folder}`;
}

export function peekOnDisk(path: string): ReturnType<Peek> {
  return orElse(() => (statSync(path).isDirectory() ? readdirSync(path).sort() : readFileSync(path)), null);
}

export function peekInto(files: VirtualFiles, given: string): ReturnType<Peek> {
  const path = files.locate(given);
  const entry = files.get(path);
  return entry === 'directory' ? files.list(path) : (entry?.content ?? null);
}

export interface MountedNodes {
  peekOf(node: string): Peek | undefined;
  /**
   * Set while a hook prepares a node. The draft is at the path that the node itself uses, because the hook may write that
   * path into a file. Nothing else can be changed meanwhile, since the node would not see it.
   */
  draft(): FolderDraft | undefined;
  /** Called instead of a change that is not simulated. */
  refuse(): never;
}

export class NodeFolders extends VirtualFiles {
  private readonly nodes: MountedNodes;

  constructor(folder: string, directories: readonly string[], nodes: MountedNodes) {
    super(folder, directories);
    this.nodes = nodes;
  }

  override get(path: string): Entry | null {
    if (!mounted.test(asPosix(path))) return this.getUnmounted(path);
    const found = this.peek(path);
    if (found === null) return null;
    return Array.isArray(found) ? 'directory' : new LiveFile(() => this.peek(path), this.nodes);
  }

  override inodeOf(path: string, entry: Entry): number {
    return entry instanceof LiveFile ? this.inodeAt(path) : super.inodeOf(path, entry);
  }

  override set(path: string, entry: Entry | null): void {
    const [draft, rest] = this.draftAt(path);
    if (draft !== undefined && rest !== undefined) return draft.set(rest, entry);
    if (draft !== undefined || mounted.test(asPosix(path))) this.nodes.refuse();
    super.set(path, entry);
  }

  override list(directory: string): string[] {
    const [draft, rest] = this.draftAt(directory);
    if (draft !== undefined && rest !== undefined) return draft.list(rest);
    const found = this.peek(directory);
    return Array.isArray(found) ? found : super.list(directory);
  }

  private getUnmounted(path: string): Entry | null {
    const [draft, rest] = this.draftAt(path);
    if (draft !== undefined && rest !== undefined) return draft.get(rest);
    const entry = super.get(path);
    const isReadOnly = draft !== undefined && entry instanceof VirtualFile;
    return isReadOnly ? new LiveFile(() => entry.content, this.nodes) : entry;
  }

  private draftAt(path: string): readonly [draft: FolderDraft | undefined, rest: string | undefined] {
    return [this.nodes.draft(), inDataFolder.exec(asPosix(path))?.[1]];
  }

  private peek(path: string): ReturnType<Peek> {
    const [, node = '', folder, rest = ''] = mounted.exec(asPosix(path)) ?? [];
    return this.nodes.peekOf(node)?.(folder as FolderName, rest) ?? null;
  }
}

/** Looks again at each read, so that a client which keeps a log open sees it grow. */
class LiveFile extends VirtualFile {
  private readonly peek: () => ReturnType<Peek>;
  private readonly nodes: MountedNodes;

  constructor(peek: () => ReturnType<Peek>, nodes: MountedNodes) {
    super();
    this.peek = peek;
    this.nodes = nodes;
  }

  override get content(): Buffer {
    const found = this.peek();
    return Buffer.isBuffer(found) ? found : Buffer.alloc(0);
  }

  override write(): void {
    this.nodes.refuse();
  }

  override truncate(): void {
    this.nodes.refuse();
  }
}
