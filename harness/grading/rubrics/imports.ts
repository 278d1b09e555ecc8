/** Follows the imports of the teacher's JavaScript, TypeScript and .proto files, without running them. */
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { packagesAbove } from '../../runtime/sandbox/toolFolders.ts';
import { isFile } from '../../targets/submission/manifestFile.ts';
import { readCopy, type FileCopies, type FileCopy } from '../../targets/submission/overlay.ts';

export interface Imports {
  /** The files themselves, and the local files that they import, at any depth. */
  readonly files: FileCopies;
  /** The installed packages that they import, as `name@version`. */
  readonly packages: readonly string[];
}

/** A name after `import`, `from` or `require`. */
const imported = /\b(?:from|import|import public|require)\s*\(?\s*['"]([^'"\n]+)['"]/g;
/** How a module names a data file beside it. */
const located = /\bnew URL\(\s*['"]([^'"\n]+)['"]\s*,\s*import\.meta\.url/g;
const omittedEndings = ['.ts', '.js', '.json', '/index.ts', '/index.js'];

/** `entries` are relative to `folder`. Throws UsageError for a file outside it. */
export function followImports(entries: readonly string[], folder: string): Imports {
  const paths = new Set(entries);
  const files = new Map<string, FileCopy>();
  const packages = new Set<string>();
  for (const path of paths) {
    requireInside(path, folder);
    const copy = readCopy(join(folder, path));
    files.set(path, copy);
    const text = copy.content.toString();
    const names = namesIn(text, imported);
    for (const name of [...names.filter(isLocal), ...namesIn(text, located)]) {
      const file = fileNamed(join(dirname(path), name), folder);
      if (file !== undefined) paths.add(file);
    }
    for (const name of names.filter((one) => !isLocal(one))) {
      const installed = installedPackage(name, resolve(folder, path));
      if (installed !== undefined) packages.add(installed);
    }
  }
  return { files, packages: [...packages].sort() };
}

/** The absolute paths of the existing files that a module imports by a literal path. `file` is absolute. */
export function filesImportedBy(file: string, text: string): readonly string[] {
  return namesIn(text, imported)
    .map((name) => orElse(() => fileURLToPath(name), name))
    .filter((name) => isLocal(name) || isAbsolute(name))
    .flatMap((name) => orElse(() => fileNamed(resolve(dirname(file), name), '/'), undefined) ?? []);
}

/** A hand-out or an export has only what is in the rubric's `folder`. Throws UsageError. */
export function requireInside(path: string, folder: string): void {
  if (isAbsolute(path) || path.split('/').includes('..'))
    throw new UsageError(message('rubric.file-outside', { path, folder: resolve(folder) }));
}

function namesIn(text: string, pattern: RegExp): readonly string[] {
  return [...text.matchAll(pattern)].map((match) => match[1]!);
}

function isLocal(name: string): boolean {
  return name.startsWith('.') || name.endsWith('.proto');
}

function fileNamed(stem: string, folder: string): string | undefined {
  const candidates = [stem, stem.replace(/js$/, 'ts'), ...omittedEndings.map((ending) => stem + ending)];
  return candidates.find((file) => isFile(join(folder, file)));
}

function installedPackage(specifier: string, importer: string): string | undefined {
  const [name] = /^(?:@[\w.-]+\/)?[\w.-]+/.exec(specifier) ?? [];
  if (name === undefined || name === 'ordeal' || isBuiltin(specifier)) return undefined;
  const file = packagesAbove(importer)
    .map((packages) => join(packages, name, 'package.json'))
    .find(isFile);
  if (file === undefined) return undefined;
  const version = orElse(
    () => (JSON.parse(readFileSync(file, 'utf8')) as { version?: string }).version,
    undefined,
  );
  return version === undefined ? name : `${name}@${version}`;
}
