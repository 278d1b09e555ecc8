/** Imports a user's module: TypeScript or JavaScript, ESM or CommonJS, with top-level await. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { libraryFile } from '../build/library.ts';
import { projectFile } from '../build/projectFile.ts';
import { UsageError } from '../contract/exit.ts';
import { describeUserError, runAsUser } from './userCode.ts';

type Importer = (file: string, library: string) => Promise<unknown>;

/**
 * Returns the default export, or all exports if there is none. This executes the file in this process, with the same
 * privileges. Throws UsageError if the file is missing, does not compile, or throws.
 */
export async function importUserModule(file: string): Promise<unknown> {
  if (!existsSync(file)) throw new UsageError(`${file} does not exist`);
  const loader = projectFile('harness/build/importFile.cjs');
  const { importFile } = createRequire(loader)(loader) as { readonly importFile: Importer };
  const library = await libraryFile();
  try {
    // Unwrap twice, because a module compiled to CommonJS has its default export inside `module.exports`.
    return defaultOf(defaultOf(await runAsUser(`file ${file}`, () => importFile(resolve(file), library))));
  } catch (error) {
    throw new UsageError(`${file} cannot be loaded: ${describeUserError(error)}`);
  }
}

function defaultOf(exports: unknown): unknown {
  return (exports as { readonly default?: unknown } | null | undefined)?.default ?? exports;
}
