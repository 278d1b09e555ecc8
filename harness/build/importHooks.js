/** Module hooks for users' files, so that they load with no set-up. See importFile.cjs. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';

const commonJsNames = ['__dirname', '__filename', 'require', 'module'];
const mentionsCommonJs = /\b(__dirname|__filename|require\(|module\.exports)/;
let library = '';
/**
 * The CommonJS names that each ES module uses without declaring them, by URL.
 * @type {Map<string, readonly string[]>}
 */
const borrowed = new Map();

/** @param {string} url */
export function initialize(url) {
  library = url;
}

/** @type {import('node:module').ResolveHookSync} */
export function resolve(specifier, context, nextResolve) {
  // Resolve to the running copy, which need not be installed in the user's project.
  if (specifier === 'ordeal') return { url: library, format: 'module', shortCircuit: true };
  const resolved = nextResolve(specifier, context);
  // Hooks also see `require`, for which tsx must compile to CommonJS.
  if ([...context.conditions].includes('require')) return resolved;
  return withFormat(resolved);
}

/** @param {import('node:module').ResolveFnOutput} resolved */
function withFormat(resolved) {
  // Without `"type": "module"` in package.json, tsx would compile TypeScript to CommonJS, which has no top-level await.
  const isOwnTypeScript = /^file:.*\.tsx?$/.test(resolved.url) && !resolved.url.includes('/node_modules/');
  return isOwnTypeScript && isModule(resolved.url)
    ? { ...resolved, format: /** @type {const} */ ('module') }
    : resolved;
}

/**
 * A file is CommonJS only if its code uses CommonJS names, and has no top-level await.
 * @param {string} url
 */
function isModule(url) {
  const source = readFileSync(new URL(url), 'utf8');
  if (!mentionsCommonJs.test(source)) return true;
  // The compiler replaces a name only where it is code, and is not declared.
  const define = Object.fromEntries(commonJsNames.map((name) => [name, `undeclared$${name}`]));
  const code = compile(url, source, { define }) ?? '';
  const used = commonJsNames.filter((name) => code.includes(`undeclared$${name}`));
  if (used.length === 0) return true;
  if (used.includes('module') || compile(url, source, { format: 'cjs' }) !== undefined) return false;
  borrowed.set(url, used);
  return true;
}

/**
 * Undefined if the source does not compile with these options.
 * @param {string} url
 * @param {string} source
 * @param {import('esbuild').TransformOptions} options
 */
function compile(url, source, options) {
  /** @type {(name: 'esbuild') => typeof import('esbuild')} */
  const require = createRequire(import.meta.url);
  const { transformSync } = require('esbuild');
  try {
    return transformSync(source, { ...options, loader: url.endsWith('x') ? 'tsx' : 'ts', logLevel: 'silent' })
      .code;
  } catch {
    return undefined;
  }
}

/**
 * Defines the borrowed names with an import. It is hoisted, so it can stand last, where it moves no source position.
 * @param {string} url
 * @param {readonly string[] | undefined} names
 * @param {import('node:module').LoadFnOutput} loaded
 */
function withBorrowed(url, names, loaded) {
  if (names === undefined || loaded.source === undefined) return loaded;
  const file = fileURLToPath(url);
  const definitions = `import { createRequire } from 'node:module';
    export const __filename = ${JSON.stringify(file)}, __dirname = ${JSON.stringify(dirname(file))};
    export const require = createRequire(__filename);`;
  const source = typeof loaded.source === 'string' ? loaded.source : new TextDecoder().decode(loaded.source);
  const from = JSON.stringify(`data:text/javascript,${encodeURIComponent(definitions)}`);
  return { ...loaded, source: `${source}\nimport { ${names.join(', ')} } from ${from};` };
}

/**
 * Keeps tsx from rewriting the library, which is large and already compiled.
 * @type {import('node:module').LoadHookSync}
 */
export function load(url, context, nextLoad) {
  if (url === library) return { format: 'module', source: readFileSync(new URL(url)), shortCircuit: true };
  const names = borrowed.get(url);
  // These hooks may be in the chain twice, before and after those of tsx.
  borrowed.delete(url);
  return withBorrowed(url, names, nextLoad(url, context));
}
