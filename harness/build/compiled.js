/**
 * Compiles sources: commands start several times faster than through a TypeScript loader, and run faster too, since the loader's
 * bookkeeping of function names is left out. Plain JavaScript, as kept.js.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { kept, ownRoot } from './kept.js';

/** The names that stand for where a module lies. */
const ownPlace = { url: 'ownUrl', folder: 'ownFolder' };

/** Packages that a program leaves where they are: few commands need them, and some read files beside them. */
const aloof = ['esbuild', 'autocannon', '@grpc/*', 'sql.js'];

/** The folders of all that runs. */
export const sourceFolders = ['nodes', 'harness', 'workloads', 'reports'];

/**
 * @typedef {object} Sources
 * @property {readonly string[]} entries what shall be compiled, with all that it imports; paths from the root
 * @property {readonly string[]} folders where all of that lies
 * @property {'esm' | 'cjs'} [format] modules that share what they import, or programs that are one file each, packages included
 * @property {string} [root] this repository unless it is given
 */

/**
 * Answers with a folder in which the entries lie under their own paths, ending in `.mjs` or `.cjs`.
 * @param {Sources} sources
 * @returns {Promise<string>}
 */
export function compiled({ entries, folders, format = 'esm', root = ownRoot }) {
  return kept({ what: [...entries, format], folders, root }, async (outdir) => {
    const { build } = await import('esbuild');
    await build({
      ...settingsFor(format),
      absWorkingDir: root,
      entryPoints: [...entries],
      outdir,
      outbase: '.',
      // Modules that several entries share exist once.
      splitting: format === 'esm',
      ...(format === 'esm' ? { packages: 'external', alias: {} } : { external: aloof }),
      // Stack traces name the sources.
      sourcemap: true,
      sourcesContent: false,
      define: { 'import.meta.url': ownPlace.url, 'import.meta.dirname': ownPlace.folder },
      plugins: [{ name: 'own-place', setup: keepPlaces }],
    });
    if (format === 'cjs') escapeIn(outdir);
  });
}

/**
 * Escapes all that is not ASCII in the programs of a folder. The compiler does so in texts and leaves it in regular expressions,
 * but whoever runs a program reads one byte a character.
 * @param {string} folder
 */
export function escapeIn(folder) {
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
 * How everything is compiled that Node shall run.
 * @param {'esm' | 'cjs'} format
 * @returns {import('esbuild').BuildOptions}
 */
export function settingsFor(format) {
  return {
    bundle: true,
    platform: 'node',
    target: 'node20',
    format,
    outExtension: { '.js': format === 'esm' ? '.mjs' : '.cjs' },
    // A script whose bytecode was kept cannot import: Node forgets for whom it would load.
    supported: { 'dynamic-import': format === 'esm' },
    // Its default build is UMD, whose `require` calls a bundler cannot follow.
    alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
    logLevel: 'silent',
  };
}

/**
 * A module that asks where it lies means its source: that is where the files beside it are.
 * @param {import('esbuild').PluginBuild} setup
 */
function keepPlaces(setup) {
  setup.onLoad({ filter: /\.(tsx?|js)$/, namespace: 'file' }, ({ path }) => {
    const text = readFileSync(path, 'utf8');
    if (!text.includes('import.meta')) return undefined;
    const url = JSON.stringify(pathToFileURL(path).href);
    const folder = JSON.stringify(dirname(path));
    // In the first line, so that the numbers of all others stay.
    const contents = `const ${ownPlace.url} = ${url}, ${ownPlace.folder} = ${folder};${text}`;
    return { contents, loader: 'default' };
  });
}
