/** Finds paths by pattern. `fs.globSync` takes a millisecond for each pattern, and every start of a node tries hundreds. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/orElse.ts';

/** The existing paths below `folder`. Each name in the pattern may have one `*`, which stands for any text. */
export function pathsMatching(folder: string, pattern: string): readonly string[] {
  let paths = [folder];
  for (const name of pattern.split('/')) paths = paths.flatMap((path) => entriesNamed(path, name));
  return paths;
}

function entriesNamed(folder: string, pattern: string): readonly string[] {
  const [start = '', end] = pattern.split('*');
  if (end === undefined) return [join(folder, pattern)].filter((path) => existsSync(path));
  return orElse(() => readdirSync(folder), [])
    .filter((name) => name.startsWith(start) && name.endsWith(end))
    .map((name) => join(folder, name));
}
