/**
 * Imports a user's file. This module is never bundled, because the compiled programs are cached scripts, which cannot
 * use `import()`.
 */
const { readFileSync, statSync } = require('node:fs');
const nodeModule = require('node:module');
const paths = require('node:path');
const { pathToFileURL } = require('node:url');

let hasTsx = false;
let hasHooks = false;

/**
 * Installs what the file needs, and returns the function that imports it.
 * @param {string} file
 * @param {string} library the file that `import 'ordeal'` loads
 * @returns {Promise<() => Promise<unknown>>}
 */
exports.prepareImport = async (file, library) => {
  const importFile = () => import(pathToFileURL(file).href);
  // Before Node 22, hooks run in a thread of their own, which takes longer to start than most files take to load.
  if (isSelfContained(file)) return importFile;
  // Starting tsx takes several times as long as importing JavaScript.
  if (!hasTsx && reachesTypeScript(file)) {
    (await import('tsx/esm/api').catch(explainMissing)).register();
    (await import('tsx/cjs/api')).register();
    // Hooks that are registered later run first, and ours must run before those of tsx.
    [hasTsx, hasHooks] = [true, false];
  }
  if (!hasHooks) await registerHooks(pathToFileURL(library).href);
  hasHooks = true;
  return importFile;
};

/**
 * Whether the file is JavaScript that surely loads only Node's own modules. Any other mention of loading counts against it.
 * @param {string} file
 */
function isSelfContained(file) {
  if (!/\.[cm]?js$/.test(file) || !statSync(file).isFile()) return false;
  const rest = readFileSync(file, 'utf8').replaceAll(/^import [^'"]*['"]node:[\w/]+['"]/gm, '');
  return !/import|require|from\s*['"/]/i.test(rest);
}

const filesReadMax = 200;

/**
 * Whether the file is TypeScript, or names such a file by a relative path, directly or through other files.
 * @param {string} entry
 */
function reachesTypeScript(entry) {
  const files = new Set([entry]);
  for (const file of files) {
    if (/\.[cm]?tsx?$/.test(file)) return true;
    if (files.size > filesReadMax || statSync(file, { throwIfNoEntry: false })?.isFile() !== true) continue;
    for (const [, path = ''] of readFileSync(file, 'utf8').matchAll(
      /['"`](\.\.?\/[^'"`\n]{1,200}\.[cm]?[jt]sx?)['"`]/g,
    ))
      files.add(paths.resolve(paths.dirname(file), path));
  }
  return false;
}

/**
 * The first release of each major version in which tsx uses `registerHooks`. Ours must do the same, because those hooks
 * run before all hooks of `register`, which Node 26 deprecates.
 * @type {Readonly<Record<number, readonly [minor: number, patch: number]>>}
 */
const firstWithSyncHooks = { 22: [22, 3], 24: [11, 1], 25: [1, 0] };

function usesSyncHooks() {
  const [major = 0, minor = 0, patch = 0] = process.versions.node.split('.').map(Number);
  const first = firstWithSyncHooks[major];
  return first === undefined ? major > 25 : (minor - first[0] || patch - first[1]) >= 0;
}

/** @param {string} library */
async function registerHooks(library) {
  if (!usesSyncHooks())
    return nodeModule.register('./importHooks.js', pathToFileURL(__filename), { data: library });
  const { initialize, resolve, load } = await import('./importHooks.js');
  initialize(library);
  // The types are those of Node 20, which lacks this function.
  const modern = /** @type {{ registerHooks(hooks: object): void }} */ (/** @type {unknown} */ (nodeModule));
  modern.registerHooks({ resolve, load });
}

/**
 * The package installs without tsx when the registry is unreachable.
 * @param {NodeJS.ErrnoException} error
 * @returns {never}
 */
function explainMissing(error) {
  if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
  throw new Error('loading TypeScript needs tsx: npm install --save-dev tsx');
}
