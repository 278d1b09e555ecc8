/**
 * Large files of code in packages, which make up nearly all of a `node_modules`: programs run them and do not write to them. So
 * working copies share them by hard links, as package managers install them. All else is copied, so that nodes cannot meet in
 * files: a package may keep its data beside its code. Where the file system copies without taking room, nothing is shared.
 *
 * A submission itself is never linked to: the folder of runs keeps a copy of what is shared. It is read-only; a file that a
 * program has written to all the same, as root may, is not shared again.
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
/** Tools write there what they generate, some of them whenever a program starts (`.cache`, `.prisma`). */
const isGenerated = /(^|\/)node_modules\/\.(?!pnpm\/)/;
const isCode = /\.([cm]?[jt]sx?|map|node|wasm|py[ci]?|rb|so(\.\d+)*)$/;
/** A program that has no ending. */
const isCommand = /(^|\/)[^./]+$/;
const sharedBytesMin = 16 * 1024;
const unusedMsMax = 3_600_000;

export class SharedPackages {
  private readonly folder: string;
  private readonly isOurs: boolean;
  private canClone: boolean | undefined;

  /** `isOurs`: the files come from a folder of the run, not of the user, and need no copy. */
  constructor(runs: string, isOurs: boolean, nowMs = Date.now()) {
    this.folder = join(runs, '.packages');
    this.isOurs = isOurs;
    if (!existsSync(this.folder)) return;
    // What no run has had for a while.
    for (const name of readdirSync(this.folder)) {
      const kept = join(this.folder, name);
      const found = statSync(kept, { throwIfNoEntry: false });
      if (found?.nlink === 1 && nowMs - found.ctimeMs > unusedMsMax) rmSync(kept, { force: true });
    }
  }

  /** Puts a file where it belongs in a working copy, at `path` in the submission; false where it has to be copied. */
  share(file: string, found: Stats, path: string, to: string): boolean {
    const isProgram = isCode.test(path) || (isCommand.test(path) && (found.mode & 0o111) !== 0);
    if (found.size < sharedBytesMin || !isProgram || !inPackages.test(path) || isGenerated.test(path))
      return false;
    this.canClone ??= clones(file, to);
    return !this.canClone && this.link(file, found, to);
  }

  private link(file: string, found: Stats, to: string): boolean {
    try {
      if (this.isOurs) chmodSync(file, found.mode & 0o555);
      const kept = this.isOurs ? file : this.keep(file, found);
      if (kept !== null) linkSync(kept, to);
      return kept !== null;
    } catch {
      // On another file system, with too many links, or taken away by a run that began just now.
      return false;
    }
  }

  /** The copy that is shared; null once a program has written to it. Its time, in whole seconds, shows that. */
  private keep(file: string, { ino, mode, size, mtimeMs, ctimeMs }: Stats): string | null {
    const copy = join(this.folder, [ino, size, mtimeMs, ctimeMs].join('-'));
    const changed = Math.floor(mtimeMs / 1000);
    const kept = statSync(copy, { throwIfNoEntry: false });
    if (kept !== undefined) return kept.size === size && kept.mtimeMs === changed * 1000 ? copy : null;
    mkdirSync(this.folder, { recursive: true });
    // Another run may be at it, too.
    const fresh = `${copy}.${process.pid}`;
    copyFileSync(file, fresh);
    chmodSync(fresh, mode & 0o555);
    utimesSync(fresh, changed, changed);
    renameSync(fresh, copy);
    return copy;
  }
}

/** Whether the file system copies without taking room. */
function clones(file: string, to: string): boolean {
  try {
    copyFileSync(file, to, constants.COPYFILE_FICLONE_FORCE);
    return true;
  } catch {
    return false;
  } finally {
    rmSync(to, { force: true });
  }
}
