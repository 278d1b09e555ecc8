/** Finds the script in the commands that people use to start a JavaScript or TypeScript program. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, isAbsolute, join, resolve } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { message } from '../../contract/messages/index.ts';
import { Unsupported, type Launch } from '../machine.ts';
import { startOfFile } from '../startOfFile.ts';

const runners = /^(node|nodejs|tsx|ts-node|ts-node-esm)$/;
const scriptName = /\.[cm]?[jt]s$/;
/** Options of the runners that take a value. Their usual use is to load TypeScript, which the bundler does anyway. */
const loaderFlags = /^(-r|--require|--import|--loader|--experimental-loader)$/;
const typeScriptLoaders = /(^|\/node_modules\/)(tsx|ts-node|esbuild-register|source-map-support)\b/;

export function parseCommand([first = '', ...rest]: readonly string[], folder: string): Launch | null {
  const name = basename(first);
  if (name === 'npx')
    return parseCommand(rest.slice(rest.findIndex((word) => !word.startsWith('-'))), folder);
  if (name === 'npm') return parseNpm(rest, folder);
  if (runners.test(name) && !isNamesakeOfNode([first, ...rest])) return parseRunner(rest, folder);
  const path = resolve(folder, first);
  const [shebang = ''] = /^#!.*/.exec(startOfFile(path)) ?? [];
  const interpreters = shebang.split(/[\s/]+/);
  const other = interpreters.find((word) => word === 'deno' || word === 'bun');
  if (other !== undefined) throw new Unsupported(message('only-node', { runtime: other }));
  const isJavaScript = scriptName.test(name) || interpreters.some((word) => runners.test(word));
  return isJavaScript ? launchOf(path, rest) : null;
}

/** Students often call their own executable `node`. A copy of Node.js in their folder is given a script. */
export function isNamesakeOfNode([first = '', ...rest]: readonly string[]): boolean {
  return first.endsWith('/node') && !isAbsolute(first) && !rest.some((word) => scriptName.test(word));
}

function parseRunner([word, ...rest]: readonly string[], folder: string): Launch | null {
  if (word === undefined || word === '-e' || word === '--eval') return null;
  if (!word.startsWith('-')) return launchOf(resolve(folder, word), rest);
  const [flag = '', value] = word.split('=');
  if (flag === '--env-file') throw new Unsupported(flag);
  if (!loaderFlags.test(flag)) return parseRunner(rest, folder);
  const loader = value ?? rest.shift() ?? '';
  if (!typeScriptLoaders.test(loader)) throw new Unsupported(`${flag} ${loader}`);
  return parseRunner(rest, folder);
}

/** `npm start` or `npm run NAME`, if the script is a single command without shell syntax. */
function parseNpm(words: readonly string[], folder: string): Launch | null {
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  const [verb = '', name = '', ...more] = words.slice(0, end).filter((word) => !word.startsWith('-'));
  const read = (): unknown => JSON.parse(startOfFile(join(folder, 'package.json'), 2 ** 20));
  const { scripts = {} } = orElse(read, {}) as { readonly scripts?: Readonly<Record<string, string>> };
  const line = scripts[verb === 'run' ? name : verb];
  if (line === undefined || /[&|;$"'<>]|^npm /.test(line)) return null;
  const args = verb === 'run' ? more : [name, ...more].filter(Boolean);
  return parseCommand([...line.trim().split(/\s+/), ...args, ...words.slice(end + 1)], folder);
}

function launchOf(path: string, args: readonly string[]): Launch {
  return { script: existsSync(path) ? realpathSync(path) : path, args };
}
