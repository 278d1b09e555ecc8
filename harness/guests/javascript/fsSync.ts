/** The synchronous functions of `node:fs`, on a node's virtual files. fs.ts derives the other forms from these. */
import { constants } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { message } from '../../contract/messages/index.ts';
import { FileMeter } from '../fileLimits.ts';
import { VirtualFile, type Entry } from '../files.ts';
import type { Machine } from '../machine.ts';
import { direntOf, Stats, userId, type StatOptions } from './fileStats.ts';
import { refuseOptions } from './unsupported.ts';

type Path = string | Buffer | URL;
type Data = string | NodeJS.ArrayBufferView;
type Options =
  | BufferEncoding
  | null
  | { encoding?: BufferEncoding | null; flag?: string; flush?: boolean; mode?: unknown };

type NameEncoding = BufferEncoding | 'buffer';
type NameOptions = NameEncoding | null | { encoding?: NameEncoding | null };

interface OpenFile {
  readonly path: string;
  readonly entry: Entry;
  readonly flags: number;
  position: number;
}

const { O_RDONLY, O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND } = constants;
// Node on Windows does not export these.
const { O_SYNC = 0x4000000, O_DSYNC = O_SYNC } = constants as Partial<typeof constants>;

const umask = 0o022;

const errorTexts = {
  ENOENT: 'no such file or directory',
  EEXIST: 'file already exists',
  EISDIR: 'illegal operation on a directory',
  ENOTDIR: 'not a directory',
  ENOTEMPTY: 'directory not empty',
  EBADF: 'bad file descriptor',
} as const;

function fail(code: keyof typeof errorTexts, syscall: string, path?: string): never {
  const message = `${code}: ${errorTexts[code]}, ${syscall}${path === undefined ? '' : ` '${path}'`}`;
  throw Object.assign(new Error(message), { code, syscall, path });
}

function flagsOf(text: string): number {
  const mode = { r: 0, w: O_CREAT | O_TRUNC, a: O_CREAT | O_APPEND }[text.replace(/[^rwa]/g, '')] ?? 0;
  const access = text.includes('+') ? O_RDWR : mode === 0 ? O_RDONLY : O_WRONLY;
  return mode | access | (text.includes('x') ? O_EXCL : 0) | (text.includes('s') ? O_SYNC : 0);
}

const optionsOf = (options: Options | undefined): Exclude<Options, string | null> =>
  typeof options === 'string' ? { encoding: options } : (options ?? {});

const bytesOf = (data: Data, encoding?: BufferEncoding | null): Buffer =>
  typeof data === 'string'
    ? Buffer.from(data, encoding ?? 'utf8')
    : Buffer.from(data.buffer, data.byteOffset, data.byteLength);

/** Each method is the function of the same name plus `Sync`. Methods are bound by fs.ts. */
export class SyncFs {
  readonly #machine: Machine;
  readonly #open = new Map<number, OpenFile>();
  readonly #meter = new FileMeter();
  #lastFd = 2;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  open(given: Path, mode: string | number | null = 'r', permitted?: unknown): number {
    const flags = typeof mode === 'number' ? mode : flagsOf(mode ?? 'r');
    const path = this.#resolve(given);
    if (/^\/(dev|proc)\//.test(path)) this.#machine.unsupported(`opening ${path}`);
    let entry = this.#machine.files().get(path);
    if (entry !== null && flags & O_EXCL) fail('EEXIST', 'open', path);
    if (entry === null && flags & O_CREAT) {
      this.#create(path, (entry = new VirtualFile()), 'open');
      if (permitted) entry.mode = bitsOf(permitted) & ~umask;
    }
    if (entry === null && this.#machine.files().hides(path))
      this.#machine.unsupported(message('read-outside', { path }).text);
    if (entry === null) fail('ENOENT', 'open', path);
    if (entry === 'directory' && flags & (O_WRONLY | O_RDWR)) fail('EISDIR', 'open', path);
    if (entry !== 'directory' && flags & O_TRUNC) entry.truncate(0);
    this.#open.set(++this.#lastFd, { path, entry, flags, position: 0 });
    return this.#lastFd;
  }

  close(fd: number): void {
    if (!this.#open.delete(fd) && fd > 2) fail('EBADF', 'close');
  }

  read(fd: number, view: NodeJS.ArrayBufferView, ...rest: unknown[]): number {
    const { buffer, position } = rangeOf(view, rest);
    const [open, { content }] = this.#file(fd, 'read');
    const from = position ?? open.position;
    const count = from >= content.length ? 0 : content.copy(buffer, 0, from);
    if (position === null) open.position += count;
    return count;
  }

  write(fd: number, data: Data, ...rest: unknown[]): number {
    const { buffer, position } =
      typeof data === 'string'
        ? rangeOf(bytesOf(data, rest[1] as BufferEncoding), [0, null, rest[0]])
        : rangeOf(data, rest);
    if (fd === 1 || fd === 2) {
      this.#machine.write(fd === 1 ? 'stdout' : 'stderr', buffer.toString());
      return buffer.length;
    }
    const [open, file] = this.#file(fd, 'write');
    if ((open.flags & (O_WRONLY | O_RDWR)) === 0) fail('EBADF', 'write');
    const at = open.flags & O_APPEND ? file.content.length : (position ?? open.position);
    this.#requireRoom(open.path, file, at + buffer.length);
    file.write(buffer, at);
    if (position === null) open.position = at + buffer.length;
    if (open.flags & (O_SYNC | O_DSYNC)) this.fsync(fd);
    return buffer.length;
  }

  writev(fd: number, views: readonly NodeJS.ArrayBufferView[], position?: number): number {
    return this.write(fd, Buffer.concat(views.map((view) => bytesOf(view))), 0, null, position);
  }

  fsync(fd: number): void {
    this.#requirePower();
    if (this.#open.get(fd)?.entry !== 'directory') this.#file(fd, 'fsync')[1].fsync();
  }

  /** Returns the end of a sync that starts now. Closing the descriptor meanwhile does not disturb it. */
  startSync(fd: number): () => void {
    const file = this.#open.get(fd)?.entry === 'directory' ? undefined : this.#file(fd, 'fsync')[1];
    return () => {
      this.#requirePower();
      file?.fsync();
    };
  }

  fdatasync(fd: number): void {
    this.fsync(fd);
  }

  ftruncate(fd: number, size = 0): void {
    const [{ path }, file] = this.#file(fd, 'ftruncate');
    this.#requireRoom(path, file, size);
    file.truncate(size);
  }

  fstat(fd: number, options?: StatOptions): object {
    if (fd >= 0 && fd <= 2) this.#machine.unsupported(`fs.fstat(${fd})`);
    const { path, entry } = this.#open.get(fd) ?? fail('EBADF', 'fstat');
    return new Stats(path, entry, this.#machine, options);
  }

  readFile(target: Path | number, options?: Options): Buffer | string {
    const { encoding, flag = 'r' } = optionsOf(options);
    return this.#using(target, flag, (fd) => {
      const [open, { content }] = this.#file(fd, 'read');
      const bytes = Buffer.from(content.subarray(open.position));
      open.position += bytes.length;
      return encoding ? bytes.toString(encoding) : bytes;
    });
  }

  writeFile(target: Path | number, data: Data, options?: Options): void {
    const { encoding, flag = 'w', flush, mode } = optionsOf(options);
    this.#using(
      target,
      flag,
      (fd) => {
        this.write(fd, bytesOf(data, encoding));
        if (flush === true) this.fsync(fd);
      },
      mode,
    );
  }

  appendFile(target: Path | number, data: Data, options?: Options): void {
    this.writeFile(target, data, { flag: 'a', ...optionsOf(options) });
  }

  copyFile(from: Path, to: Path, mode = 0): void {
    this.writeFile(to, this.readFile(from), { flag: mode & constants.COPYFILE_EXCL ? 'wx' : 'w' });
  }

  truncate(path: Path, size = 0): void {
    this.#using(path, 'r+', (fd) => this.ftruncate(fd, size));
  }

  access(path: Path): void {
    this.#existing(path, 'access');
  }

  chmod(path: Path, mode: unknown): void {
    const [, entry] = this.#existing(path, 'chmod');
    // Permissions are not enforced, so they must leave the owner full access.
    if (entry === 'directory' || (bitsOf(mode) & 0o600) !== 0o600)
      this.#machine.unsupported(message('chmod').text);
    entry.mode = bitsOf(mode);
  }

  chown(path: Path, ...ids: number[]): void {
    this.#existing(path, 'chown');
    if (ids.some((id) => id !== userId && id !== -1)) this.#machine.unsupported(message('chown').text);
  }

  exists(path: Path): boolean {
    return Boolean(path) && this.#machine.files().get(this.#resolve(path)) !== null;
  }

  realpath(path: Path, options?: NameOptions): string | Buffer {
    return encodeName(this.#existing(path, 'realpath')[0], options);
  }

  stat(path: Path, options?: StatOptions): object | undefined {
    if (options?.throwIfNoEntry === false && !this.exists(path)) return undefined;
    return new Stats(...this.#existing(path, 'stat'), this.#machine, options);
  }

  lstat(path: Path, options?: StatOptions): object | undefined {
    return this.stat(path, options);
  }

  readdir(given: Path, options?: NameOptions & { withFileTypes?: boolean; recursive?: boolean }): unknown[] {
    if (options?.recursive === true) this.#machine.unsupported(message('recursive-readdir').text);
    const [path, entry] = this.#existing(given, 'scandir');
    if (entry !== 'directory') fail('ENOTDIR', 'scandir', path);
    const names = this.#machine.files().list(path);
    if (options?.withFileTypes !== true) return names.map((name) => encodeName(name, options));
    const folder = typeof given === 'string' ? given : path;
    return names.map((name) =>
      direntOf(encodeName(name, options), this.#existing(join(path, name), 'scandir')[1], folder),
    );
  }

  mkdir(given: Path, options?: { recursive?: boolean }): void {
    const path = this.#resolve(given);
    const entry = this.#machine.files().get(path);
    if (entry !== null && (entry !== 'directory' || options?.recursive !== true))
      fail('EEXIST', 'mkdir', path);
    if (options?.recursive === true) this.#machine.files().makeDirectories(path);
    else this.#create(path, 'directory', 'mkdir');
  }

  rename(from: Path, to: Path): void {
    this.#requirePower();
    const [path, entry] = this.#existing(from, 'rename');
    if (entry === 'directory') this.#machine.unsupported(message('rename-directory').text);
    if (this.#resolve(to) === path) return;
    this.#create(this.#resolve(to), entry, 'rename');
    this.#machine.files().set(path, null);
  }

  unlink(given: Path): void {
    const [path, entry] = this.#existing(given, 'unlink');
    if (entry === 'directory') fail('EISDIR', 'unlink', path);
    this.#machine.files().set(path, null);
  }

  rmdir(given: Path, options?: object): void {
    const [path] = this.#existing(given, 'rmdir');
    if (this.readdir(path).length > 0) {
      // Its meaning depends on the version of Node.
      refuseOptions(this.#machine, 'fs.rmdir', options, ['recursive']);
      fail('ENOTEMPTY', 'rmdir', path);
    }
    this.#machine.files().set(path, null);
  }

  rm(given: Path, { force = false, recursive = false } = {}): void {
    if (force && !this.exists(given)) return;
    const [path, entry] = this.#existing(given, 'rm');
    if (entry !== 'directory' || !recursive) return this.unlink(path);
    for (const name of this.#machine.files().list(path)) this.rm(join(path, name), { recursive });
    this.rmdir(path);
  }

  #resolve(path: Path): string {
    return resolve(
      this.#machine.workingDirectory,
      this.#machine.subfolder ?? '.',
      path instanceof URL ? fileURLToPath(path) : path.toString(),
    );
  }

  #existing(given: Path, syscall: string): readonly [string, Entry] {
    const path = this.#resolve(given);
    return [path, this.#machine.files().get(path) ?? fail('ENOENT', syscall, path)];
  }

  #create(path: string, entry: Entry, syscall: string): void {
    const files = this.#machine.files();
    if (files.get(dirname(path)) !== 'directory') fail('ENOENT', syscall, path);
    files.set(path, entry);
  }

  #requireRoom(path: string, file: VirtualFile, size: number): void {
    const added = Math.max(0, size - file.content.length);
    const excess = this.#meter.excessAfter(added, () => [
      ...this.#machine.files().uses(),
      { path, size, usedBytes: added },
    ]);
    if (excess !== undefined) this.#machine.unsupported(excess);
  }

  #requirePower(): void {
    if (!this.#machine.losesPowerAtCall()) return;
    this.#machine.exit('lost power');
    // Unwinds the guest's stack. Whatever still runs has no effect.
    throw new Error('the process has exited');
  }

  #file(fd: number, syscall: string): readonly [OpenFile, VirtualFile] {
    if (fd === 0) this.#machine.unsupported(message('blocking-stdin').text);
    // Throws if the process has exited.
    this.#machine.files();
    const open = this.#open.get(fd) ?? fail('EBADF', syscall);
    return [open, open.entry === 'directory' ? fail('EISDIR', syscall) : open.entry];
  }

  #using<Result>(target: Path | number, flag: string, use: (fd: number) => Result, mode?: unknown): Result {
    const standard = ['/dev/stdin', '/dev/stdout', '/dev/stderr'].indexOf(String(target));
    if (typeof target === 'number' || standard >= 0)
      return use(typeof target === 'number' ? target : standard);
    const fd = this.open(target, flag, mode);
    try {
      return use(fd);
    } finally {
      this.close(fd);
    }
  }
}

/**
 * Parses `offset, length, position`, or an object with these fields. A null position means the current file position.
 */
function rangeOf(
  view: NodeJS.ArrayBufferView,
  rest: readonly unknown[],
): { buffer: Buffer; position: number | null } {
  const [first] = rest;
  const named = typeof first === 'object' && first !== null ? (first as Record<string, unknown>) : null;
  const [offset, length, position] = named ? [named['offset'], named['length'], named['position']] : rest;
  const start = Number(offset ?? 0);
  const buffer = bytesOf(view).subarray(start, typeof length === 'number' ? start + length : undefined);
  return { buffer, position: Number(position ?? -1) < 0 ? null : Number(position) };
}

function encodeName(name: string, options: NameOptions | undefined): string | Buffer {
  const encoding = (typeof options === 'string' ? options : options?.encoding) ?? 'utf8';
  return encoding === 'buffer' ? Buffer.from(name) : Buffer.from(name).toString(encoding);
}

function bitsOf(mode: unknown): number {
  return (typeof mode === 'string' ? parseInt(mode, 8) : Number(mode)) & 0o777;
}
