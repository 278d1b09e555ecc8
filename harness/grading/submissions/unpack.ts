/** Unpacks an untrusted archive, with size limits and without writing outside the target folder. */
import { createWriteStream, existsSync, mkdirSync, symlinkSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { extract, type ReadEntry } from 'tar';
import { openPromise, type Entry, type ZipFile } from 'yauzl';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import {
  bytesOf,
  failureOf,
  indexOf,
  isZip,
  nameOf,
  tarOptions,
  zipOptions,
  type Reading,
} from './archiveIndex.ts';
import { BadFiles, stopIfAborted } from './limits.ts';

/** A valid archive that only other programs can unpack. That is not the student's mistake. */
export class UnsupportedArchive extends UsageError {
  override name = 'UnsupportedArchive';
}

interface Link {
  readonly path: string;
  readonly target: string;
}

/**
 * Writes nothing unless the whole list of files is within the limits. Throws BadFiles, UnsupportedArchive, Interrupted, or
 * the system's error if the machine is at fault.
 */
export async function unpack(archive: string, into: string, reading: Reading = {}): Promise<void> {
  if (!/\.(zip|tar|tar\.gz|tgz)$/i.test(archive)) throw new BadFiles(message('archive-format'));
  const { failure } = await indexOf(archive, reading);
  if (failure !== undefined) throw failure;
  mkdirSync(into, { recursive: true });
  try {
    makeLinks(into, await (isZip(archive) ? unpackZip : unpackTar)(archive, into, reading.signal));
  } catch (error) {
    stopIfAborted(reading.signal);
    throw failureOf(error);
  }
}

const extractedTypes = ['File', 'OldFile', 'ContiguousFile', 'Directory'];

/** Returns the symbolic links, which are created after all files are written. */
async function unpackTar(archive: string, into: string, signal?: AbortSignal): Promise<readonly Link[]> {
  /** The files and symbolic links so far, by path. A hard link is the same as the path that it names. */
  const contents = new Map<string, Pick<ReadEntry, 'type' | 'linkpath'>>();

  function shouldExtract(entry: ReadEntry): boolean {
    stopIfAborted(signal);
    // The library would skip it, and the program would be graded without it.
    if (entry.type === 'SparseFile')
      throw new UnsupportedArchive(
        message('sparse-file', { archive: basename(archive), name: basename(entry.path) }),
      );
    const path = resolve(into, entry.path);
    const source = entry.type === 'Link' ? resolve(into, entry.linkpath ?? '') : undefined;
    const content = source === undefined ? entry : contents.get(source);
    if (content === undefined) throw new BadFiles(message('invalid-link', { name: entry.path }));
    const { type, linkpath = '' } = content;
    if (type === 'Directory') contents.delete(path);
    else contents.set(path, { type, linkpath });
    // GNU tar links a file to itself if its command line names it twice.
    return source !== path && extractedTypes.includes(type);
  }

  await extract({
    input: bytesOf(archive, signal),
    cwd: into,
    ...tarOptions,
    preserveOwner: false,
    filter: (_, entry) => shouldExtract(entry),
  });

  return [...contents]
    .filter(([, { type }]) => type === 'SymbolicLink')
    .map(([path, { linkpath = '' }]) => ({ path, target: linkpath }));
}

async function unpackZip(archive: string, into: string, signal?: AbortSignal): Promise<readonly Link[]> {
  const links: Link[] = [];
  const zip = await openPromise(archive, zipOptions);
  try {
    for await (const entry of zip.eachEntry()) {
      stopIfAborted(signal);
      if (kindOf(entry) === kinds.link) links.push(await linkIn(zip, entry));
      else await unpackEntry(zip, entry, into, signal);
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
    throw new BadFiles(message('invalid-link', { name: nameOf(entry) }));
  return { path: nameOf(entry), target: await text(await zip.openReadStreamPromise(entry)) };
}

/** `nameOf` rejects names outside the folder, and yauzl enforces the declared size. */
async function unpackEntry(zip: ZipFile, entry: Entry, into: string, signal?: AbortSignal): Promise<void> {
  const name = nameOf(entry);
  const path = join(into, name);
  if (name.endsWith('/')) return void mkdirSync(path, { recursive: true });
  if (![0, kinds.file].includes(kindOf(entry))) return;
  mkdirSync(dirname(path), { recursive: true });
  const content = await zip.openReadStreamPromise(entry);
  await pipeline(content, createWriteStream(path, { mode: (modeOf(entry) & 0o777) | 0o600 }), { signal });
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
