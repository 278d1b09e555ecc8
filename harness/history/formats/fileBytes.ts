/**
 * Streams a file as UTF-8. This is the only I/O in the readers. Gzip files are decompressed. Standard input and pipes
 * can be read only once, so they are first copied to a temporary file.
 */
import { closeSync, fstatSync, mkdtempSync, openSync, readSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { constants, gunzipSync } from 'node:zlib';
import { messageOf, UsageError } from '../../contract/exit.ts';
import type { ByteSource } from './byteWindow.ts';
import { asUtf8, peeked, sourceOf } from './utf8.ts';

/** Called after each chunk with the total number of bytes read. */
export type OnBytes = (bytes: number) => void;

/** The file name that means standard input. */
export const standardInput = '-';

const headBytes = 1 << 16;
/** Histories compress about 20 times. Decompression is synchronous, in memory, and cannot be interrupted. */
const expansionMax = 200;
const [decompressedMegabytesMin, decompressedMegabytesMax] = [64, 1024];

/** Keeps a file open while `use` runs. Throws UsageError if it cannot be read. */
export function withBytesOf<T>(file: string, use: (source: ByteSource) => T, onBytes?: OnBytes): T {
  return withRawBytes(file, (raw) => {
    const source = asUtf8(decompressed(file, raw));
    let total = 0;
    return use((into) => {
      const count = source(into);
      onBytes?.((total += count));
      return count;
    });
  });
}

/** The first bytes of a file, decoded as Latin-1. Format detection needs only ASCII. */
export function headOf(file: string, bytes = 4096): string {
  return withRawBytes(file, (raw) => {
    const { head } = peeked(raw, headBytes);
    rejectUnsupportedArchive(file, head);
    const source = asUtf8(sourceOf(isGzip(head) ? gunzipped(file, head, constants.Z_SYNC_FLUSH) : head));
    return peeked(source, bytes).head.toString('latin1');
  });
}

function withRawBytes<T>(file: string, use: (source: ByteSource) => T): T {
  const { fd, isCopy } = orUsageError(file, () => opened(file));
  let at = 0;
  try {
    return use((into) => {
      const count = orUsageError(file, () => readSync(fd, into, 0, into.length, at));
      at += count;
      return count;
    });
  } finally {
    if (!isCopy) closeSync(fd);
  }
}

/** The magic numbers of unsupported archive formats, with advice for each. */
const unsupportedArchives: readonly (readonly [magic: string, what: string])[] = [
  ['PK\x03\x04', 'a zip archive or a spreadsheet; extract it or save it as CSV'],
  ['(\xb5/\xfd', 'compressed with zstd; decompress it with zstd -d'],
  ['\xfd7zX', 'compressed with xz; decompress it with xz -d'],
  ['BZh', 'compressed with bzip2; decompress it with bzip2 -d'],
];

function decompressed(file: string, raw: ByteSource): ByteSource {
  const { head, source } = peeked(raw, 4);
  rejectUnsupportedArchive(file, head);
  return isGzip(head) ? sourceOf(gunzipped(file, readAll(source))) : source;
}

function rejectUnsupportedArchive(file: string, head: Buffer): void {
  const start = head.toString('latin1', 0, 4);
  for (const [magic, what] of unsupportedArchives)
    if (start.startsWith(magic)) throw new UsageError(`${file} is ${what}`);
}

function isGzip(head: Buffer): boolean {
  return head[0] === 0x1f && head[1] === 0x8b;
}

function gunzipped(file: string, bytes: Buffer, finishFlush?: number): Buffer {
  const expected = Math.ceil((expansionMax * bytes.length) / 2 ** 20);
  const megabytes = Math.min(decompressedMegabytesMax, Math.max(decompressedMegabytesMin, expected));
  try {
    return gunzipSync(bytes, {
      maxOutputLength: megabytes * 2 ** 20,
      chunkSize: headBytes,
      ...(finishFlush === undefined ? {} : { finishFlush }),
    });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE')
      throw new UsageError(
        `${file} decompresses to more than ${megabytes} MB, which is suspiciously large for its compressed size; if you trust the file, run gunzip on it first`,
      );
    throw new UsageError(`${file} is a corrupt gzip file: ${messageOf(error)}`);
  }
}

function readAll(source: ByteSource): Buffer {
  const chunks: Buffer[] = [];
  for (;;) {
    const chunk = Buffer.allocUnsafe(1 << 20);
    const count = source(chunk);
    if (count === 0) return Buffer.concat(chunks);
    chunks.push(chunk.subarray(0, count));
  }
}

/** Copies of read-once inputs, by name. They last until the process exits. */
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

/** Copies the input to an unlinked temporary file, which disappears when the process exits. */
function copyOf(fd: number): number {
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-input-'));
  const copy = openSync(join(folder, 'bytes'), 'w+');
  rmSync(folder, { recursive: true });
  const chunk = Buffer.allocUnsafe(1 << 20);
  for (let count = -1; count !== 0;) {
    count = readBlocking(fd, chunk);
    for (let written = 0; written < count;) written += writeSync(copy, chunk, written, count - written);
  }
  return copy;
}

/** Retries on EAGAIN, because the writer may have made the pipe non-blocking. */
function readBlocking(fd: number, chunk: Buffer): number {
  for (;;) {
    try {
      return readSync(fd, chunk);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
  }
}

function orUsageError<T>(file: string, access: () => T): T {
  try {
    return access();
  } catch (error) {
    throw new UsageError(`${file} cannot be read: ${messageOf(error)}`);
  }
}
