/** What `fs.stat` and `fs.readdir` say about a virtual file. */
import { constants, Dirent, statSync } from 'node:fs';
import { message } from '../../contract/messages/index.ts';
import type { Entry } from '../files.ts';
import type { Machine } from '../machine.ts';
import { guard } from './unsupported.ts';

/** The user and the group of every process and file. */
export const userId = 1000;

/** libuv's `uv_dirent_type_t`. */
const entryTypes = { file: 1, directory: 2 } as const;

export function direntOf(name: string, entry: Entry, folder: string): object {
  return Reflect.construct(Dirent, [
    name,
    entryTypes[entry === 'directory' ? entry : 'file'],
    folder,
  ]) as object;
}

export class Stats {
  readonly size: number;
  readonly mode: number;
  readonly uid = userId;
  readonly gid = userId;
  readonly #machine: Machine;

  static {
    guard(this.prototype, statSync(process.execPath), (name, stats) =>
      stats.#machine.unsupported(message('file-property', { name }).text),
    );
  }

  constructor(entry: Entry, machine: Machine) {
    const isFile = entry !== 'directory';
    this.size = isFile ? entry.content.length : 0;
    this.mode = isFile ? constants.S_IFREG | (entry.mode ?? 0o644) : constants.S_IFDIR | 0o755;
    this.#machine = machine;
  }

  isFile(): boolean {
    return (this.mode & constants.S_IFMT) === constants.S_IFREG;
  }

  isDirectory(): boolean {
    return !this.isFile();
  }

  isSymbolicLink(): boolean {
    return false;
  }
}
