/** The files of the project. Paths are relative to its folder, and nothing outside the folder is read. */
import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, posix, relative, resolve, sep } from 'node:path';
import { orElse } from '../base/orElse.ts';
import { UsageError } from '../contract/exit.ts';
import { keepPackageScope } from '../targets/submission/packageScope.ts';
import { copyFolder } from '../targets/submission/workingCopies.ts';
import { message } from '../contract/messages/index.ts';

const fileBytesMax = 256 * 1024;

export class Project {
  readonly folder: string;

  constructor(folder: string) {
    this.folder = realpathSync(folder);
  }

  /** Undefined if the path leads out of the project. It need not exist. */
  inside(base: string, path: string): string | undefined {
    const given = resolve(this.folder, base, path);
    const real = orElse(() => realpathSync(given), given);
    const found = relative(this.folder, real);
    return found.split(sep, 1)[0] === '..' || path.startsWith('~') ? undefined : found || '.';
  }

  /** Throws UsageError if the path leads out of the project. */
  pathOf(base: string, path: string): string {
    const found = this.inside(base, path);
    if (found === undefined) throw new UsageError(message('compose.outside', { path, folder: this.folder }));
    return found;
  }

  kindOf(path: string): 'file' | 'folder' | undefined {
    const found = orElse(() => statSync(join(this.folder, path)), undefined);
    return found?.isFile() === true ? 'file' : found?.isDirectory() === true ? 'folder' : undefined;
  }

  namesIn(path: string): readonly string[] {
    return orElse(() => readdirSync(join(this.folder, path)).sort(), []);
  }

  /** Throws UsageError. */
  read(path: string): string {
    const file = join(this.folder, this.pathOf('.', path));
    if (this.kindOf(path) !== 'file') throw new UsageError(message('compose.missing', { path }));
    if (statSync(file).size > fileBytesMax) throw new UsageError(message('compose.large-file', { path }));
    return readFileSync(file, 'utf8')
      .replace(/^\uFEFF/, '')
      .replaceAll('\r\n', '\n');
  }
}

export function isWithin(path: string, folder: string): boolean {
  return path === folder || `${posix.normalize(path)}/`.startsWith(folder === '/' ? '/' : `${folder}/`);
}

/** Copies the program into `scratch`, without the results of earlier runs. Returns the copy. */
export function copyProgram(folder: string, scratch: string): string {
  const copy = join(scratch, 'program');
  copyFolder(folder, copy, [scratch, join(folder, 'runs')]);
  keepPackageScope(folder, scratch);
  return copy;
}
