/** The rules by which Node itself loads a program, where they differ from those of the bundler and of runners such as tsx. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { dirname, extname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { compileFunction } from 'node:vm';
import { Worker } from 'node:worker_threads';
import type { BuildOptions, Metafile } from 'esbuild';
import { scopeOf } from '../../runtime/sandbox/packageScope.ts';
import { withoutWarnings } from '../experimental.ts';
import { Unsupported } from '../machine.ts';

/** Node adds no `.ts`. It comes last, so that `startError` can say what is wrong with an import that needs it. */
export const nodeResolution = {
  tsconfigRaw: '{}',
  mainFields: ['main'],
  conditions: ['module-sync', 'node-addons'],
  resolveExtensions: ['.js', '.json', '.node', '.ts'],
} satisfies BuildOptions;

export interface Source {
  /** JavaScript, with the lines and columns of the file. */
  readonly text: string;
  readonly isModule: boolean;
}

/** Throws Node's SyntaxError, whose stack begins with the line. */
export function sourceOf(path: string): Source {
  const written = readFileSync(path, 'utf8');
  const text = /\.[cm]?ts$/.test(path) ? withoutTypes(written) : written;
  const type = declaredTypeOf(path);
  if (type === 'module') return { text: `${text}\nexport {};`, isModule: true };
  try {
    if (/\b(import|export|await)\b/.test(text)) compileFunction(text, [], { filename: path });
    return { text, isModule: false };
  } catch (error) {
    if (type === 'commonjs') throw error;
    return { text, isModule: true };
  }
}

function declaredTypeOf(path: string): string | undefined {
  if (/\.[cm][jt]s$/.test(path)) return /m[jt]s$/.test(path) ? 'module' : 'commonjs';
  return scopeOf(dirname(path)).type;
}

function withoutTypes(text: string): string {
  return withoutWarnings(() => stripTypeScriptTypes(text));
}

/** Node gives `module.exports` as the default export, whether or not it has `__esModule`. No line moves. */
export function withNodeDefaults(code: string): string {
  return code.replace(/^var __toESM = \(mod, isNodeMode, target\) => \(/m, '$&isNodeMode = 1, ');
}

/**
 * The error with which Node would refuse to start the bundled program, if any. Throws Unsupported if it would refuse only a later
 * `import()` or `require`, which the program may never make, or may catch.
 */
export async function startError(folder: string, { inputs }: Metafile): Promise<string | undefined> {
  const entry = inputs['<stdin>']!.imports[0]!.path;
  // esbuild counts imported JSON as a module, but Node links it only with its importer's attributes.
  const modules = Object.keys(inputs).filter(
    (path) => path !== '<stdin>' && inputs[path]!.format === 'esm' && inputs[path]!.with === undefined,
  );
  const groups = [modules.filter((path) => path === entry), modules];
  const urls = groups.map((paths) => paths.map((path) => pathToFileURL(resolve(folder, path)).href));
  const [atStart, later] = modules.length > 0 ? await linkErrors(urls) : [];
  if (atStart !== undefined) return atStart;
  if (later !== undefined) throw new Unsupported(later);
  for (const imported of Object.values(inputs).flatMap((one) => one.imports)) {
    const { kind, path, original = '', external } = imported;
    const lacksType = path.endsWith('.json') && imported.with === undefined;
    const isCompleted = !external && original.startsWith('.') && !original.endsWith(extname(path));
    if ((isCompleted || lacksType) && kind === 'dynamic-import')
      throw new Unsupported(`import('${original}')`);
    if (isCompleted && /\.[cm]?tsx?$/.test(path)) throw new Unsupported(`require('${original}')`);
  }
  return undefined;
}

/**
 * Node resolves, parses and links all modules before it evaluates the first. Here the first one throws, so none of the program runs.
 */
const linker = `
  const { parentPort, workerData } = require('node:worker_threads');
  const moduleOf = (text) => 'data:text/javascript,' + encodeURIComponent(text);
  const link = (urls) =>
    import(moduleOf([moduleOf('throw new Error("linked")'), ...urls].map((url) => 'import ' + JSON.stringify(url)).join(';')))
      .catch((error) => (error.message === 'linked' ? undefined : String(error)));
  (async () => parentPort.postMessage([await link(workerData[0]), await link(workerData[1])]))();`;

/** One for each of two groups of modules. A thread has none of this process's loaders. */
async function linkErrors(workerData: readonly string[][]): Promise<readonly (string | undefined)[]> {
  const worker = new Worker(linker, { eval: true, workerData, execArgv: ['--no-warnings'], env: {} });
  const [errors] = (await once(worker, 'message')) as [(string | undefined)[]];
  return errors;
}
