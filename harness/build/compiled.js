/**
 * Compiles the sources ahead of time. Commands start several times faster than under a TypeScript loader, and also
 * run faster without the loader's function-name bookkeeping. Plain JavaScript, for the same reason as cache.js.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { embedReportScripts } from './browserBundle.js';
import { cached, projectRoot } from './cache.js';

/** The identifiers that replace `import.meta.url` and `import.meta.dirname`. */
const metaIdentifiers = { url: 'ownUrl', folder: 'ownFolder' };

/** Packages that are not bundled: few commands need them, and some read files from their own directory. */
const externalPackages = ['esbuild', 'autocannon', '@grpc/grpc-js'];

/** The folders that contain runtime code. */
export const sourceFolders = ['nodes', 'harness', 'workloads', 'reports'];

/**
 * @typedef {object} Sources
 * @property {readonly string[]} entries entry points, relative to the root
 * @property {readonly string[]} folders the folders that contain the entries and their imports
 * @property {'esm' | 'cjs'} [format] modules with shared chunks, or single-file programs that include their packages
 * @property {string} [root] defaults to this repository
 * @property {readonly string[]} [external] further packages that a single-file program loads from node_modules
 * @property {boolean} [isAlone] nothing else in this process uses the compiler meanwhile
 * @property {() => void} [onStart] called if there is no current output, before the work begins
 */

/**
 * Returns a folder that holds each compiled entry under its source path, with the extension `.mjs` or `.cjs`.
 * @param {Sources} sources
 * @returns {Promise<string>}
 */
export function compiled({ entries, folders, format = 'esm', root = projectRoot, ...how }) {
  const external = [...externalPackages, ...(how.external ?? [])];
  return cached({ what: [...entries, format, ...external], folders, root }, async (outdir) => {
    const compiler = await import('esbuild');
    const build = how.isAlone ? buildingAlone(compiler) : compiler.build;
    how.onStart?.();
    await build({
      ...settingsFor(format),
      absWorkingDir: root,
      entryPoints: [...entries],
      outdir,
      outbase: '.',
      // Modules shared by several entries are emitted once.
      splitting: format === 'esm' && entries.length > 1,
      ...(format === 'esm' ? { packages: 'external', alias: {} } : { external }),
      // Stack traces point to the sources.
      sourcemap: true,
      sourcesContent: false,
      define: { 'import.meta.url': metaIdentifiers.url, 'import.meta.dirname': metaIdentifiers.folder },
      plugins: [embedReportScripts, { name: 'own-place', setup: preserveImportMeta }],
    });
    if (format === 'cjs') escapeNonAscii(outdir);
  });
}

/**
 * The compiler's process ends with the build, so it can do without garbage collection, which takes a fifth of its time.
 * @param {typeof import('esbuild')} compiler
 * @returns {(options: import('esbuild').BuildOptions) => Promise<unknown>}
 */
function buildingAlone({ build, stop }) {
  return (options) => {
    const { env } = process;
    process.env = { ...env, GOGC: 'off' };
    try {
      return build(options).finally(() => void stop());
    } finally {
      process.env = env;
    }
  };
}

/**
 * Escapes all non-ASCII characters in a folder's programs, because program.js reads them as Latin-1. esbuild escapes
 * them in strings, but not in regular expressions.
 * @param {string} folder
 */
export function escapeNonAscii(folder) {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!name.endsWith('.cjs')) continue;
    const file = join(folder, name);
    const escaped = readFileSync(file, 'utf8').replace(
      /[^\0-\x7f]/g,
      (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
    writeFileSync(file, escaped);
  }
}

/**
 * The esbuild settings for all code that runs on Node.
 * @param {'esm' | 'cjs'} format
 * @returns {import('esbuild').BuildOptions}
 */
export function settingsFor(format) {
  return {
    bundle: true,
    platform: 'node',
    target: 'node26',
    format,
    outExtension: { '.js': format === 'esm' ? '.mjs' : '.cjs' },
    // A script loaded from cached bytecode cannot use `import()`: Node loses track of the importing module.
    supported: { 'dynamic-import': format === 'esm' },
    // Its default build is UMD, whose `require` calls a bundler cannot follow.
    alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
    logLevel: 'silent',
  };
}

/**
 * Makes `import.meta` refer to a module's source file, so that the module can find neighbouring files.
 * @param {import('esbuild').PluginBuild} setup
 */
function preserveImportMeta(setup) {
  setup.onLoad({ filter: /\.(tsx?|js)$/, namespace: 'file' }, ({ path }) => {
    const text = readFileSync(path, 'utf8');
    if (!text.includes('import.meta')) return undefined;
    const url = JSON.stringify(pathToFileURL(path).href);
    const folder = JSON.stringify(dirname(path));
    // Prepended to the first line, to preserve line numbers.
    const contents = `const ${metaIdentifiers.url} = ${url}, ${metaIdentifiers.folder} = ${folder};${text}`;
    return { contents, loader: 'default' };
  });
}
