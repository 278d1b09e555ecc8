/**
 * Module hooks for users' files, so that they load with no set-up. They serve as synchronous and as asynchronous hooks.
 * See importFile.cjs.
 */
import { readFileSync } from 'node:fs';

const usesCommonJs = /\b(__dirname|__filename|require\(|module\.exports)/;
let library = '';

/** @param {string} url */
export function initialize(url) {
  library = url;
}

/** @type {import('node:module').ResolveHook} */
export function resolve(specifier, context, nextResolve) {
  // Resolve to the running copy, which need not be installed in the user's project.
  if (specifier === 'ordeal') return { url: library, format: 'module', shortCircuit: true };
  const resolved = nextResolve(specifier, context);
  // Synchronous hooks also see `require`, for which tsx must compile to CommonJS.
  if ([...context.conditions].includes('require')) return resolved;
  return 'then' in resolved ? resolved.then(withFormat) : withFormat(resolved);
}

/** @param {import('node:module').ResolveFnOutput} resolved */
function withFormat(resolved) {
  // Without `"type": "module"` in package.json, tsx would compile TypeScript to CommonJS, which has no top-level await.
  const isOwnTypeScript = /^file:.*\.tsx?$/.test(resolved.url) && !resolved.url.includes('/node_modules/');
  const isModule = isOwnTypeScript && !usesCommonJs.test(readFileSync(new URL(resolved.url), 'utf8'));
  return isModule ? { ...resolved, format: /** @type {const} */ ('module') } : resolved;
}

/**
 * Keeps tsx from rewriting the library, which is large and already compiled.
 * @type {import('node:module').LoadHook}
 */
export function load(url, context, nextLoad) {
  if (url !== library) return nextLoad(url, context);
  return { format: 'module', source: readFileSync(new URL(url)), shortCircuit: true };
}
