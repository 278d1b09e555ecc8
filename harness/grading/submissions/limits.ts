/** Bounds the reading of what was handed in, whether it is a folder or an archive. */
import { existsSync, lstatSync, readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { CodedError, Interrupted } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';

export const filesMax = 100_000;
export const bytesMax = 2 * 1024 ** 3;

/** Files that cannot be read, through no fault of the machine. */
export class BadFiles extends CodedError {
  override name = 'BadFiles';
}

export class TooLarge extends BadFiles {
  override name = 'TooLarge';

  constructor(kind: 'archive' | 'folder' = 'archive') {
    super(message(kind === 'archive' ? 'archive-too-large' : 'too-many-files', { filesMax }));
  }
}

/** Adds up declared sizes. */
export class Limits {
  private readonly kind: 'archive' | 'folder';
  private files = 0;
  private bytes = 0;

  constructor(kind: 'archive' | 'folder' = 'archive') {
    this.kind = kind;
  }

  /** Throws TooLarge. */
  add(size: number): void {
    this.files += 1;
    this.bytes += size;
    if (this.files > filesMax || this.bytes > bytesMax) throw new TooLarge(this.kind);
  }
}

/** Throws TooLarge, without opening a file. A link counts with the size of its file, which is hashed and may be copied. */
export function requireWithinLimits(paths: readonly string[], limits: Limits = new Limits('folder')): void {
  for (const path of paths) {
    // Nodes get no copy of it.
    if (basename(path) === '.git') continue;
    if (lstatSync(path).isDirectory()) requireWithinLimits(pathsIn(path), limits);
    else limits.add(existsSync(path) ? statSync(path).size : 0);
  }
}

/** In name order. */
export function pathsIn(folder: string): readonly string[] {
  return readdirSync(folder)
    .sort()
    .map((name) => join(folder, name));
}

export function stopIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted === true) throw new Interrupted(message('reading-interrupted'));
}
