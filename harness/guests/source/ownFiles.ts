/** The source files in a program's folder. The program chooses the paths, so nothing outside it is ever read or named. */
import { realpathSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { contextLines, type Excerpt, type Place } from '../../contract/source.ts';
import { startOfFile } from '../startOfFile.ts';

export interface OwnFile {
  /** Relative to the folder, with slashes. */
  readonly name: string;
  readonly lines: readonly string[];
}

const limits = { paths: 1000, bytes: 8 * 2 ** 20, fileBytes: 2 ** 20, lineLength: 200 };
const sourceName = /\.(py|[cm]?[jt]sx?)$/;

export class OwnFiles {
  private readonly folder: string;
  private readonly scripts: readonly string[];
  private readonly byPath = new Map<string, OwnFile | undefined>();
  private readonly byName = new Map<string, OwnFile>();
  private bytesLeft = limits.bytes;

  /** The `scripts` are source files whatever their extension. */
  constructor(folder: string, scripts: readonly string[]) {
    this.folder = realPathOf(folder);
    this.scripts = scripts.map(realPathOf);
  }

  find(path: string): OwnFile | undefined {
    if (!this.byPath.has(path) && this.byPath.size < limits.paths)
      this.byPath.set(
        path,
        orElse(() => this.read(realpathSync(path)), undefined),
      );
    return this.byPath.get(path);
  }

  excerptsOf(places: readonly Place[]): readonly Excerpt[] {
    const wanted = new Map<string, Set<number>>();
    for (const { file, line } of places) {
      const numbers = wanted.get(file) ?? new Set();
      wanted.set(file, numbers);
      for (let near = line - contextLines; near <= line + contextLines; near++) numbers.add(near);
    }
    return [...wanted].map(([file, numbers]) => ({
      file,
      lines: (this.byName.get(file)?.lines ?? []).flatMap((text, at) =>
        numbers.has(at + 1) ? [[at + 1, text.slice(0, limits.lineLength)] as const] : [],
      ),
    }));
  }

  private read(realPath: string): OwnFile | undefined {
    const isSource = sourceName.test(realPath) || this.scripts.includes(realPath);
    if (!isSource || !realPath.startsWith(join(this.folder, sep))) return undefined;
    const stats = statSync(realPath);
    if (!stats.isFile() || stats.size > Math.min(limits.fileBytes, this.bytesLeft)) return undefined;
    this.bytesLeft -= stats.size;
    const name = relative(this.folder, realPath).replaceAll(sep, '/');
    const file = {
      name,
      lines: startOfFile(realPath, stats.size)
        .trimEnd()
        .split(/\r\n?|\n/),
    };
    this.byName.set(name, file);
    return file;
  }
}

function realPathOf(path: string): string {
  return orElse(() => realpathSync(path), path);
}
