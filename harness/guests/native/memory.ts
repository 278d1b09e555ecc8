/** The memory of a stopped process. An address that is not mapped fails the current system call with EFAULT. */
import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import { closeSync, openSync, readFileSync, readSync } from 'node:fs';
import { message } from '../../contract/messages/index.ts';
import { Unsupported } from '../machine.ts';
import { has, longAt, type TimeFormat } from './bytes.ts';
import { errno, fail, refuseCall } from './errors.ts';
import { tracer } from './tracer.ts';
import { pageBytes } from './x64/layouts.ts';

export interface Mapping {
  readonly start: number;
  readonly end: number;
  /** Such as `rw-p`. */
  readonly permissions: string;
  readonly offset: number;
  /** The device and the inode. */
  readonly file: string;
  readonly name: string;
}

/** The program chooses lengths, and this process allocates them. */
const readBytesMax = 2 ** 26;
const pathBytesMax = 4096;
/** In the last byte of an entry of /proc/PID/pagemap. */
const presentOrSwapped = 0xc0;
/** A larger mapping is a sanitizer's shadow of the others. Merely listing its pages would take gigabytes. */
const fingerprintedBytesMax = 2 ** 36;

export class Memory {
  private readonly pid: number;

  constructor(pid: number) {
    this.pid = pid;
  }

  read(address: number, length: number): Buffer {
    if (length < 0) fail(errno.EINVAL);
    if (length > readBytesMax) refuseCall('write', `${length} bytes`);
    const bytes = Buffer.allocUnsafe(length);
    if (length > 0 && tracer.read(this.pid, address, bytes, length) !== length) fail(errno.EFAULT);
    return bytes;
  }

  /** Stops at the end of what is mapped. */
  readUpTo(address: number, length: number): Buffer {
    const bytes = Buffer.allocUnsafe(length);
    return bytes.subarray(0, Math.max(0, tracer.read(this.pid, address, bytes, length)));
  }

  write(address: number, bytes: Buffer): void {
    const { length } = bytes;
    if (length > 0 && tracer.write(this.pid, address, bytes, length) !== length) fail(errno.EFAULT);
  }

  /** For a result that the caller may decline with a null pointer. */
  writeOptional(address: number, bytes: Buffer): void {
    if (address !== 0) this.write(address, bytes);
  }

  int(address: number): number {
    return this.read(address, 4).readInt32LE();
  }

  long(address: number): number {
    return longAt(this.read(address, 8));
  }

  signalSet(address: number): bigint {
    return this.read(address, 8).readBigUInt64LE();
  }

  path(address: number): string {
    const bytes = this.readUpTo(address, pathBytesMax);
    const end = bytes.indexOf(0);
    if (end < 0) fail(bytes.length < pathBytesMax ? errno.EFAULT : errno.ENAMETOOLONG);
    if (!isUtf8(bytes.subarray(0, end))) throw new Unsupported(message('path-not-utf8'));
    return bytes.toString('utf8', 0, end);
  }

  /** A list that ends with a null pointer, such as `argv`. */
  strings(address: number): readonly string[] {
    const strings = [];
    for (let at = address; this.long(at) !== 0; at += 8) strings.push(this.path(this.long(at)));
    return strings;
  }

  /** A time less `offsetUs`, in nanoseconds. A null pointer means never. */
  timeNs(address: number, format: TimeFormat, offsetUs = 0): number {
    if (address === 0) return Infinity;
    const bytes = this.read(address, 16);
    const [seconds, fraction] = [longAt(bytes), longAt(bytes, 8)];
    if (seconds < 0 || fraction < 0 || fraction * format >= 1e9) fail(errno.EINVAL);
    // Nanoseconds since 1970 do not fit in a double.
    return (seconds * 1e6 - offsetUs) * 1000 + fraction * format;
  }

  mappings(): Mapping[] {
    const lines = readFileSync(`/proc/${this.pid}/maps`, 'utf8').matchAll(
      /^(\w+)-(\w+) (\S+) (\w+) (\S+ \d+) *(.*)/gm,
    );
    return [...lines].map(
      ([, start = '', end = '', permissions = '', offset = '', file = '', name = '']) => ({
        start: parseInt(start, 16),
        end: parseInt(end, 16),
        permissions,
        offset: parseInt(offset, 16),
        file,
        name,
      }),
    );
  }

  /** Without mapped files. */
  usedBytes(): number {
    const [, resident = 0, ofFiles = 0] = readFileSync(`/proc/${this.pid}/statm`, 'latin1')
      .split(' ')
      .map(Number);
    return (resident - ofFiles) * pageBytes;
  }

  /** A hash of all writable pages that have been touched. */
  fingerprint(): string {
    const hash = createHash('sha1');
    const pagemap = openSync(`/proc/${this.pid}/pagemap`, 'r');
    try {
      for (const { start, end, permissions } of this.mappings()) {
        if (!permissions.includes('w') || end - start > fingerprintedBytesMax) continue;
        const entries = Buffer.alloc((8 * (end - start)) / pageBytes);
        readSync(pagemap, entries, 0, entries.length, (8 * start) / pageBytes);
        for (let page = 0; 8 * page < entries.length; page++)
          if (has(entries[8 * page + 7]!, presentOrSwapped))
            hash.update(this.readUpTo(start + page * pageBytes, pageBytes));
      }
    } finally {
      closeSync(pagemap);
    }
    return hash.digest('hex');
  }
}
