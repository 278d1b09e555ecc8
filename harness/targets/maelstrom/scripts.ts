/** Runs a script through its interpreter if it is not executable or has no shebang line. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { extname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { orElse } from '../../base/orElse.ts';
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
  if (isExecutableScript(path)) return [path];
  if (/\.[cm]?ts$/.test(path)) return ['node', '--import', typeScriptLoader(), path];
  const interpreter = interpreters[extname(path)];
  return interpreter === undefined ? [path] : [interpreter, path];
}

/** Node alone only strips types, so it gets Ordeal's tsx. That dependency is optional; without it, Node looks for the user's. */
function typeScriptLoader(): string {
  return orElse(() => pathToFileURL(createRequire(import.meta.url).resolve('tsx')).href, 'tsx');
}

function isExecutableScript(path: string): boolean {
  return isExecutable(path) && orElse(() => readFileSync(path, 'latin1'), '').startsWith('#!');
}
