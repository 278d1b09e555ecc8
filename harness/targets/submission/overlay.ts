/** An overlay is a set of trusted files that is laid over a copy of an untrusted program. */
import {
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { join, sep } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { message, phraseOfError } from '../../contract/messages/index.ts';

export interface FileCopy {
  readonly content: Buffer;
  /** 0o755 or 0o644. As in Git, only the permission to execute is kept, so that copies are equal on every machine. */
  readonly mode: number;
}

/** By relative path. */
export type FileCopies = ReadonlyMap<string, FileCopy>;

/** What version control, running or browsing leaves in a folder. */
const leftovers: ReadonlySet<string> = new Set(['.git', '__pycache__', '.DS_Store']);
/** An overlay is held in memory. */
const limits = { files: 20_000, mebibytes: 256 };

export function readCopy(file: string): FileCopy {
  const isExecutable = (statSync(file).mode & 0o100) !== 0;
  return { content: readFileSync(file), mode: isExecutable ? 0o755 : 0o644 };
}

/**
 * The files under `folder`, in the order of their names. A link stands for its target. `skipped` are names at the top of
 * the folder. Throws UsageError.
 */
export function readOverlay(folder: string, skipped: readonly string[] = []): FileCopies {
  const files = new Map<string, FileCopy>();
  let bytes = 0;
  try {
    for (const path of pathsUnder(folder, '', [], skipped)) {
      bytes += statSync(join(folder, path)).size;
      if (files.size === limits.files || bytes > limits.mebibytes * 2 ** 20)
        throw new UsageError(message('overlay.too-large', limits));
      files.set(path, readCopy(join(folder, path)));
    }
  } catch (error) {
    throw new UsageError(message('overlay.unreadable', { folder, error: phraseOfError(error) }));
  }
  return files;
}

/** `ancestors` are the real paths of the folders around `parent`. A link back to one of them is skipped. */
function* pathsUnder(
  root: string,
  parent: string,
  ancestors: readonly string[],
  skipped: readonly string[] = [],
): Generator<string> {
  const folder = realpathSync(join(root, parent));
  if (ancestors.includes(folder)) return;
  for (const name of readdirSync(folder).sort()) {
    if (leftovers.has(name) || skipped.includes(name)) continue;
    const found = statSync(join(folder, name));
    if (found.isDirectory()) yield* pathsUnder(root, join(parent, name), [...ancestors, folder]);
    else if (found.isFile()) yield join(parent, name);
  }
}

/** The same files, in a subfolder. */
export function under(folder: string, files: FileCopies): FileCopies {
  return new Map([...files].map(([path, file]) => [join(folder, path), file]));
}

/**
 * Writes the files into `copy`, and keeps its other files. Whatever is in a file's way is removed first, so nothing is
 * written through a symbolic or hard link. No program may be running in `copy`.
 */
export function layOver(copy: string, files: FileCopies): void {
  mkdirSync(copy, { recursive: true });
  for (const [path, { content, mode }] of files) {
    let folder = copy;
    for (const name of path.split(sep).slice(0, -1)) {
      folder = join(folder, name);
      if (lstatSync(folder, { throwIfNoEntry: false })?.isDirectory() === true) continue;
      remove(folder);
      mkdirSync(folder);
    }
    remove(join(copy, path));
    writeFileSync(join(copy, path), content, { mode, flag: 'wx' });
  }
}

/** Removes a link itself, whatever it leads to. */
function remove(path: string): void {
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (found === undefined) return;
  if (found.isDirectory()) rmSync(path, { recursive: true });
  else unlinkSync(path);
}
