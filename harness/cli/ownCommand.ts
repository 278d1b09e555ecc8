/** Builds the command line that runs an Ordeal command as a subprocess. */
import { projectFile } from '../build/projectFile.ts';

/** Returns the program and its arguments. */
export function ownCommand(...words: readonly string[]): readonly [string, ...string[]] {
  return [process.execPath, projectFile('harness/cli/start.js'), ...words];
}
