/**
 * Imports a user's file. This module is never bundled, because the compiled programs are cached scripts, which cannot
 * use `import()`.
 */
const { readFileSync, statSync } = require('node:fs');
const { registerHooks } = require('node:module');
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
  // Starting tsx takes several times as long as importing JavaScript.
  if (!hasTsx && reachesTypeScript(file)) {
    (await import('tsx/esm/api').catch(explainMissing)).register();
    (await import('tsx/cjs/api')).register();
    // Hooks that are registered later run first, and ours must run before those of tsx.
    [hasTsx, hasHooks] = [true, false];
  }
  if (!hasHooks) await installHooks(pathToFileURL(library).href);
  hasHooks = true;
  return () => import(pathToFileURL(file).href);
};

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

/** @param {string} library */
async function installHooks(library) {
  const { initialize, resolve, load } = await import('./importHooks.js');
  initialize(library);
  registerHooks({ resolve, load });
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
