/** Compiles a program and its packages into one script, which runs in many contexts. */
import { readFileSync } from 'node:fs';
import { isBuiltin, SourceMap, type SourceMapPayload } from 'node:module';
import { dirname, extname, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Script } from 'node:vm';
import * as esbuild from 'esbuild';
import type { BuildFailure, Loader, Plugin, PluginBuild } from 'esbuild';
import { ProgramError } from '../../../contract/exit.ts';
import { orElse } from '../../../base/orElse.ts';
import { Unsupported } from '../machine.ts';
import { isSimulated } from './modules.ts';

export interface Bundle {
  /** Evaluates to `async function (builtIn)`. */
  readonly script: Script;
  /** The frames of a stack trace that are in the program, as `file:line:column`. */
  readonly framesIn: (stack: string) => readonly string[];
}

const filename = 'ordeal:program';
/** Builds share one esbuild process. Stopping it would leave the others waiting for ever. */
let building = 0;

/** A library passes its default export to this built-in module, which is a function. */
export const exportsModule = 'ordeal:exports';

/**
 * A library may import `ordeal`, which becomes a built-in module. Throws Unsupported, or ProgramError if it does not compile.
 */
export async function bundle(entry: string, { isLibrary = false } = {}): Promise<Bundle> {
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
  // Modules share one scope, so they are strict only if every file is: CommonJS may assign to undeclared variables.
  const isStrict = Object.entries(metafile.inputs).every(
    ([path, { format }]) =>
      format === 'esm' ||
      /^node:|\.json$/.test(path) ||
      /^(['"])use strict\1/m.test(orElse(() => readFileSync(resolve(folder, path), 'utf8'), '')),
  );
  const source = `(async function (require) { ${isStrict ? '"use strict";' : ''} const __builtIn = require;\n${code}\n})`;
  return {
    script: new Script(source, { filename, lineOffset: -1 }),
    framesIn: (stack) => framesIn(stack, map),
  };
}

/** Packages often import modules that they never use here, so for them only a call is rejected. */
function builtIns(folder: string, rejected: string[], isLibrary: boolean): Plugin {
  const setup = (build: PluginBuild): void => {
    build.onResolve({ filter: /^[^./]/ }, ({ path, importer }) => {
      if (isLibrary && path === 'ordeal') return { path, namespace: 'node' };
      const where = relative(folder, importer);
      if (/^(https?|jsr|npm|bun):/.test(path)) rejected.push(`${path}, which ${where} imports`);
      if (!isBuiltin(path) && !path.startsWith('node:')) return undefined;
      const name = path.replace(/^node:/, '');
      if (!isSimulated(name) && !importer.includes('node_modules'))
        rejected.push(`node:${name}, which ${where} imports`);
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
      if (!/__dirname|__filename|import\.meta|require\.main/.test(text)) return { contents: text, loader };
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
        'require.main': path === entry ? 'module' : 'null',
      };
      // Unlike a transform, a build reads tsconfig.json, which determines the semantics of class fields and
      // decorators.
      const { outputFiles } = await build.esbuild.build({
        ...{ entryPoints: [path], outfile: `${path}.js`, loader: { [extname(path)]: loader }, define },
        ...{ write: false, sourcemap: 'inline', logLevel: 'silent' },
      });
      return { contents: outputFiles?.[0]?.text ?? '', loader: 'js' };
    });
  return { name: 'file-identity', setup };
}

function compileError({ errors = [], message }: Partial<BuildFailure>): ProgramError {
  const lines = errors.slice(0, 5).map(({ location, text }) => {
    const isInFile = location !== null && location.file !== '<stdin>';
    return `  ${isInFile ? `${location.file}:${location.line}: ` : ''}${text}`;
  });
  const hint = errors.some(({ text }) => text.startsWith('Could not resolve'))
    ? ['  hint: install the packages first, or add a "build" command to submission.json']
    : [];
  const explanation = [
    'the program does not compile:',
    ...(lines.length > 0 ? lines : [`  ${message}`]),
    ...hint,
  ];
  return new ProgramError({ kind: 'build', explanation: explanation.join('\n') });
}

function framesIn(stack: string, payload: string): readonly string[] {
  const map = new SourceMap(JSON.parse(payload) as SourceMapPayload);
  return [...stack.matchAll(/ordeal:program:(\d+):(\d+)\)?$/gm)].flatMap(([, line, column]) => {
    const entry = map.findEntry(Number(line) - 1, Number(column) - 1);
    if (!('originalSource' in entry) || !/\.\w+$/.test(entry.originalSource)) return [];
    return [`${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`];
  });
}
