/**
 * Imports a user's file. This is a file of its own, and is never bundled, because the compiled programs are cached scripts,
 * which cannot use `import()`.
 */
const { register } = require('node:module');
const { pathToFileURL } = require('node:url');

let hasTsx = false;
let hasHooks = false;

/**
 * @param {string} file
 * @param {string} library the file that `import 'ordeal'` loads
 * @returns {Promise<Record<string, unknown>>}
 */
exports.importFile = async (file, library) => {
  // Starting tsx takes several times as long as importing JavaScript.
  if (!hasTsx && /\.[cm]?tsx?$/.test(file)) {
    (await import('tsx/esm/api')).register();
    (await import('tsx/cjs/api')).register();
    // Hooks that are registered later run first, and ours must run before those of tsx.
    [hasTsx, hasHooks] = [true, false];
  }
  if (!hasHooks)
    register('./importHooks.js', pathToFileURL(__filename), { data: pathToFileURL(library).href });
  hasHooks = true;
  return import(pathToFileURL(file).href);
};
