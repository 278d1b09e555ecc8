/**
 * Node uses a program's parent folders to resolve packages and to decide whether a `.js` file is an ES module.
 * Working copies have different parents, often with `"type": "module"`, under which a program that uses `require`
 * would not start.
 */
import { readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { packagesAbove } from '../../runtime/sandbox/toolFolders.ts';

const fileName = 'package.json';

/** Recreates the submission's scope in the parent folder of the copies. A copy's own `package.json` still wins. */
export function keepPackageScope(submission: string, parentFolder: string): void {
  const original = realpathSync(submission);
  writeFileSync(join(parentFolder, fileName), `${JSON.stringify(scopeOf(original))}\n`);
  const [packages] = packagesAbove(original);
  if (packages !== undefined) symlinkSync(packages, join(parentFolder, 'node_modules'));
}

/** As in Node, the nearest package.json ends the search even if it has no `type`. */
function scopeOf(folder: string): { readonly type?: string } {
  const found = scopeIn(join(folder, fileName));
  if (found !== undefined) return found;
  const parent = dirname(folder);
  return parent === folder ? {} : scopeOf(parent);
}

function scopeIn(file: string): { readonly type?: string } | undefined {
  try {
    const { type } = JSON.parse(readFileSync(file, 'utf8')) as { type?: unknown };
    return type === 'module' || type === 'commonjs' ? { type } : {};
  } catch (error) {
    return error instanceof SyntaxError ? {} : undefined;
  }
}
