/** Finds the interpreter and the script in the commands that people use to start a Python program. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { message } from '../../contract/messages/index.ts';
import { Unsupported, type Launch } from '../machine.ts';
import { startOfFile } from '../startOfFile.ts';

export interface PythonLaunch extends Launch {
  /** A path, or a name on the PATH. Links are not resolved: the link's place selects a virtual environment. */
  readonly interpreter: string;
  readonly flags: readonly string[];
  /** Set for `-m`. Then `script` only identifies the program. */
  readonly module: string | null;
}

const interpreterName = /^(python|pypy)[\d.]*t?$/;
/** Installed commands that do the same as `python3 -m NAME`. */
const moduleCommands = new Set(['flask', 'uvicorn']);

export function parseCommand([first = '', ...rest]: readonly string[], folder: string): PythonLaunch | null {
  const name = basename(first);
  const isPath = first.includes('/');
  if (interpreterName.test(name)) return parseOptions(isPath ? resolve(folder, first) : first, rest, folder);
  const path = isPath ? resolve(folder, first) : (onPath(first) ?? resolve(folder, first));
  const [interpreter, ...flags] = interpreterOf(path);
  if (moduleCommands.has(name) && existsSync(path)) {
    // Version managers install shell scripts under these names, next to their `python3`.
    const beside = join(dirname(path), 'python3');
    return parseOptions(interpreter ?? beside, [...flags, '-m', name, ...rest], folder);
  }
  if (interpreter === undefined && !name.endsWith('.py')) return null;
  return parseOptions(interpreter ?? 'python3', [...flags, path, ...rest], folder);
}

/** Whether this executable is the interpreter, or a script for it. */
export function namesPython(path: string): boolean {
  return interpreterName.test(basename(path)) || interpreterOf(path).length > 0;
}

function onPath(name: string): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  return folders.map((folder) => resolve(folder, name)).find((path) => existsSync(path));
}

/** The words of the script's `#!` line from the interpreter on; none if it names no Python. */
function interpreterOf(path: string): readonly string[] {
  const [, line = ''] = /^#!(.*)/.exec(startOfFile(path)) ?? [];
  const words = line.trim().split(/\s+/);
  const at = words.findIndex((word) => interpreterName.test(basename(word)));
  return at < 0 ? [] : words.slice(at);
}

function parseOptions(interpreter: string, words: readonly string[], folder: string): PythonLaunch {
  const flags: string[] = [];
  const args = [...words];
  for (let word = args.shift(); word !== undefined; word = args.shift()) {
    if (!word.startsWith('-'))
      return { interpreter, flags, module: null, script: scriptAt(word, folder), args };
    const [, switches = '', option, attached = ''] = /^-([bBOqsu]*)(?:([mWX])(.*))?$/.exec(word) ?? [];
    if (switches === '' && option === undefined) throw new Unsupported(`${basename(interpreter)} ${word}`);
    if (switches !== '') flags.push(`-${switches}`);
    if (option === undefined) continue;
    const value = attached === '' ? (args.shift() ?? '') : attached;
    if (option === 'm')
      return { interpreter, flags, module: value, script: join(folder, `-m ${value}`), args };
    flags.push(`-${option}`, value);
  }
  throw new Unsupported(message('no-script', { interpreter: basename(interpreter) }));
}

function scriptAt(word: string, folder: string): string {
  const path = resolve(folder, word);
  const script = [join(path, '__main__.py'), path].find((one) => existsSync(one));
  return script === undefined ? path : realpathSync(script);
}
