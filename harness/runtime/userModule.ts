/** Imports a file that a user wrote: TypeScript or JavaScript, ESM or CommonJS, with top-level await. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { libraryFile } from '../build/processes.ts';
import { projectFile } from '../build/projectFile.ts';
import { messageOf, UsageError } from '../contract/exit.ts';

type Importer = (file: string, library: string) => Promise<Readonly<Record<string, unknown>>>;

/**
 * The default export, or all exports if there is none. This runs the file, in this process and with its rights.
 * Throws UsageError if the file is missing, does not compile, or throws.
 */
export async function importUserModule(file: string): Promise<unknown> {
  if (!existsSync(file)) throw new UsageError(`${file} does not exist`);
  const loader = projectFile('harness/build/importFile.cjs');
  const { importFile } = createRequire(loader)(loader) as { readonly importFile: Importer };
  const library = await libraryFile();
  try {
    // Twice, because a module that was compiled to CommonJS has its default export inside `module.exports`.
    return defaultOf(defaultOf(await importFile(resolve(file), library)));
  } catch (error) {
    throw new UsageError(`${file} cannot be loaded: ${describeUserError(error)}`);
  }
}

function defaultOf(exports: unknown): unknown {
  return (exports as { readonly default?: unknown } | null | undefined)?.default ?? exports;
}

/** The message, and the innermost place in the user's own files that the stack trace names. */
export function describeUserError(error: unknown): string {
  const stack = String((error as Partial<Error> | null | undefined)?.stack);
  const places = [...stack.matchAll(/^ +at (?:.*? \(|async )?(?:file:\/\/)?(\/.*:\d+):\d+\)?$/gm)];
  const foreign = [
    '/node_modules/',
    ...['harness', 'nodes', 'workloads', 'dist'].map((name) => projectFile(`${name}/`)),
  ];
  const own = places
    .map(([, place = '']) => place)
    .find((place) => !foreign.some((part) => place.includes(part)));
  return own === undefined ? messageOf(error) : `${messageOf(error)} (at ${own})`;
}
