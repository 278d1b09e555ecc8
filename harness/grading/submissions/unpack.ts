/** Unpacks an untrusted archive, with size limits and without writing outside the target folder. */
import { isUtf8 } from 'node:buffer';
import { createWriteStream, existsSync, mkdirSync, symlinkSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { extract, list, type ReadEntry } from 'tar';
import { getFileNameLowLevel, openPromise, validateFileName, type Entry, type ZipFile } from 'yauzl';
import { CodedError, UsageError } from '../../contract/exit.ts';
import { message, phraseOfError } from '../../contract/messages/index.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import { isMachineError } from '../machineFailure.ts';

const filesMax = 100_000;
const bytesMax = 2 * 1024 ** 3;

export class BadArchive extends CodedError {
  override name = 'BadArchive';
}

/** A valid archive that only other programs can unpack. That is not the student's mistake. */
export class UnsupportedArchive extends UsageError {
  override name = 'UnsupportedArchive';
}

/** Enforces the limits on the declared sizes, before each entry is written. */
export class Limits {
  private files = 0;
  private bytes = 0;

  add(size: number): void {
    this.files += 1;
    this.bytes += size;
    if (this.files > filesMax || this.bytes > bytesMax)
      throw new BadArchive(message('archive-too-large', { filesMax }));
  }
}

interface Link {
  readonly path: string;
  readonly target: string;
}

/**
 * Archives that share `limits` count as one. Throws BadArchive, UnsupportedArchive, or the system's error if the machine
 * is at fault.
 */
export async function unpack(archive: string, into: string, limits: Limits = new Limits()): Promise<void> {
  if (!/\.(zip|tar|tar\.gz|tgz)$/i.test(archive)) throw new BadArchive(message('archive-format'));
  mkdirSync(into, { recursive: true });
  try {
    makeLinks(into, await (/\.zip$/i.test(archive) ? unpackZip : unpackTar)(archive, into, limits));
  } catch (error) {
    throw error instanceof CodedError || isMachineError(error)
      ? error
      : new BadArchive(message('cannot-unpack', { error: phraseOfError(error) }));
  }
}

/** Gzip compresses at most 1,032 to 1, so even a file of zeros passes. `Limits` bounds what is written. */
const tarOptions = { strict: true, maxDecompressionRatio: 1100 };

const extractedTypes = ['File', 'OldFile', 'ContiguousFile', 'Directory'];

/** Returns the symbolic links, which are created after all files are written. */
async function unpackTar(archive: string, into: string, limits: Limits): Promise<readonly Link[]> {
  /** The files and symbolic links so far, by path. A hard link is the same as the path that it names. */
  const contents = new Map<string, Pick<ReadEntry, 'type' | 'size' | 'linkpath'>>();
  const failures: unknown[] = [];

  function shouldExtract(entry: ReadEntry): boolean {
    // The library would skip it, and the program would be graded without it.
    if (entry.type === 'SparseFile')
      throw new UnsupportedArchive(
        message('sparse-file', { archive: basename(archive), name: basename(entry.path) }),
      );
    const path = resolve(into, entry.path);
    const source = entry.type === 'Link' ? resolve(into, entry.linkpath ?? '') : undefined;
    const content = source === undefined ? entry : contents.get(source);
    if (content === undefined) throw new BadArchive(message('invalid-link', { name: entry.path }));
    const { type, size, linkpath = '' } = content;
    // A hard link counts with the size of its file, since each copy of the submission needs that space.
    limits.add(size);
    if (type === 'Directory') contents.delete(path);
    else contents.set(path, { type, size, linkpath });
    // GNU tar links a file to itself if its command line names it twice.
    return source !== path && extractedTypes.includes(type);
  }

  await extract({
    file: archive,
    cwd: into,
    ...tarOptions,
    preserveOwner: false,
    filter: (_, entry) => {
      try {
        return failures.length === 0 && shouldExtract(entry);
      } catch (error) {
        // Thrown from here, it would end the whole process.
        failures.push(error);
        return false;
      }
    },
  }).catch((error: unknown) => failures.push(error));
  if (failures.length > 0) throw failures[0];

  return [...contents]
    .filter(([, { type }]) => type === 'SymbolicLink')
    .map(([path, { linkpath = '' }]) => ({ path, target: linkpath }));
}

const zipOptions = { lazyEntries: true, decodeStrings: false };
const utf8Flag = 0x800;

/**
 * macOS writes UTF-8 names without setting the UTF-8 flag, and decomposes accents, whereas source code uses the
 * composed form.
 */
function nameOf({ generalPurposeBitFlag, fileNameRaw, extraFields }: Entry): string {
  const flags = generalPurposeBitFlag | (isUtf8(fileNameRaw) ? utf8Flag : 0);
  const name = getFileNameLowLevel(flags, fileNameRaw, extraFields, false).normalize('NFC');
  const problem = validateFileName(name);
  if (problem !== null) throw new Error(problem);
  return name;
}

/** The paths in an archive, without unpacking it. Stops collecting at the limit on files. */
export async function pathsInArchive(archive: string): Promise<readonly string[]> {
  const paths: string[] = [];
  const add = (path: string): void => {
    if (paths.length < filesMax) paths.push(path);
  };
  if (!/\.zip$/i.test(archive)) {
    await list({ file: archive, ...tarOptions, onEntry: ({ path }) => add(path) });
    return paths;
  }
  const zip = await openPromise(archive, zipOptions);
  try {
    for await (const entry of zip.eachEntry()) add(nameOf(entry));
  } finally {
    zip.close();
  }
  return paths;
}

async function unpackZip(archive: string, into: string, limits: Limits): Promise<readonly Link[]> {
  const links: Link[] = [];
  const zip = await openPromise(archive, zipOptions);
  try {
    for await (const entry of zip.eachEntry()) {
      limits.add(entry.uncompressedSize);
      if (kindOf(entry) === kinds.link) links.push(await linkIn(zip, entry));
      else await unpackEntry(zip, entry, into);
    }
  } finally {
    zip.close();
  }
  return links;
}

/** Unix file types. The type is 0 in archives from other systems. */
const kinds = { file: 0o100000, link: 0o120000 } as const;
const linkBytesMax = 4096;

function modeOf({ externalFileAttributes }: Entry): number {
  return externalFileAttributes >>> 16;
}

function kindOf(entry: Entry): number {
  return modeOf(entry) & 0o170000;
}

/** A zip stores the target of a link as its content. */
async function linkIn(zip: ZipFile, entry: Entry): Promise<Link> {
  if (entry.uncompressedSize > linkBytesMax)
    throw new BadArchive(message('invalid-link', { name: nameOf(entry) }));
  return { path: nameOf(entry), target: await text(await zip.openReadStreamPromise(entry)) };
}

/** `nameOf` rejects names outside the folder, and yauzl enforces the declared size. */
async function unpackEntry(zip: ZipFile, entry: Entry, into: string): Promise<void> {
  const name = nameOf(entry);
  const path = join(into, name);
  if (name.endsWith('/')) return void mkdirSync(path, { recursive: true });
  if (![0, kinds.file].includes(kindOf(entry))) return;
  mkdirSync(dirname(path), { recursive: true });
  const content = await zip.openReadStreamPromise(entry);
  await pipeline(content, createWriteStream(path, { mode: (modeOf(entry) & 0o777) | 0o600 }));
}

/**
 * Link targets are kept, since a virtual environment links to the system Python; contentHash.ts validates them.
 * All parent folders are created before the first link, so nothing can be written through a link.
 */
function makeLinks(into: string, links: readonly Link[]): void {
  const inside = links
    .map(({ path, target }) => ({ path: resolve(into, path), target }))
    .filter(({ path, target }) => target !== '' && contains(into, path));
  for (const { path } of inside) mkdirSync(dirname(path), { recursive: true });
  for (const { path, target } of inside) if (!existsSync(path)) symlinkSync(target, path);
}
