/** The files of a node in a process of its own. They are real, in a copy of the program's folder that lasts for one run. */
import {
  chmodSync,
  copyFileSync,
  cpSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { basename, dirname, join, sep } from 'node:path';
import { orElse } from '../base/orElse.ts';
import { message } from '../contract/messages/index.ts';
import type { EffectHandlers } from './effects.ts';
import type { Entry } from './files.ts';
import type { Machine } from './machine.ts';
import { peekOnDisk, type Peek } from './nodeFolders.ts';
import { dataDirectory } from './virtualProcess.ts';
import { DurableFiles, type EndOfData } from './durableFiles.ts';
import type { DiskLoss } from '../simulator/virtualCluster.ts';
import type { PowerCut } from './powerCut.ts';
import type { DataCopy, DataLimits } from '../contract/dataCopy.ts';
import { copyRealData } from './dataCopy.ts';
import { FolderNames } from '../runtime/power/folderNames.ts';

const notCopied = /^(\.git|\.?venv|node_modules|runs|__pycache__)$/;
const cargoIntermediates = /\/target\/(.+\/)?(debug|release)\/(deps|incremental|build|\.fingerprint)$/;

/** All that `tableByPath` has made. */
const tables: Map<string, unknown>[] = [];
/** By the folder of a copy: its listing when it was made. */
const freshListings = tableByPath<string>();
/** By the node's root. */
const disks = tableByPath<DurableFiles | undefined>();
/** The copy of each run's shared folder. Nodes with different scripts have different scratch folders, so the first one's is used. */
const sharedCopies = new WeakMap<object, string>();

/** One is created for each life. */
export class NodeFiles {
  /** The node's copy of the program's folder, and its working directory. */
  readonly folder: string;
  /** Holds the node's own files. */
  readonly root: string;
  /** For the effects that ordeal_guest/syncs.py emits. */
  readonly effects: EffectHandlers = {
    sync: (inode: string | null) => this.durable?.fsync(inode),
    resized: (inode: string, size: number) => this.durable?.resized(inode, size),
    keepSynced: (paths: readonly string[]) => this.durable?.keepSynced(paths),
  };
  /** Present if this run has a power loss. */
  readonly durable: DurableFiles | undefined;
  readonly data: string;

  constructor(
    machine: Machine,
    { scratch, folder }: { readonly scratch: string; readonly folder: string },
    endOfData?: EndOfData,
  ) {
    const root = join(scratch, machine.hostname);
    const { sharedFolder, losesPower } = machine;
    const existing = sharedFolder && sharedCopies.get(sharedFolder);
    this.folder = existing ?? join(sharedFolder === undefined ? root : join(scratch, 'shared'), 'program');
    this.data = join(root, 'data');
    this.root = root;
    if (machine.hasNewDisk) {
      if (sharedFolder !== undefined) rmSync(root, { recursive: true, force: true });
      if (existing === undefined) restore(this.folder, folder);
      if (sharedFolder !== undefined) sharedCopies.set(sharedFolder, this.folder);
      for (const name of [this.data, join(root, 'tmp')]) mkdirSync(name, { recursive: true });
      if (machine.firstData !== undefined) copyEntries(machine.firstData, this.data);
      const names = losesPower && machine.syncsFolders ? new FolderNames(root, `${root}-names`) : undefined;
      disks.set(root, losesPower ? new DurableFiles(root, `${root}-synced`, endOfData, names) : undefined);
    }
    this.durable = disks.get(root);
    this.durable?.finishSyncs();
    for (const [path, entry] of machine.prepared ?? []) {
      if (this.isPlainFolder(dirname(path))) this.put(this.data + path, entry);
      // Otherwise the entry is gone with its folder, unless the hook followed a link.
      else if (machine.prepared?.has(dirname(path)) !== true)
        machine.unsupported(message('own.prepared-link', { file: path.slice(1) }).text);
    }
  }

  /** Whether this path below the data folder is a folder that is reached without a link, which could lead to any real file. */
  private isPlainFolder(path: string): boolean {
    if (path === '/') return true;
    const isFolder = orElse(() => lstatSync(this.data + path).isDirectory(), false);
    return isFolder && this.isPlainFolder(dirname(path));
  }

  /** What is written is durable at once. */
  private put(path: string, entry: Entry | null): void {
    // A file that is written again keeps its permissions. A link is replaced, since it could lead out of the node's folder.
    const isRewritten =
      entry !== null && entry !== 'directory' && orElse(() => lstatSync(path).isFile(), false);
    if (!isRewritten) rmSync(path, { recursive: true, force: true });
    if (entry === null) return;
    if (entry === 'directory') return mkdirSync(path);
    writeFileSync(path, entry.content);
    if (entry.mode !== undefined) chmodSync(path, entry.mode);
    this.durable?.sync(String(lstatSync(path, { bigint: true }).ino));
  }

  copyData(limits: DataLimits): DataCopy {
    return copyRealData(this.data, limits);
  }

  readonly peek: Peek = (name, rest) => peekOnDisk((name === 'data' ? this.data : this.folder) + rest);

  hasUnsyncedData(): boolean {
    return this.durable?.hasUnsyncedData() === true;
  }

  /** The process must have ended. */
  losePower(cut: PowerCut): DiskLoss {
    return this.durable?.losePower(cut) ?? { count: 0 };
  }
}

/** For what outlasts a life, but not its program. The keys are paths in the program's scratch folder. */
export function tableByPath<Value>(): Map<string, Value> {
  const table = new Map<string, Value>();
  tables.push(table);
  return table;
}

/** For the scratch folder of a program that is closed. */
export function forgetFilesIn(scratch: string): void {
  for (const table of tables)
    for (const path of table.keys()) if (path.startsWith(scratch + sep)) table.delete(path);
}

/** An argument or a variable, for a program that is told the real path of its `data` folder. */
export function withRealData(text: string, data: string): string {
  return text.replace(new RegExp(`(?<![\\w.-])${dataDirectory}(?![\\w.-])`, 'g'), () => data);
}

/** Whether a real path has too much else in it to be copied for every node. */
export function isSharedFolder(folder: string): boolean {
  const shared = [homedir(), tmpdir()].map((path) => orElse(() => realpathSync(path), path));
  return shared.some((path) => join(path, sep).startsWith(join(folder, sep)));
}

/** Whether a node's copy of the program lacks this entry of the original. */
export function isLeftOut(path: string): boolean {
  return notCopied.test(basename(path)) || cargoIntermediates.test(path);
}

/** Copies what is in a folder, with the permissions of its subfolders, on which PostgreSQL insists. */
export function copyEntries(from: string, to: string): void {
  mkdirSync(to, { recursive: true, mode: lstatSync(from).mode });
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    const copy = entry.isDirectory() ? copyEntries : copyFileSync;
    copy(join(from, entry.name), join(to, entry.name));
  }
}

/** Empties the parent of `copy` too. Most programs write only to their data folder, so their copy is rarely made again. */
function restore(copy: string, original: string): void {
  const root = dirname(copy);
  const isFresh = freshListings.get(copy) === listingOf(copy);
  mkdirSync(root, { recursive: true });
  for (const name of readdirSync(root))
    if (!isFresh || name !== basename(copy)) rmSync(join(root, name), { recursive: true, force: true });
  if (isFresh) return;
  const filter = (path: string): boolean => path === original || !isLeftOut(path);
  cpSync(original, copy, { recursive: true, preserveTimestamps: true, filter });
  openFolders(copy);
  freshListings.set(copy, listingOf(copy));
}

/** As in a real run, a node may create files in its copy even if the original is read-only. Links are not followed. */
function openFolders(path: string): void {
  const found = lstatSync(path);
  if (!found.isDirectory()) return;
  chmodSync(path, found.mode | 0o700);
  for (const name of readdirSync(path)) openFolders(join(path, name));
}

/** Any write changes it, because the copies keep the older times of their originals. */
function listingOf(path: string): string {
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (found?.isDirectory() !== true) return `${path} ${found?.size} ${found?.mtimeMs} ${found?.mode}\n`;
  return `${path}\n${readdirSync(path)
    .map((name) => listingOf(join(path, name)))
    .join('')}`;
}
