/** The files of a Python node. They are real, in a copy of the program's folder that lasts for one run. */
import { cpSync, lstatSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Machine } from '../machine.ts';
import { dataDirectory } from '../virtualProcess.ts';
import { DurableFiles } from './durableFiles.ts';
import type { EffectHandlers, ServerSettings } from './protocol.ts';

const notCopied = /^(\.git|\.?venv|node_modules|runs|__pycache__)$/;

/** What outlasts a life, by the node's folder. */
const disks = new Map<
  string,
  { readonly freshListing: string; readonly durable: DurableFiles | undefined }
>();

/** One is created for each life. */
export class NodeFiles {
  /** The node's copy of the program's folder, and its working directory. */
  readonly folder: string;
  /** For `files.start` in ordeal_guest/files.py. */
  readonly settings: { readonly root: string; readonly losesPower: boolean };
  /** For the effects that ordeal_guest/files.py emits. */
  readonly effects: EffectHandlers = { sync: (inode: string | null) => this.durable?.sync(inode) };
  private readonly data: string;
  private readonly durable: DurableFiles | undefined;

  constructor(machine: Machine, { scratch, folder }: ServerSettings) {
    const root = join(scratch, machine.hostname);
    this.folder = join(root, 'program');
    this.data = join(root, 'data');
    this.settings = { root, losesPower: machine.losesPower };
    if (machine.incarnation === 1) {
      const freshListing = this.restore(root, folder);
      disks.set(root, {
        freshListing,
        durable: machine.losesPower ? new DurableFiles(root, `${root}-synced`) : undefined,
      });
    }
    this.durable = disks.get(root)?.durable;
  }

  /** An argument or a variable, as the program gets it. */
  translate(text: string): string {
    return text.replace(new RegExp(`(?<![\\w.-])${dataDirectory}(?![\\w.-])`, 'g'), this.data);
  }

  /** Returns how many files lost data. The process must have ended. */
  losePower(): number {
    return this.durable?.losePower() ?? 0;
  }

  /** Returns the listing of a fresh copy. Most programs write only to their data folder, so theirs is rarely made again. */
  private restore(root: string, original: string): string {
    const known = disks.get(root)?.freshListing;
    const isFresh = known !== undefined && known === listingOf(this.folder);
    mkdirSync(root, { recursive: true });
    for (const name of readdirSync(root))
      if (!isFresh || name !== basename(this.folder))
        rmSync(join(root, name), { recursive: true, force: true });
    for (const name of [this.data, join(root, 'tmp')]) mkdirSync(name);
    if (isFresh) return known;
    const filter = (path: string): boolean => path === original || !notCopied.test(basename(path));
    cpSync(original, this.folder, { recursive: true, preserveTimestamps: true, filter });
    return listingOf(this.folder);
  }
}

/** Any write changes it, because the copies keep the older times of their originals. */
function listingOf(path: string): string {
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (found?.isDirectory() !== true) return `${path} ${found?.size} ${found?.mtimeMs} ${found?.mode}\n`;
  return `${path}\n${readdirSync(path)
    .map((name) => listingOf(join(path, name)))
    .join('')}`;
}
