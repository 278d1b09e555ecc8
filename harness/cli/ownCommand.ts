/** Ordeal's commands as processes of their own. */
import { projectFile } from '../build/projectFile.ts';

/** Program and arguments. */
export function ownCommand(...words: readonly string[]): readonly [string, ...string[]] {
  return [process.execPath, projectFile('harness/cli/start.js'), ...words];
}
