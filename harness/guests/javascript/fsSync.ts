/** The synchronous functions of `node:fs`, on a node's virtual files. fs.ts derives the other forms from these. */
import { constants } from 'node:fs';
import { constants as system } from 'node:os';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { message } from '../../contract/messages/index.ts';
import { FileMeter } from '../fileLimits.ts';
import { VirtualFile, type Entry } from '../files.ts';
import type { Machine } from '../machine.ts';
import { direntOf, Stats, userId, type StatOptions } from './fileStats.ts';
import { pathOf } from './fsArguments.ts';
import { refuseArguments } from './unsupported.ts';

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
  EACCES: 'permission denied',
  EBADF: 'bad file descriptor',
  EIO: 'i/o error',
  ENOSPC: 'no space left on device',
} as const;

function fail(code: keyof typeof errorTexts, syscall: string, path?: string): never {
  const message = `${code}: ${errorTexts[code]}, ${syscall}${path === undefined ? '' : ` '${path}'`}`;
  throw Object.assign(new Error(message), { errno: -system.errno[code], code, syscall, path });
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
    ? Buffer.from(data, Buffer.isEncoding(encoding!) ? encoding : 'utf8')
    : Buffer.from(data.buffer, data.byteOffset, data.byteLength);

/** Each method is the function of the same name plus `Sync`. fs.ts binds them, and has their arguments checked. */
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
    if (flags < 0) refuseArguments(this.#machine, 'fs.open');
    const path = this.#resolve(given, 'open');
    if (/^\/(dev|proc)\//.test(path)) this.#machine.unsupported(`opening ${path}`);
    let entry = this.#machine.files().get(path);
    if (entry !== null && flags & O_EXCL) fail('EEXIST', 'open', path);
    if (entry === null && flags & O_CREAT) {
      this.#create(path, (entry = new VirtualFile()), 'open');
      if (permitted !== undefined && permitted !== null) entry.mode = bitsOf(permitted) & ~umask;
    }
    if (entry === null && this.#machine.files().hides(path))
      this.#machine.unsupported(message('read-outside', { path }).text);
    if (entry === null) this.#failAsMissing(path, 'open');
    if (entry === 'directory' && flags & (O_WRONLY | O_RDWR)) fail('EISDIR', 'open', path);
    if (entry !== 'directory' && flags & O_TRUNC) entry.truncate(0);
    this.#open.set(++this.#lastFd, { path, entry, flags, position: 0 });
    return this.#lastFd;
  }

  close(fd: number): void {
    if (!this.#open.delete(fd) && fd > 2) fail('EBADF', 'close');
  }

  read(fd: number, view: NodeJS.ArrayBufferView, ...rest: unknown[]): number {
    const [offset, length, at] = rangeOf(rest);
    const buffer = partOf(
      view,
      offset,
      length === undefined && typeof rest[0] !== 'number' ? null : length! | 0,
    );
    const position = positionOf(typeof at === 'bigint' ? Number(at) : at);
    const [open, content] = this.#readable(fd);
    const from = position ?? open.position;
    const count = from >= content.length ? 0 : content.copy(buffer, 0, from);
    if (position === null) open.position += count;
    return count;
  }

  write(fd: number, data: Data, ...rest: unknown[]): number {
    const [offset, length, given] = typeof data === 'string' ? [0, null, rest[0]] : rangeOf(rest);
    const buffer = partOf(bytesOf(data, rest[1] as BufferEncoding), offset, length);
    const position = positionOf(given);
    if (fd === 1 || fd === 2) {
      this.#machine.write(fd === 1 ? 'stdout' : 'stderr', buffer.toString());
      return buffer.length;
    }
    const [open, file] = this.#file(fd, 'write');
    if ((open.flags & (O_WRONLY | O_RDWR)) === 0) fail('EBADF', 'write');
    const at = open.flags & O_APPEND ? file.content.length : (position ?? open.position);
    this.#requireRoom(open.path, file, at + buffer.length);
    const call = at + buffer.length > file.content.length ? 'growth' : 'write';
    const error = this.#machine.diskErrorOf?.(call, basename(open.path));
    const count = error === 'short' ? buffer.length >> 1 : buffer.length;
    if (error === 'EIO') fail('EIO', 'write');
    if (error === 'ENOSPC' || (error === 'short' && count === 0)) fail('ENOSPC', 'write');
    file.write(buffer.subarray(0, count), at);
    if (position === null) open.position = at + count;
    if (open.flags & (O_SYNC | O_DSYNC)) this.fsync(fd);
    return count;
  }

  writev(fd: number, views: readonly NodeJS.ArrayBufferView[], position?: number): number {
    return this.write(fd, Buffer.concat(views.map((view) => bytesOf(view))), 0, null, position);
  }

  fsync(fd: number): void {
    this.#requirePower();
    const open = this.#open.get(fd);
    if (open?.entry === 'directory') return this.#machine.files().syncFolder(open.path);
    const [{ path }, file] = this.#file(fd, 'fsync');
    const { diskErrorOf } = this.#machine;
    if (!file.fsync(diskErrorOf && (() => diskErrorOf('sync', basename(path)) !== undefined)))
      fail('EIO', 'fsync');
  }

  /** Returns the end of a sync that starts now. Closing the descriptor meanwhile does not disturb it. */
  startSync(fd: number): () => void {
    const open = this.#open.get(fd);
    const file = open?.entry === 'directory' ? undefined : this.#file(fd, 'fsync')[1];
    return () => {
      this.#requirePower();
      if (file === undefined) this.#machine.files().syncFolder(open!.path);
      else file.fsync();
    };
  }

  fdatasync(fd: number): void {
    this.fsync(fd);
  }

  ftruncate(fd: number, size = 0): void {
    const [{ path }, file] = this.#file(fd, 'ftruncate');
    this.#requireRoom(path, file, size);
    file.truncate(Math.max(0, size));
  }

  fstat(fd: number, options?: StatOptions): object {
    if (fd >= 0 && fd <= 2) this.#machine.unsupported(`fs.fstat(${fd})`);
    const { path, entry } = this.#open.get(fd) ?? fail('EBADF', 'fstat');
    return new Stats(path, entry, this.#machine, options);
  }

  readFile(target: Path | number, options?: Options): Buffer | string {
    const { encoding, flag = 'r' } = optionsOf(options);
    return this.#using(target, flag, (fd) => {
      const [open, content] = this.#readable(fd);
      const bytes = Buffer.from(content.subarray(open.position));
      open.position += bytes.length;
      return encoding ? bytes.toString(encoding) : bytes;
    });
  }

  writeFile(target: Path | number, data: Data, options?: Options): void {
    const { encoding, flag, flush, mode } = optionsOf(options);
    this.#using(
      target,
      flag || 'w',
      (fd) => {
        let rest = bytesOf(data, encoding);
        do rest = rest.subarray(this.write(fd, rest));
        while (rest.length > 0);
        if (flush === true) this.fsync(fd);
      },
      mode,
    );
  }

  appendFile(target: Path | number, data: Data, options?: Options): void {
    this.writeFile(target, data, { ...optionsOf(options), flag: optionsOf(options).flag || 'a' });
  }

  copyFile(from: Path, to: Path, mode = 0): void {
    this.writeFile(to, this.readFile(from), { flag: mode & constants.COPYFILE_EXCL ? 'wx' : 'w' });
  }

  truncate(path: Path, size = 0): void {
    this.#using(path, 'r+', (fd) => this.ftruncate(fd, size));
  }

  access(given: Path, mode = 0): void {
    const [path, entry] = this.#existing(given, 'access');
    if (mode & constants.X_OK && entry !== 'directory' && !((entry.mode ?? 0o644) & 0o100))
      fail('EACCES', 'access', path);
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

  exists(given: Path): boolean {
    const path = orElse(() => pathOf(given), null);
    const entry = path ? this.#machine.files().get(this.#resolve(`${path}/.`, 'access')) : null;
    return entry === 'directory' || (entry !== null && !path!.endsWith('/'));
  }

  realpath(path: Path, options?: NameOptions): string | Buffer {
    return encodeName(this.#existing((pathOf(path) ?? String(path)) || '.', 'realpath')[0], options);
  }

  stat(path: Path, options?: StatOptions): object | undefined {
    if (options?.throwIfNoEntry === false && this.#isAbsent(path)) return undefined;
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

  mkdir(given: Path, options?: { recursive?: boolean }): string | undefined {
    const path = this.#resolve(given, 'mkdir');
    const entry = this.#machine.files().get(path);
    if (entry !== null && (entry !== 'directory' || options?.recursive !== true))
      fail('EEXIST', 'mkdir', path);
    if (options?.recursive !== true) this.#create(path, 'directory', 'mkdir');
    if (options?.recursive !== true || entry !== null) return undefined;
    const first = this.#firstMissing(path, 'mkdir');
    this.#machine.files().makeDirectories(path);
    return first;
  }

  rename(from: Path, to: Path): void {
    this.#requirePower();
    const [path, entry] = this.#existing(from, 'rename');
    if (entry === 'directory') this.#machine.unsupported(message('rename-directory').text);
    const target = this.#resolve(to, 'rename');
    if (target === path) return;
    if (this.#machine.files().get(target) === 'directory')
      fail(path.startsWith(target + sep) ? 'ENOTEMPTY' : 'EISDIR', 'rename', path);
    this.#create(target, entry, 'rename');
    this.#machine.files().set(path, null, this.#machine.syncsFolders);
  }

  unlink(given: Path): void {
    const [path, entry] = this.#existing(given, 'unlink');
    if (entry === 'directory') fail('EISDIR', 'unlink', path);
    this.#machine.files().set(path, null, this.#machine.syncsFolders);
  }

  rmdir(given: Path): void {
    const [path] = this.#existing(given, 'rmdir');
    if (this.readdir(path).length > 0) fail('ENOTEMPTY', 'rmdir', path);
    this.#machine.files().set(path, null, this.#machine.syncsFolders);
  }

  rm(given: Path, { force = false, recursive = false } = {}): void {
    if (force && this.#isAbsent(given)) return;
    const [path, entry] = this.#existing(given, 'rm');
    if (entry !== 'directory') return this.unlink(path);
    if (!recursive) {
      const error = new Error(`Path is a directory: rm returned EISDIR (is a directory) ${path}`);
      throw Object.assign(error, { name: 'SystemError', code: 'ERR_FS_EISDIR', errno: system.errno.EISDIR });
    }
    for (const name of this.#machine.files().list(path)) this.rm(join(path, name), { recursive });
    this.rmdir(path);
  }

  #resolve(given: Path, syscall: string): string {
    const name = pathOf(given) || fail('ENOENT', syscall, '');
    const path = resolve(this.#machine.workingDirectory, this.#machine.subfolder ?? '.', name);
    // Each system call has its own error for a file that is named like a folder.
    if (name.endsWith('/') && this.#machine.files().get(path) instanceof VirtualFile)
      refuseArguments(this.#machine, `fs.${syscall}`);
    return path;
  }

  /** The outermost part of a path that does not exist. Fails if that would be inside a file. */
  #firstMissing(path: string, syscall: string): string {
    const parent = dirname(path) === path ? 'directory' : this.#machine.files().get(dirname(path));
    if (parent === null) return this.#firstMissing(dirname(path), syscall);
    return parent === 'directory' ? path : fail('ENOTDIR', syscall, path);
  }

  /** For calls that pass over a missing file. They do not agree on one that would be inside a file. */
  #isAbsent(given: Path): boolean {
    if (this.exists(given)) return false;
    const name = pathOf(given);
    if (name && orElse(() => this.#firstMissing(this.#resolve(name, ''), ''), null) === null)
      refuseArguments(this.#machine, 'fs');
    return true;
  }

  #failAsMissing(path: string, syscall: string): never {
    this.#firstMissing(path, syscall);
    fail('ENOENT', syscall, path);
  }

  #existing(given: Path, syscall: string): readonly [string, Entry] {
    const path = this.#resolve(given, syscall);
    return [path, this.#machine.files().get(path) ?? this.#failAsMissing(path, syscall)];
  }

  #create(path: string, entry: Entry, syscall: string): void {
    const files = this.#machine.files();
    if (files.get(dirname(path)) !== 'directory') this.#failAsMissing(path, syscall);
    files.set(path, entry, this.#machine.syncsFolders);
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

  #readable(fd: number): readonly [OpenFile, Buffer] {
    const [open, { history, content }] = this.#file(fd, 'read');
    if (history && this.#machine.diskErrorOf?.('read', basename(open.path))) fail('EIO', 'read');
    return [open, content];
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

type Range = readonly [offset?: number | null, length?: number | null, position?: unknown];

/** Parses `offset, length, position`, or an object with these fields. */
function rangeOf(rest: readonly unknown[]): Range {
  if (typeof rest[0] !== 'object') return rest as Range;
  const { offset, length, position } = (rest[0] ?? {}) as Record<string, number>;
  return [offset, length, position] as Range;
}

function partOf(view: NodeJS.ArrayBufferView, offset: Range[0], length: Range[1]): Buffer {
  return bytesOf(view)
    .subarray(offset ?? 0)
    .subarray(0, typeof length === 'number' ? length : undefined);
}

/** Null means the file's current position. */
function positionOf(given: unknown): number | null {
  return Number.isSafeInteger(given) && (given as number) >= 0 ? (given as number) : null;
}

function encodeName(name: string, options: NameOptions | undefined): string | Buffer {
  const encoding = (typeof options === 'string' ? options : options?.encoding) || 'utf8';
  return encoding === 'buffer' ? Buffer.from(name) : Buffer.from(name).toString(encoding);
}

function bitsOf(mode: unknown): number {
  return (typeof mode === 'string' ? parseInt(mode, 8) : Number(mode)) & 0o777;
}
