/** What `fs.stat` and `fs.readdir` say about a virtual file. */
import { constants, Dirent, statSync } from 'node:fs';
import { message } from '../../contract/messages/index.ts';
import type { Entry, VirtualFiles } from '../files.ts';
import type { Machine } from '../machine.ts';
import { guard } from './unsupported.ts';

/** The user and the group of every process and file. */
export const userId = 1000;

/** libuv's `uv_dirent_type_t`. */
const entryTypes = { file: 1, directory: 2 } as const;

export function direntOf(name: string | Buffer, entry: Entry, folder: string): object {
  return Reflect.construct(Dirent, [
    name,
    entryTypes[entry === 'directory' ? entry : 'file'],
    folder,
  ]) as object;
}

export interface StatOptions {
  readonly bigint?: boolean;
  readonly throwIfNoEntry?: boolean;
}

const pageBytes = 4096;
/** The unit of `blocks`. */
const sectorBytes = 512;

function numbersOf(path: string, entry: Entry, files: VirtualFiles): Record<string, number> {
  const isFile = entry !== 'directory';
  const size = isFile ? entry.content.length : 0;
  return {
    dev: 1,
    mode: isFile ? constants.S_IFREG | (entry.mode ?? 0o644) : constants.S_IFDIR | 0o755,
    nlink: files.isLinked(path, entry) ? 1 : 0,
    uid: userId,
    gid: userId,
    rdev: 0,
    blksize: pageBytes,
    ino: files.inodeOf(path, entry),
    size,
    blocks: Math.ceil(size / pageBytes) * (pageBytes / sectorBytes),
  };
}

/** Has everything but the times. */
export class Stats {
  readonly #machine: Machine;
  readonly #isFile: boolean;

  static {
    for (const kind of ['SymbolicLink', 'BlockDevice', 'CharacterDevice', 'FIFO', 'Socket'])
      Reflect.set(this.prototype, `is${kind}`, () => false);
    guard(this.prototype, statSync(process.execPath, { bigint: true }), (name, stats) =>
      stats.#machine.unsupported(message('file-property', { name }).text),
    );
  }

  constructor(path: string, entry: Entry, machine: Machine, options?: StatOptions) {
    this.#machine = machine;
    this.#isFile = entry !== 'directory';
    for (const [name, value] of Object.entries(numbersOf(path, entry, machine.files())))
      Reflect.set(this, name, options?.bigint === true ? BigInt(value) : value);
  }

  isFile(): boolean {
    return this.#isFile;
  }

  isDirectory(): boolean {
    return !this.#isFile;
  }
}
