/** Runs a script through its interpreter if it is not executable or has no shebang line. */
import { readFileSync } from 'node:fs';
import { extname } from 'node:path';
import { orElse } from '../../contract/orElse.ts';
import { isExecutable } from '../../runtime/netns/systemPath.ts';

const interpreters: Readonly<Record<string, string>> = {
  '.py': 'python3',
  '.js': 'node',
  '.cjs': 'node',
  '.mjs': 'node',
  '.rb': 'ruby',
};

/** The command that runs the program at this path. */
export function commandFor(path: string): readonly string[] {
  const interpreter = interpreters[extname(path)];
  return interpreter === undefined || startsItself(path) ? [path] : [interpreter, path];
}

function startsItself(path: string): boolean {
  return isExecutable(path) && orElse(() => readFileSync(path, 'latin1'), '').startsWith('#!');
}
