/** Compiles a program and its packages into one script, which runs in many contexts. */
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, extname, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Script } from 'node:vm';
import * as esbuild from 'esbuild';
import type { BuildFailure, Loader, Metafile, Plugin, PluginBuild } from 'esbuild';
import type { ProgramError } from '../../contract/exit.ts';
import { orElse } from '../../base/orElse.ts';
import { joined, message, phrase } from '../../contract/messages/index.ts';
import { loadFailure } from '../loadFailure.ts';
import { Unsupported } from '../machine.ts';
import { packageFolders } from './packageFiles.ts';
import { saysStrict, splitSloppyFiles, withOwnDirectives } from './sloppyFiles.ts';
import { bundleName, ProbedCode } from './source/probedCode.ts';

export interface Bundle {
  /** Evaluates to `async function (builtIn)`. */
  readonly script: Script;
  readonly probed: ProbedCode;
  /** The folders of the bundled packages. */
  readonly packages: readonly string[];
  /** Whether Node would load the entry point as an ES module. */
  readonly isModule: boolean;
  /** The frames of a stack trace that are in the program, as `file:line:column`. */
  readonly framesIn: (stack: string) => readonly string[];
}

interface BundleOptions {
  readonly isLibrary?: boolean;
  /** Whether its own files record the statements that run. Default: those of a program do. */
  readonly isProbed?: boolean;
}

/** Builds share one esbuild process. Stopping it would leave the others waiting for ever. */
let building = 0;

/** A library passes its default export to this built-in module, which is a function. */
export const exportsModule = 'ordeal:exports';

/**
 * A library may import `ordeal`, which becomes a built-in module. Throws Unsupported, or ProgramError if it does not compile.
 */
export async function bundle(
  entry: string,
  { isLibrary = false, isProbed = !isLibrary }: BundleOptions = {},
): Promise<Bundle> {
  const folder = dirname(entry);
  const rejected: string[] = [];
  const built = esbuild.build({
    // Imported from a stub, because the bundle becomes a function body and must not export anything.
    stdin: {
      contents: isLibrary
        ? `import exported from ${JSON.stringify(entry)}; __builtIn('${exportsModule}')(exported.default ?? exported);`
        : `import ${JSON.stringify(entry)};`,
      resolveDir: folder,
    },
    ...{
      bundle: true,
      write: false,
      format: 'esm',
      platform: 'node',
      target: `node${process.versions.node}`,
    },
    ...{ sourcemap: 'external', sourcesContent: false, outfile: 'program.js', logLevel: 'silent' },
    absWorkingDir: folder,
    ...{ ignoreAnnotations: true, keepNames: true, metafile: true },
    plugins: [builtIns(folder, rejected, isLibrary), fileIdentity(entry)],
  });
  building++;
  const { outputFiles, metafile } = await built
    .catch((error: unknown) => {
      throw rejected[0] === undefined ? compileError(error as BuildFailure) : new Unsupported(rejected[0]);
    })
    .finally(() => void (--building === 0 && esbuild.stop()));
  if (rejected[0] !== undefined) throw new Unsupported(rejected[0]);
  const [map = '', code = ''] = ['.map', '.js'].map(
    (extension) => outputFiles.find(({ path }) => path.endsWith(extension))?.text,
  );
  // Much of a library's entry is for the harness, and would be listed as never run.
  const inputs = Object.keys(metafile.inputs).filter((path) => !isLibrary || resolve(folder, path) !== entry);
  const probed = new ProbedCode(code, map, folder, isProbed ? inputs : []);
  const entryFormat = metafile.inputs[relative(folder, entry)]?.format;
  const files = Object.keys(metafile.inputs).map((path) => resolve(folder, path));
  return {
    script: scriptOf(withCallableNamespaces(probed.text), entry, metafile),
    probed,
    packages: packageFolders(files, entry),
    isModule: /\.m[jt]s$/.test(entry) || (entry.endsWith('.js') && entryFormat === 'esm'),
    framesIn: (stack) => framesIn(stack, probed),
  };
}

function scriptOf(built: string, entry: string, { inputs }: Metafile): Script {
  const files = Object.entries(inputs).filter(([path]) => !/^(node:|<stdin>)|\.json$/.test(path));
  const isStrictFile = (path: string): boolean =>
    /\.[cm]?tsx?$/.test(path) ||
    saysStrict(orElse(() => readFileSync(resolve(dirname(entry), path), 'utf8'), ''));
  const code = withOwnDirectives(built, isStrictFile);
  // Files without exports are not wrapped. They share one scope with the ES modules, and may assign to undeclared variables.
  const unwrapped = files.filter(([, { format }]) => format !== 'cjs');
  const isStrict =
    unwrapped.length > 0 && unwrapped.every(([path, { format }]) => format === 'esm' || isStrictFile(path));
  const { strict, sloppy } = isStrict ? splitSloppyFiles(code) : { strict: code, sloppy: '[]' };
  const main = JSON.stringify({ id: '.', filename: entry, path: dirname(entry), paths: [], exports: {} });
  const head = `${isStrict ? '"use strict";' : ''} const __builtIn = require, __main = ${main};`;
  const program = `async function (require) { ${head}\n${strict}\n}`;
  // The files that are not strict come after the rest, so their line numbers are higher by the length of the bundle.
  const source = `((__sloppy) => ${program})(${sloppy})`;
  return new Script(source, { filename: bundleName, lineOffset: -1 });
}

/**
 * Without `esModuleInterop`, TypeScript turns `import * as express` into a plain `require`, whose result can be called.
 * `isNodeMode` is set for real ES modules, where it cannot.
 */
function withCallableNamespaces(code: string): string {
  const forward = 'function (...args) { return new.target ? new mod(...args) : mod(...args); }';
  const callable = `Object.setPrototypeOf(Object.assign(${forward}, { prototype: mod.prototype }), __getProtoOf(mod))`;
  return code.replace(
    /^(var __toESM = .*?\(target = )(?=mod != null)/m,
    `$1!isNodeMode && typeof mod === "function" ? ${callable} : `,
  );
}

/** Programs import modules that they never use here, so only a call is rejected. */
function builtIns(folder: string, rejected: string[], isLibrary: boolean): Plugin {
  const setup = (build: PluginBuild): void => {
    build.onResolve({ filter: /^[^./]/ }, ({ path, importer }) => {
      if (isLibrary && path === 'ordeal') return { path, namespace: 'node' };
      const where = relative(folder, importer);
      if (/^(https?|jsr|npm|bun):/.test(path)) rejected.push(`${path}, which ${where} imports`);
      if (!isBuiltin(path) && !path.startsWith('node:')) return undefined;
      const name = path.replace(/^node:/, '');
      return { path: name, namespace: 'node' };
    });
    build.onLoad({ filter: /./, namespace: 'node' }, ({ path }) => ({
      contents: `module.exports = __builtIn(${JSON.stringify(path)});`,
    }));
  };
  return { name: 'built-ins', setup };
}

/**
 * Bundling erases file identity, so each file gets constants for its own path and for whether it is the entry point.
 */
function fileIdentity(entry: string): Plugin {
  const setup = (build: PluginBuild): void =>
    build.onLoad({ filter: /./, namespace: 'file' }, async ({ path }) => {
      if (/\.(json|node)$/.test(path)) return undefined;
      const text = readFileSync(path, 'utf8');
      const loader: Loader = /^\.[cm]?ts$/.test(extname(path)) ? 'ts' : 'js';
      if (!/__dirname|__filename|import\.meta|require\.main|module\.(parent|filename|path)\b/.test(text))
        return { contents: withPlainRequires(text), loader };
      const [file, directory] = [JSON.stringify(path), JSON.stringify(dirname(path))];
      const meta = {
        url: pathToFileURL(path).href,
        filename: path,
        dirname: dirname(path),
        main: path === entry,
      };
      const define = {
        __filename: file,
        __dirname: directory,
        'import.meta': JSON.stringify(meta),
        'require.main': path === entry ? 'module' : '__main',
        'require.main.filename': JSON.stringify(entry),
        'require.main.path': JSON.stringify(dirname(entry)),
        'module.parent': path === entry ? 'null' : '__main',
        'module.filename': file,
        'module.path': directory,
      };
      // Unlike a transform, a build reads tsconfig.json, which determines the semantics of class fields and
      // decorators.
      const { outputFiles } = await build.esbuild.build({
        ...{ entryPoints: [path], outfile: `${path}.js`, loader: { [extname(path)]: loader }, define },
        ...{ write: false, sourcemap: 'inline', logLevel: 'silent' },
      });
      return { contents: withPlainRequires(outputFiles?.[0]?.text ?? ''), loader: 'js' };
    });
  return { name: 'file-identity', setup };
}

/**
 * wasm-bindgen's glue tags the names of its files with `String.raw`, and the bundler follows only plain literals. Without a
 * backslash or a substitution, the tag changes nothing. Spaces replace it, so that columns stay the same.
 */
function withPlainRequires(code: string): string {
  return code.replaceAll(/(?<=\brequire\()String\.raw(?=`[^`$\\]*`\))/g, (tag) => ' '.repeat(tag.length));
}

function compileError({ errors = [], message: complaint }: Partial<BuildFailure>): ProgramError {
  const lines = errors.slice(0, 5).map(({ location, text }) => {
    const isInFile = location !== null && location.file !== '<stdin>';
    return `  ${isInFile ? `${location.file}:${location.line}: ` : ''}${text}`;
  });
  const hint = errors.some(({ text }) => text.startsWith('Could not resolve'))
    ? [phrase`  ${message('install-packages')}`]
    : [];
  const output = lines.length > 0 ? lines.join('\n') : `  ${complaint}`;
  return loadFailure('build', joined([message('does-not-compile'), output, ...hint], '\n'), output);
}

function framesIn(stack: string, probed: ProbedCode): readonly string[] {
  return [...stack.matchAll(/ordeal:program:(\d+):(\d+)\)?$/gm)].flatMap(([, line, column]) => {
    const entry = probed.mappingAt(Number(line), Number(column));
    if (entry === undefined || !/\.\w+$/.test(entry.originalSource)) return [];
    return [`${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`];
  });
}
