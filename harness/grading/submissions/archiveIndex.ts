/** Lists an untrusted archive without writing anything. Reading ends at the first entry beyond the limits. */
import { isUtf8 } from 'node:buffer';
import { createReadStream, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { TarReader, zlibCodecs } from 'tar';
import { getFileNameLowLevel, openPromise, validateFileName, type Entry } from 'yauzl';
import { orElse } from '../../base/orElse.ts';
import { CodedError } from '../../contract/exit.ts';
import { message, phraseOfError } from '../../contract/messages/index.ts';
import { isMachineError } from '../machineFailure.ts';
import { BadFiles, bytesMax, filesMax, Limits, stopIfAborted, TooLarge } from './limits.ts';

export interface ArchiveIndex {
  /** As far as they could be read. */
  readonly paths: readonly string[];
  /** Why the list ends early: BadFiles, or the system's error if the machine is at fault. */
  readonly failure?: Error;
  /** Whether its end was seen. A tar archive that is cut between two entries shows no other damage. */
  readonly isWhole: boolean;
}

export interface Reading {
  /** Archives that share them count as one. */
  readonly limits?: Limits | undefined;
  readonly signal?: AbortSignal | undefined;
}

type AddEntry = (path: string, size: number) => void;

/** Archives that are too large by themselves, by path and time of change. To find that out can take 2 GiB of decompression. */
const tooLarge = new Map<string, ArchiveIndex>();

/** Throws only Interrupted. */
export async function indexOf(archive: string, reading: Reading): Promise<ArchiveIndex> {
  const key = `${archive}\0${orElse(() => statSync(archive).ctimeMs, 0)}`;
  const index = tooLarge.get(key) ?? (await readIndex(archive, reading));
  if (reading.limits === undefined && index.failure instanceof TooLarge) tooLarge.set(key, index);
  return index;
}

async function readIndex(archive: string, { limits = new Limits(), signal }: Reading): Promise<ArchiveIndex> {
  const paths: string[] = [];
  const add: AddEntry = (path, size) => {
    stopIfAborted(signal);
    paths.push(path);
    limits.add(size);
  };
  try {
    if (!isZip(archive)) return { paths, isWhole: await listTar(archive, add, signal) };
    await listZip(archive, add);
    return { paths, isWhole: true };
  } catch (error) {
    stopIfAborted(signal);
    const known = isZip(archive) && paths.length === 0 ? await firstPathInZip(archive) : paths;
    return { paths: known, failure: failureOf(error), isWhole: false };
  }
}

/** Any error of a library is the archive's fault, unless it is the machine's. */
export function failureOf(error: unknown): Error {
  return error instanceof CodedError || isMachineError(error)
    ? (error as Error)
    : new BadFiles(message('cannot-unpack', { error: phraseOfError(error) }));
}

export function isZip(archive: string): boolean {
  return /\.zip$/i.test(archive);
}

/** Gzip compresses at most 1,032 to 1, so even a file of zeros passes. `Limits` bounds what is read. */
export const tarOptions = { strict: true, maxDecompressionRatio: 1100 };

/** Opens the file only once it is read, so that a failure to do so has a listener. */
export async function* bytesOf(file: string, signal?: AbortSignal): AsyncGenerator<Buffer> {
  yield* createReadStream(file, { signal });
}

const tarBlockBytes = 512;
/** Allows for each file's headers and padding. It bounds the entries that the library skips without reporting them. */
const tarBytesMax = bytesMax + filesMax * 8 * tarBlockBytes;

/** Returns whether the empty block that marks the end follows the last entry. */
async function listTar(archive: string, add: AddEntry, signal: AbortSignal | undefined): Promise<boolean> {
  const sizes = new Map<string, number>();
  const reader = new TarReader(bytesOf(archive), { ...tarOptions, codecs: zlibCodecs() });
  try {
    for (let entry = reader.poll(); entry !== null; entry = reader.poll()) {
      if (entry === undefined) {
        stopIfAborted(signal);
        if (reader.parser.offset > tarBytesMax) throw new TooLarge();
        await reader.fill();
        continue;
      }
      const { type, path, linkpath = '' } = entry;
      // A hard link counts with the size of its file, since each copy of the submission needs that space.
      const size = type === 'Link' ? (sizes.get(resolve('/', linkpath)) ?? 0) : entry.size;
      sizes.set(resolve('/', path), size);
      add(path, size);
    }
    return reader.parser.offset === reader.parser.position + tarBlockBytes;
  } finally {
    await reader.return();
  }
}

export const zipOptions = { lazyEntries: true, decodeStrings: false };
const utf8Flag = 0x800;

async function listZip(archive: string, add: AddEntry): Promise<void> {
  const zip = await openPromise(archive, zipOptions);
  try {
    if (zip.entryCount > filesMax) throw new TooLarge();
    for await (const entry of zip.eachEntry()) add(nameOf(entry), entry.uncompressedSize);
  } finally {
    zip.close();
  }
}

/**
 * macOS writes UTF-8 names without setting the UTF-8 flag, and decomposes accents, whereas source code uses the
 * composed form.
 */
export function nameOf({ generalPurposeBitFlag, fileNameRaw, extraFields }: Entry): string {
  const flags = generalPurposeBitFlag | (isUtf8(fileNameRaw) ? utf8Flag : 0);
  const name = getFileNameLowLevel(flags, fileNameRaw, extraFields, false).normalize('NFC');
  const problem = validateFileName(name);
  if (problem !== null) throw new Error(problem);
  return name;
}

/** The header before each file of a zip. The numbers are offsets in bytes. */
const localHeader = { signature: 'PK\x03\x04', nameLength: 26, name: 30 } as const;

/** A zip's list of files is at its end, but even one that is cut short starts with the path of its first file. */
async function firstPathInZip(archive: string): Promise<readonly string[]> {
  const { signature, nameLength, name } = localHeader;
  const start = await buffer(createReadStream(archive, { end: name + 0xffff })).catch(() => Buffer.alloc(0));
  if (start.length < name || start.toString('latin1', 0, signature.length) !== signature) return [];
  return [start.toString('utf8', name, name + start.readUInt16LE(nameLength))];
}
