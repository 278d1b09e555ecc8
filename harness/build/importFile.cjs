/**
 * Imports a user's file. This module is never bundled, because the compiled programs are cached scripts, which cannot
 * use `import()`.
 */
const { register } = require('node:module');
const { pathToFileURL } = require('node:url');

let hasTsx = false;
let hasHooks = false;

/**
 * @param {string} file
 * @param {string} library the file that `import 'ordeal'` loads
 * @returns {Promise<unknown>}
 */
exports.importFile = async (file, library) => {
  // Starting tsx takes several times as long as importing JavaScript.
  if (!hasTsx && /\.[cm]?tsx?$/.test(file)) {
    (await import('tsx/esm/api').catch(explainMissing)).register();
    (await import('tsx/cjs/api')).register();
    // Hooks that are registered later run first, and ours must run before those of tsx.
    [hasTsx, hasHooks] = [true, false];
  }
  if (!hasHooks)
    register('./importHooks.js', pathToFileURL(__filename), { data: pathToFileURL(library).href });
  hasHooks = true;
  return import(pathToFileURL(file).href);
};

/**
 * The package installs without tsx when the registry is unreachable.
 * @param {NodeJS.ErrnoException} error
 * @returns {never}
 */
function explainMissing(error) {
  if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
  throw new Error('loading TypeScript needs tsx: npm install --save-dev tsx');
}
