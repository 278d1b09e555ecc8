/** Module hooks for users' files, so that they load with no set-up. See importFile.cjs. */
import { readFileSync } from 'node:fs';

const usesCommonJs = /\b(__dirname|__filename|require\(|module\.exports)/;
let library = '';

/** @param {string} url */
export function initialize(url) {
  library = url;
}

/** @type {import('node:module').ResolveHook} */
export async function resolve(specifier, context, nextResolve) {
  // Resolve to the running copy, which need not be installed in the user's project.
  if (specifier === 'ordeal') return { url: library, format: 'module', shortCircuit: true };
  const resolved = await nextResolve(specifier, context);
  // Without `"type": "module"` in package.json, tsx would compile TypeScript to CommonJS, which has no top-level await.
  const isOwnTypeScript = /^file:.*\.tsx?$/.test(resolved.url) && !resolved.url.includes('/node_modules/');
  const isModule = isOwnTypeScript && !usesCommonJs.test(readFileSync(new URL(resolved.url), 'utf8'));
  return isModule ? { ...resolved, format: 'module' } : resolved;
}

/**
 * Keeps tsx from rewriting the library, which is large and already compiled.
 * @type {import('node:module').LoadHook}
 */
export function load(url, context, nextLoad) {
  if (url !== library) return nextLoad(url, context);
  return { format: 'module', source: readFileSync(new URL(url)), shortCircuit: true };
}
