/**
 * The bytes of a file, in order, as UTF-8: the only I/O of the readers. Files packed by gzip are unpacked; standard input
 * and pipes, which can be read only once, are copied to a temporary file first.
 */
import { closeSync, fstatSync, mkdtempSync, openSync, readSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { constants, gunzipSync } from 'node:zlib';
import { messageOf, UsageError } from '../../contract/exit.ts';
import type { ByteSource } from './byteWindow.ts';
import { asUtf8, peeked } from './utf8.ts';

/** Told after every piece of a file: how much of it was read so far. */
export type OnBytes = (bytes: number) => void;

/** How standard input is named. */
export const standardInput = '-';

const headBytes = 1 << 16;
/** Histories compress about 20 times. Decompression is synchronous, in memory, and cannot be interrupted. */
const expansionMax = 200;
const [unpackedMegabytesMin, unpackedMegabytesMax] = [64, 1024];

/** Opens a file for as long as `use` runs. Throws UsageError if it cannot be read. */
export function withBytesOf<T>(file: string, use: (source: ByteSource) => T, onBytes?: OnBytes): T {
  return withPacked(file, (packed) => {
    const source = asUtf8(unpacked(file, packed));
    let total = 0;
    return use((into) => {
      const count = source(into);
      onBytes?.((total += count));
      return count;
    });
  });
}

/** The first bytes of a file, as Latin-1 text: what tells formats apart is ASCII. */
export function headOf(file: string, bytes = 4096): string {
  return withPacked(file, (packed) => {
    const { head } = peeked(packed, headBytes);
    refuseOtherPacking(file, head);
    const source = asUtf8(sourceOf(isGzip(head) ? gunzipped(file, head, constants.Z_SYNC_FLUSH) : head));
    return peeked(source, bytes).head.toString('latin1');
  });
}

function withPacked<T>(file: string, use: (source: ByteSource) => T): T {
  const { fd, isCopy } = orRefused(file, () => opened(file));
  let at = 0;
  try {
    return use((into) => {
      const count = orRefused(file, () => readSync(fd, into, 0, into.length, at));
      at += count;
      return count;
    });
  } finally {
    if (!isCopy) closeSync(fd);
  }
}

/** Other packed files, by how they begin, and what to do. */
const packedOtherwise: readonly (readonly [magic: string, what: string])[] = [
  ['PK\x03\x04', 'a zip archive or a spreadsheet; extract it or save it as CSV'],
  ['(\xb5/\xfd', 'compressed with zstd; decompress it with zstd -d'],
  ['\xfd7zX', 'compressed with xz; decompress it with xz -d'],
  ['BZh', 'compressed with bzip2; decompress it with bzip2 -d'],
];

function unpacked(file: string, packed: ByteSource): ByteSource {
  const { head, source } = peeked(packed, 4);
  refuseOtherPacking(file, head);
  return isGzip(head) ? sourceOf(gunzipped(file, wholeOf(source))) : source;
}

function refuseOtherPacking(file: string, head: Buffer): void {
  const start = head.toString('latin1', 0, 4);
  for (const [magic, what] of packedOtherwise)
    if (start.startsWith(magic)) throw new UsageError(`${file} is ${what}`);
}

function isGzip(head: Buffer): boolean {
  return head[0] === 0x1f && head[1] === 0x8b;
}

function gunzipped(file: string, bytes: Buffer, finishFlush?: number): Buffer {
  const expected = Math.ceil((expansionMax * bytes.length) / 2 ** 20);
  const megabytes = Math.min(unpackedMegabytesMax, Math.max(unpackedMegabytesMin, expected));
  try {
    return gunzipSync(bytes, {
      maxOutputLength: megabytes * 2 ** 20,
      chunkSize: headBytes,
      ...(finishFlush === undefined ? {} : { finishFlush }),
    });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE')
      throw new UsageError(
        `${file} decompresses to more than ${megabytes} MB, the limit for a gzip file of its size; if it is a history, run gunzip on it first`,
      );
    throw new UsageError(`${file} is a corrupt gzip file: ${messageOf(error)}`);
  }
}

function sourceOf(bytes: Buffer): ByteSource {
  let at = 0;
  return (into) => {
    const count = bytes.copy(into, 0, at);
    at += count;
    return count;
  };
}

function wholeOf(source: ByteSource): Buffer {
  const pieces: Buffer[] = [];
  for (;;) {
    const piece = Buffer.allocUnsafe(1 << 20);
    const count = source(piece);
    if (count === 0) return Buffer.concat(pieces);
    pieces.push(piece.subarray(0, count));
  }
}

/** Copies of what can be read only once, by its name; they live as long as the process. */
const copies = new Map<string, number>();

function opened(file: string): { readonly fd: number; readonly isCopy: boolean } {
  const known = copies.get(file);
  if (known !== undefined) return { fd: known, isCopy: true };
  const fd = file === standardInput ? 0 : openSync(file, 'r');
  if (fd !== 0 && !fstatSync(fd).isFIFO()) return { fd, isCopy: false };
  const copy = copyOf(fd);
  copies.set(file, copy);
  return { fd: copy, isCopy: true };
}

/** A file without a name, which is gone with the process. */
function copyOf(fd: number): number {
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-input-'));
  const copy = openSync(join(folder, 'bytes'), 'w+');
  rmSync(folder, { recursive: true });
  const piece = Buffer.allocUnsafe(1 << 20);
  for (let count = -1; count !== 0;) {
    count = readWaiting(fd, piece);
    for (let written = 0; written < count;) written += writeSync(copy, piece, written, count - written);
  }
  return copy;
}

/** Whoever writes to a pipe may have made it one that does not wait. */
function readWaiting(fd: number, piece: Buffer): number {
  for (;;) {
    try {
      return readSync(fd, piece);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
  }
}

function orRefused<T>(file: string, access: () => T): T {
  try {
    return access();
  } catch (error) {
    throw new UsageError(`${file} cannot be read: ${messageOf(error)}`);
  }
}
