/** Creates a folder and its parents. Errors name the path component that failed. */
import { mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { HarnessError, messageOf, UsageError } from '../contract/exit.ts';
import { message, type Phrase } from '../contract/messages/index.ts';

/**
 * Creates one level at a time, so that the level that fails is known.
 * `messageFor` formats the error and its remedy. Throws UsageError if a component is a file.
 */
export function makeFolder(folder: string, messageFor: (folder: string, why: Phrase) => Phrase): void {
  const parent = dirname(folder);
  if (parent !== folder) makeFolder(parent, messageFor);
  try {
    const state = statSync(folder, { throwIfNoEntry: false });
    if (state?.isDirectory()) return;
    if (state) throw new UsageError(messageFor(folder, message('machine.not-a-folder')));
    mkdirSync(folder);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    // Another process may have created it first.
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST')
      throw new HarnessError(messageFor(folder, messageOf(error)));
  }
}
