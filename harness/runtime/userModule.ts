/** Imports a user's module: TypeScript or JavaScript, ESM or CommonJS, with top-level await. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { libraryFile } from '../build/library.ts';
import { projectFile } from '../build/projectFile.ts';
import { HookOverdue, UsageError } from '../contract/exit.ts';
import { message } from '../contract/messages/index.ts';
import { callHook, describeUserError } from './userCode.ts';
import { deadlineAdvice, deadlineOr, deadlinesMs } from './watch/deadlines.ts';

type Importer = (file: string, library: string) => Promise<() => Promise<unknown>>;

/**
 * Returns the default export, or all exports if there is none. This executes the file in this process, with the same
 * privileges. Throws UsageError if the file is missing, does not compile, throws, or misses its deadline.
 */
export async function importUserModule(file: string): Promise<unknown> {
  // Unwrap twice, because a module compiled to CommonJS has its default export inside `module.exports`.
  return defaultOf(defaultOf(await importUserExports(file)));
}

/** The name under which a file's top-level code runs (userCode.ts). */
export function originOfFile(file: string): string {
  return `file ${file}`;
}

/** Like `importUserModule`, but returns all exports. */
export async function importUserExports(file: string): Promise<unknown> {
  if (!existsSync(file)) throw new UsageError(message('cli.no-module', { file }));
  const loader = projectFile('harness/build/importFile.cjs');
  const { prepareImport } = createRequire(loader)(loader) as { readonly prepareImport: Importer };
  const library = await libraryFile();
  const limits = { deadlineMs: deadlineOr(deadlinesMs.load) };
  try {
    // Starting the loader is slow on a busy machine, and must not count against the file.
    const importFile = await prepareImport(resolve(file), library);
    return await callHook(originOfFile(file), importFile, limits);
  } catch (error) {
    if (error instanceof HookOverdue)
      throw new HookOverdue(
        `${error.message}. Look for a top-level await that never settles. ${deadlineAdvice}`,
      );
    throw new UsageError(message('cli.module-failed', { file, error: describeUserError(error) }));
  }
}

function defaultOf(exports: unknown): unknown {
  return (exports as { readonly default?: unknown } | null | undefined)?.default ?? exports;
}
