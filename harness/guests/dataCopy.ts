/** Copies the data folder of a node that has ended. Its program is not trusted, so only regular files are read, and no link is followed. */
import { closeSync, constants, lstatSync, openSync, readdirSync, readSync } from 'node:fs';
import { dirname } from 'node:path';
import { orElse } from '../base/orElse.ts';
import type { DataCopy, DataEntry, DataLimits, OmissionReason } from '../contract/dataCopy.ts';
import type { VirtualFiles } from './files.ts';

interface FoundFile {
  readonly size: number;
  readonly read: () => Buffer;
}

/** A regular file, the sorted names in a folder, or null for anything else. It may throw. */
type LookUp = (path: string) => FoundFile | string[] | null;

const zeroBlock = Buffer.alloc(4096);

export const unreadableData: DataCopy = [omitted('', 'unreadable')];

export function copyRealData(folder: string, limits: DataLimits): DataCopy {
  // The parent belongs to the node too.
  if (!orElse(() => lstatSync(dirname(folder)).isDirectory(), false)) return unreadableData;
  return copyOf((path) => {
    const stats = lstatSync(folder + path);
    if (stats.isDirectory()) return readdirSync(folder + path).sort();
    return stats.isFile() ? { size: stats.size, read: () => readStart(folder + path, stats.size) } : null;
  }, limits);
}

export function copyVirtualData(files: VirtualFiles, folder: string, limits: DataLimits): DataCopy {
  return copyOf((path) => {
    const located = files.locate(folder + path);
    const entry = files.get(located);
    if (entry === 'directory') return files.list(located);
    return entry && { size: entry.content.length, read: () => entry.content };
  }, limits);
}

function copyOf(lookUp: LookUp, limits: DataLimits): DataCopy {
  const entries: DataEntry[] = [];
  const files = new Map<string, FoundFile>();
  // Breadth first, so that one crowded subfolder does not displace the files beside it.
  const paths = [''];
  for (const path of paths) {
    const found = orElse(() => lookUp(path), undefined);
    if (found === undefined) entries.push(omitted(path, 'unreadable'));
    else if (found === null) entries.push(omitted(path, 'not-regular'));
    else if (Array.isArray(found)) {
      const room = limits.entries - (paths.length - 1);
      entries.push({ kind: 'folder', path });
      if (found.length > room) entries.push(omitted(path, 'too-many'));
      paths.push(...found.slice(0, room).map((name) => `${path}/${name}`));
    } else files.set(path, found);
  }
  return [...entries, ...contentsOf(files, limits)];
}

/** The smallest files come first. None is cut short, which would look like the program's own damage. */
function* contentsOf(files: ReadonlyMap<string, FoundFile>, limits: DataLimits): Iterable<DataEntry> {
  let sizeLeft = limits.size;
  let bytesLeft = limits.bytes;
  for (const [path, { size, read }] of [...files].sort(([, a], [, b]) => a.size - b.size)) {
    sizeLeft -= size;
    if (sizeLeft < 0) {
      yield omitted(path, 'too-large');
      continue;
    }
    const content = orElse(() => withoutFinalZeros(read()), undefined);
    if (content === undefined) yield omitted(path, 'unreadable');
    else if (content.length > bytesLeft) yield omitted(path, 'too-large');
    else {
      bytesLeft -= content.length;
      yield { kind: 'file', path, size, base64: content.toString('base64') };
    }
  }
}

function readStart(path: string, size: number): Buffer {
  const file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const bytes = Buffer.alloc(size);
    return bytes.subarray(0, readSync(file, bytes, 0, size, 0));
  } finally {
    closeSync(file);
  }
}

function withoutFinalZeros(bytes: Buffer): Buffer {
  const step = zeroBlock.length;
  let end = bytes.length;
  while (end >= step && zeroBlock.equals(bytes.subarray(end - step, end))) end -= step;
  while (end > 0 && bytes[end - 1] === 0) end--;
  return bytes.subarray(0, end);
}

function omitted(path: string, reason: OmissionReason): DataEntry {
  return { kind: 'omitted', path, reason };
}
