/**
 * Shares large code files in packages between working copies, with hard links. They make up most of a
 * `node_modules`, and programs do not write to them. Everything else is copied, because a package may keep
 * data next to its code. File systems with copy-on-write need no sharing.
 *
 * Links point to a read-only copy in the runs folder, never to the submission. If a program modifies that
 * copy anyway, as root can, it is no longer shared.
 */
import {
  chmodSync,
  constants,
  copyFileSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  type Stats,
} from 'node:fs';
import { join } from 'node:path';

const inPackages = /(^|\/)(node_modules|site-packages|gems)\//;
/** Generated files (`.cache`, `.prisma`), some of them rewritten on every start. */
const isGenerated = /(^|\/)node_modules\/\.(?!pnpm\/)/;
const isCode = /\.([cm]?[jt]sx?|map|node|wasm|py[ci]?|rb|so(\.\d+)*)$/;
/** An executable without an extension. */
const isCommand = /(^|\/)[^./]+$/;
const sharedBytesMin = 16 * 1024;
const unusedMsMax = 3_600_000;

export class SharedPackages {
  private readonly folder: string;
  private readonly isInRunFolder: boolean;
  private canClone: boolean | undefined;

  /**
   * `isInRunFolder` is true if the files are in the run folder rather than the user's folder, so they can be linked
   * directly.
   */
  constructor(runs: string, isInRunFolder: boolean, nowMs = Date.now()) {
    this.folder = join(runs, '.packages');
    this.isInRunFolder = isInRunFolder;
    if (!existsSync(this.folder)) return;
    // Evict files that no run has used recently.
    for (const name of readdirSync(this.folder)) {
      const cached = join(this.folder, name);
      const found = statSync(cached, { throwIfNoEntry: false });
      if (found?.nlink === 1 && nowMs - found.ctimeMs > unusedMsMax) rmSync(cached, { force: true });
    }
  }

  /** Links the file at `path` in the submission into a working copy. Returns false if it must be copied. */
  share(file: string, found: Stats, path: string, to: string): boolean {
    const isProgram = isCode.test(path) || (isCommand.test(path) && (found.mode & 0o111) !== 0);
    if (found.size < sharedBytesMin || !isProgram || !inPackages.test(path) || isGenerated.test(path))
      return false;
    this.canClone ??= supportsClone(file, to);
    return !this.canClone && this.link(file, found, to);
  }

  private link(file: string, found: Stats, to: string): boolean {
    try {
      if (this.isInRunFolder) chmodSync(file, found.mode & 0o555);
      const cached = this.isInRunFolder ? file : this.cachedCopy(file, found);
      if (cached !== null) linkSync(cached, to);
      return cached !== null;
    } catch {
      // The copy is on another file system, has too many links, or was just evicted by another run.
      return false;
    }
  }

  /** The shared copy; null if its size or modification time shows that it was changed. */
  private cachedCopy(file: string, { ino, mode, size, mtimeMs, ctimeMs }: Stats): string | null {
    const copy = join(this.folder, [ino, size, mtimeMs, ctimeMs].join('-'));
    const mtimeSeconds = Math.floor(mtimeMs / 1000);
    const cached = statSync(copy, { throwIfNoEntry: false });
    if (cached !== undefined)
      return cached.size === size && cached.mtimeMs === mtimeSeconds * 1000 ? copy : null;
    mkdirSync(this.folder, { recursive: true });
    // Another run may be creating the same file.
    const temporary = `${copy}.${process.pid}`;
    copyFileSync(file, temporary);
    chmodSync(temporary, mode & 0o555);
    utimesSync(temporary, mtimeSeconds, mtimeSeconds);
    renameSync(temporary, copy);
    return copy;
  }
}

/** Whether the file system supports copy-on-write clones. */
function supportsClone(file: string, to: string): boolean {
  try {
    copyFileSync(file, to, constants.COPYFILE_FICLONE_FORCE);
    return true;
  } catch {
    return false;
  } finally {
    rmSync(to, { force: true });
  }
}
