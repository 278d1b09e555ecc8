/** Compiles a program and its packages into one script, which runs in many contexts. */
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { basename, dirname, extname, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Script } from 'node:vm';
import type {
  BuildFailure,
  BuildOptions,
  Loader,
  Metafile,
  OnLoadResult,
  Plugin,
  PluginBuild,
} from 'esbuild';
import { despiteHangUp } from '../../build/hangUp.js';
import type { ProgramError } from '../../contract/exit.ts';
import { orElse } from '../../base/orElse.ts';
import { joined, message, phrase } from '../../contract/messages/index.ts';
import { loadFailure } from '../loadFailure.ts';
import { Unsupported } from '../machine.ts';
import type { CommonJs, Require } from './commonJs.ts';
import { loadRealHandle } from './fs.ts';
import { nodeResolution, sourceOf, startError, withNodeDefaults } from './nodeLoader.ts';
import { packageFolders } from './packageFiles.ts';
import { lineBreaksOf, saysStrict, splitSloppyFiles, withOwnDirectives } from './sloppyFiles.ts';
import { bundleName, ProbedCode } from './source/probedCode.ts';

export type Main = (builtIn: Require, modules: CommonJs) => Promise<void>;

export interface Bundle {
  /** Evaluates to a `Main`. */
  readonly script: Script;
  readonly probed: ProbedCode;
  /** The folders of the bundled packages. */
  readonly packages: readonly string[];
  /** Whether Node would load the entry point as an ES module. */
  readonly isModule: boolean;
  /** Whether it has the string `ordeal`, and so may import that module. */
  readonly namesOrdeal: boolean;
  /** The frames of a stack trace that are in the program, as `file:line:column`. */
  readonly framesIn: (stack: string) => readonly string[];
}

/** Which exports of a library the harness gets. */
export type Exports = 'default' | 'all';

interface BundleOptions {
  readonly isLibrary?: boolean;
  readonly exports?: Exports;
  /** Whether its own files record the statements that run. Default: those of a program do. */
  readonly isProbed?: boolean;
  /** Whether Node's own rules apply, and not those of tsx. */
  readonly isPlainNode?: boolean;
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
  { isLibrary = false, isProbed = !isLibrary, exports = 'default', isPlainNode = false }: BundleOptions = {},
): Promise<Bundle> {
  await loadRealHandle();
  // An installation may lack this optional package, which programs in other languages do not need.
  const esbuild = await import('esbuild');
  const folder = dirname(entry);
  const rejected: string[] = [];
  const options = {
    // Imported from a stub, because the bundle becomes a function body and must not export anything.
    stdin: {
      contents: isLibrary ? libraryStub(entry, exports) : `import ${JSON.stringify(entry)};`,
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
    // A context cannot import, so a computed `import()` becomes a `require`.
    supported: { 'dynamic-import': false },
    ...{ ignoreAnnotations: true, keepNames: true, metafile: true },
    ...(isPlainNode && nodeResolution),
    plugins: [builtIns(folder, rejected, isLibrary), fileIdentity(entry, isPlainNode)],
  } satisfies BuildOptions;
  building++;
  const { outputFiles, metafile } = await despiteHangUp(() => esbuild.build(options))
    .catch((error: unknown) => {
      throw rejected[0] === undefined ? compileError(error as BuildFailure) : new Unsupported(rejected[0]);
    })
    .finally(() => void (--building === 0 && esbuild.stop()));
  if (rejected[0] !== undefined) throw new Unsupported(rejected[0]);
  const refusal = isPlainNode ? await startError(folder, metafile) : undefined;
  if (refusal !== undefined) throw compileError({ message: refusal.replaceAll(`${folder}/`, '') });
  const [map = '', code = ''] = ['.map', '.js'].map(
    (extension) => outputFiles.find(({ path }) => path.endsWith(extension))?.text,
  );
  // Much of a library's entry is for the harness, and would be listed as never run.
  const inputs = Object.keys(metafile.inputs).filter((path) => !isLibrary || resolve(folder, path) !== entry);
  const probed = new ProbedCode(code, map, folder, isProbed ? inputs : []);
  const entryFormat = metafile.inputs[relative(folder, entry)]?.format;
  const files = Object.keys(metafile.inputs).map((path) => resolve(folder, path));
  return {
    script: scriptOf(probed.text, entry, metafile, isPlainNode),
    probed,
    packages: packageFolders(files, entry),
    isModule: /\.m[jt]s$/.test(entry) || ((isPlainNode || entry.endsWith('.js')) && entryFormat === 'esm'),
    namesOrdeal: /["`]ordeal["`]/.test(code),
    framesIn: (stack) => framesIn(stack, probed),
  };
}

function libraryStub(entry: string, exports: Exports): string {
  const path = JSON.stringify(entry);
  if (exports === 'all') return `import * as exported from ${path}; __builtIn('${exportsModule}')(exported);`;
  return `import exported from ${path}; __builtIn('${exportsModule}')(exported.default ?? exported);`;
}

function scriptOf(text: string, entry: string, { inputs }: Metafile, isPlainNode: boolean): Script {
  const built = isPlainNode ? withNodeDefaults(text) : withCallableNamespaces(text);
  const files = Object.entries(inputs).filter(([path]) => !/^(node:|<stdin>)|\.json$/.test(path));
  const isStrictFile = (path: string): boolean =>
    (!isPlainNode && /\.[cm]?tsx?$/.test(path)) ||
    saysStrict(orElse(() => readFileSync(resolve(dirname(entry), path), 'utf8'), ''));
  const code = withOwnDirectives(withGuestModules(built, entry, inputs), isStrictFile);
  // Files without exports are not wrapped. They share one scope with the ES modules, and may assign to undeclared variables.
  const unwrapped = files.filter(([, { format }]) => format !== 'cjs');
  const isStrict =
    unwrapped.length > 0 && unwrapped.every(([path, { format }]) => format === 'esm' || isStrictFile(path));
  const { strict, sloppy } = isStrict ? splitSloppyFiles(code) : { strict: code, sloppy: '[]' };
  const main = JSON.stringify({ id: '.', filename: entry, path: dirname(entry), paths: [], exports: {} });
  const unwrappedPaths = JSON.stringify(unwrapped.map(([path]) => resolve(dirname(entry), path)));
  const head = [
    isStrict ? '"use strict";' : '',
    `const __main = ${main}; __modules.begin(__main, ${unwrappedPaths});`,
    // Only `eval` reaches this one.
    `var require = __modules.requireOf(${JSON.stringify(entry)});`,
  ];
  const program = `async function (__builtIn, __modules) { ${head.join(' ')}\n${strict}\n}`;
  // The files that are not strict come after the rest, so their line numbers are higher by the length of the bundle.
  const source = `((__sloppy) => ${program})(${sloppy})`;
  return new Script(source, { filename: bundleName, lineOffset: -1 });
}

/** Hands the work of esbuild's helpers to `CommonJs`, and gives each file its own `require`. No line moves. */
function withGuestModules(code: string, entry: string, inputs: Metafile['inputs']): string {
  const folder = dirname(entry);
  const define = `var __commonJS = (wrapper) => __modules.define(${JSON.stringify(folder)}, wrapper);`;
  const linked = code
    .replace(/^var __commonJS = [^]*?^\};/m, (helper) => define + lineBreaksOf(helper))
    .replaceAll(/Promise\.resolve\(\)\.then(?=\(\(\) => __toESM\()/g, '__modules.importLazily')
    .replace(/throw new Error\("Module not found in bundle: " \+ (\w+)\)/, '__modules.refuse($1)');
  // Unless the helper precedes the first file, its name may be that of a package's own function.
  if (!/^var __require = /m.test(code.slice(0, code.search(/^\/\/ /m)))) return linked;
  let file: string | undefined;
  return linked.replaceAll(/^\/\/ (.*)|(?<![\w$.'"])__require(?![\w$]|:)/gm, (found, comment?: string) => {
    // esbuild puts a comment with its path before each file.
    if (comment !== undefined && Object.hasOwn(inputs, comment)) file = resolve(folder, comment);
    return comment !== undefined || file === undefined
      ? found
      : `__modules.requireOf(${JSON.stringify(file)})`;
  });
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
function fileIdentity(entry: string, isPlainNode: boolean): Plugin {
  const setup = (build: PluginBuild): void =>
    build.onLoad({ filter: /./, namespace: 'file' }, ({ path }) => {
      if (path.endsWith('.json')) return undefined;
      if (path.endsWith('.node'))
        return { contents: `module.exports = __modules.unsupported(${JSON.stringify(basename(path))});` };
      return (isPlainNode ? loadAsNode : loadAsRunner)(build, path, entry);
    });
  return { name: 'file-identity', setup };
}

const usesIdentity = /__dirname|__filename|import\.meta|require\.main|module\.(parent|filename|path)\b/;

async function loadAsNode({ esbuild }: PluginBuild, path: string, entry: string): Promise<OnLoadResult> {
  try {
    const { text, isModule } = sourceOf(path);
    if (!(isModule ? /import\.meta|\brequire\b/ : usesIdentity).test(text)) return { contents: text };
    // An ES module has no `require`. Under another name, the bundler leaves it undefined.
    const define = isModule ? { ...metaOf(path, entry), require: 'require$' } : identityOf(path, entry);
    const { code } = await esbuild.transform(text, {
      define,
      sourcemap: 'inline',
      sourcefile: basename(path),
    });
    return { contents: code };
  } catch (error) {
    const { errors, message: text, stack = '' } = error as BuildFailure;
    const line = errors?.[0]?.location?.line ?? Number(/^.*:(\d+)\n/.exec(stack)?.[1] ?? 1);
    return { errors: [{ text: errors?.[0]?.text ?? text, location: { file: path, line } }] };
  }
}

async function loadAsRunner({ esbuild }: PluginBuild, path: string, entry: string): Promise<OnLoadResult> {
  const text = readFileSync(path, 'utf8');
  const loader: Loader = /^\.[cm]?ts$/.test(extname(path)) ? 'ts' : 'js';
  if (!usesIdentity.test(text)) return { contents: text, loader };
  const define = { ...metaOf(path, entry), ...identityOf(path, entry) };
  // Unlike a transform, a build reads tsconfig.json, which determines the semantics of class fields and
  // decorators.
  const { outputFiles } = await esbuild.build({
    ...{ entryPoints: [path], outfile: `${path}.js`, loader: { [extname(path)]: loader }, define },
    ...{ write: false, sourcemap: 'inline', logLevel: 'silent' },
  });
  return { contents: outputFiles?.[0]?.text ?? '' };
}

function metaOf(path: string, entry: string): Record<string, string> {
  const meta = {
    url: pathToFileURL(path).href,
    filename: path,
    dirname: dirname(path),
    main: path === entry,
  };
  return { 'import.meta': JSON.stringify(meta), 'import.meta.resolve': '__modules.resolveImport' };
}

function identityOf(path: string, entry: string): Record<string, string> {
  const [file, directory] = [JSON.stringify(path), JSON.stringify(dirname(path))];
  return {
    __filename: file,
    __dirname: directory,
    'require.main': path === entry ? 'module' : '__main',
    'require.main.filename': JSON.stringify(entry),
    'require.main.path': JSON.stringify(dirname(entry)),
    'module.parent': path === entry ? 'null' : '__main',
    'module.filename': file,
    'module.path': directory,
  };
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
