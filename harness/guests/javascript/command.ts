/** Finds the script in the commands that people use to start a JavaScript or TypeScript program. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, isAbsolute, join, resolve } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { message } from '../../contract/messages/index.ts';
import { Unsupported, type Launch, type Origin } from '../machine.ts';
import { startOfFile } from '../startOfFile.ts';

const runners = /^(node|nodejs|tsx|ts-node|ts-node-esm)$/;
const scriptName = /\.[cm]?[jt]s$/;
/** Options of the runners that take a value. Their usual use is to load TypeScript, which the bundler does anyway. */
const loaderFlags = /^(-r|--require|--import|--loader|--experimental-loader)$/;
const typeScriptLoaders = /(^|\/node_modules\/)(tsx|ts-node|esbuild-register|source-map-support)\b/;
const transpilers = /(^|=|\/node_modules\/)(tsx|ts-node|esbuild-register)\b/;
/** Options that do not change what a program computes, or that turn on what the guest has anyway. */
const harmlessFlags = [
  /^--(no-warnings|no-deprecation|disable-warning=.*|trace-(warnings|deprecation|uncaught|exit))$/,
  /^--(enable-source-maps|inspect(=.*)?|watch|watch-preserve-output|unhandled-rejections=(throw|strict))$/,
  /^--(max-(old|semi)-space-size|stack-trace-limit|dns-result-order)=/,
  /^--experimental-(strip-types|(json-)?modules|(detect|require)-module|specifier-resolution=node|fetch)$/,
  // Those of ts-node and tsx.
  /^(-T|--(transpile-only|transpileOnly|esm|files|swc|no-cache))$/,
];

interface Start extends Launch {
  /** The program that runs the script, and its options. */
  readonly runner: readonly string[];
}

export function parseCommand(command: readonly string[], folder: string): Launch | null {
  const start = startOf(command, folder);
  return start && { script: start.script, args: start.args };
}

/** Whether Node loads the program by itself, without tsx or the like. Throws Unsupported for an option that may matter. */
export function isPlainNode({ command, folder, subfolder = '.', env }: Origin): boolean {
  const options = env['NODE_OPTIONS']?.match(/\S+/g) ?? [];
  skipOptions(options);
  const { runner } = startOf(command, resolve(folder, subfolder))!;
  return ![...runner, ...options].some((word) => transpilers.test(word));
}

function startOf([first = '', ...rest]: readonly string[], folder: string): Start | null {
  const name = basename(first);
  if (name === 'npx') return startOf(rest.slice(rest.findIndex((word) => !word.startsWith('-'))), folder);
  if (name === 'npm') return parseNpm(rest, folder);
  if (runners.test(name) && !isNamesakeOfNode([first, ...rest])) return parseRunner(name, rest, folder);
  const path = resolve(folder, first);
  const [shebang = ''] = /^#!.*/.exec(startOfFile(path)) ?? [];
  const interpreters = shebang.split(/[\s/]+/);
  const other = interpreters.find((word) => word === 'deno' || word === 'bun');
  if (other !== undefined) throw new Unsupported(message('only-node', { runtime: other }));
  const isJavaScript = scriptName.test(name) || interpreters.some((word) => runners.test(word));
  return isJavaScript ? launchOf(path, rest, interpreters) : null;
}

/** Students often call their own executable `node`. A copy of Node.js in their folder is given a script. */
export function isNamesakeOfNode([first = '', ...rest]: readonly string[]): boolean {
  return first.endsWith('/node') && !isAbsolute(first) && !rest.some((word) => scriptName.test(word));
}

function parseRunner(name: string, words: readonly string[], folder: string): Start | null {
  const [script, ...args] = skipOptions(words);
  const runner = [name, ...words.slice(0, -args.length - 1)];
  return script === undefined ? null : launchOf(resolve(folder, script), args, runner);
}

/** The words from the script on; none if there is no script. Throws Unsupported for an option that may matter. */
function skipOptions([word, ...rest]: readonly string[]): readonly string[] {
  if (word === undefined || word === '-e' || word === '--eval') return [];
  if (word === '--') return rest;
  if (!word.startsWith('-')) return [word, ...rest];
  if (harmlessFlags.some((flags) => flags.test(word.replaceAll('_', '-')))) return skipOptions(rest);
  const [flag = '', value] = word.split('=');
  if (!loaderFlags.test(flag)) throw new Unsupported(flag);
  const loader = value ?? rest.shift() ?? '';
  if (!typeScriptLoaders.test(loader)) throw new Unsupported(`${flag} ${loader}`);
  return skipOptions(rest);
}

/** `npm start` or `npm run NAME`, if the script is a single command without shell syntax. */
function parseNpm(words: readonly string[], folder: string): Start | null {
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  const [verb = '', name = '', ...more] = words.slice(0, end).filter((word) => !word.startsWith('-'));
  const read = (): unknown => JSON.parse(startOfFile(join(folder, 'package.json'), 2 ** 20));
  const { scripts = {} } = orElse(read, {}) as { readonly scripts?: Readonly<Record<string, string>> };
  const line = scripts[verb === 'run' ? name : verb];
  if (line === undefined || /[&|;$"'<>]|^npm /.test(line)) return null;
  const args = verb === 'run' ? more : [name, ...more].filter(Boolean);
  return startOf([...line.trim().split(/\s+/), ...args, ...words.slice(end + 1)], folder);
}

function launchOf(path: string, args: readonly string[], runner: readonly string[]): Start {
  return { script: existsSync(path) ? realpathSync(path) : path, args, runner };
}
