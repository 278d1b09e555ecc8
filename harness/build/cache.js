/**
 * A cache of build outputs, invalidated when any source changes. Plain JavaScript, because it runs before any
 * TypeScript loader is available.
 */
import {
  accessSync,
  chmodSync,
  constants,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { crc32 } from 'node:zlib';
import { despiteHangUp } from './hangUp.js';

/** The root of this repository. */
export const projectRoot = fileURLToPath(new URL('../../', import.meta.url));

/** Entries unused for this long are evicted on the next build. No run lasts that long. */
const retentionMs = 24 * 3600 * 1000;
/** The environment variable in which `pinSources` leaves its result, as JSON. */
const pinVariable = 'ORDEAL_PINNED_SOURCES';

/**
 * @typedef {object} Made
 * @property {readonly string[]} what distinguishes this output from others built from the same sources
 * @property {readonly string[]} folders the source folders
 * @property {string} [root] defaults to this repository
 */

/**
 * Returns the folder that `make` has filled, now or earlier. Safe to call from concurrent processes: unfinished
 * output is never visible. If the cache is unusable, because node_modules is read-only, full or owned by another user, the
 * folder is temporary and is removed when this process exits.
 * @param {Made} made
 * @param {(folder: string) => Promise<void>} make
 * @returns {Promise<string>}
 */
export async function cached({ what, folders, root = projectRoot }, make) {
  const cache = cacheIn(root);
  const pinned = pinnedFingerprint(folders, root);
  const pinnedFolder = pinned === undefined ? undefined : join(cache, entryName(what, pinned));
  if (pinnedFolder !== undefined && isReadable(pinnedFolder)) return markUsed(pinnedFolder);
  const folder = join(cache, entryName(what, fingerprint(folders, root)));
  if (existsSync(folder)) return isReadable(folder) ? markUsed(folder) : makeTemporary(root, make);
  let staging;
  try {
    mkdirSync(cache, { recursive: true });
    removeOld(cache);
    staging = mkdtempSync(join(cache, 'making-'));
    // mkdtemp creates a private folder, but any user who can read the checkout must be able to run it.
    chmodSync(staging, statSync(cache).mode);
  } catch (error) {
    const { code = '' } = /** @type {NodeJS.ErrnoException} */ (error);
    // Node reports ENOENT when it cannot create folders inside a read-only one.
    if (!['EACCES', 'EPERM', 'EROFS', 'ENOSPC', 'ENOENT'].includes(code)) throw error;
    return makeTemporary(root, make);
  }
  try {
    await despiteHangUp(() => make(staging));
    renameSync(staging, folder);
  } catch (error) {
    // Another process finished first, with identical output.
    if (existsSync(folder)) return folder;
    if (!isDiskFull(error)) throw error;
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
  return existsSync(folder) ? folder : makeTemporary(root, make);
}

/**
 * esbuild's errors have no code, and quote the system.
 * @param {unknown} error
 */
function isDiskFull(error) {
  return (
    error instanceof Error && /ENOSPC|EDQUOT|no space left on device|quota exceeded/i.test(error.message)
  );
}

/**
 * Lets this process and its descendants take these sources to be unchanged. Reading their times is a quarter of the cost of a short
 * command, and the test suite starts thousands. An output that is still missing is made from the current sources, under their own name.
 * @param {readonly string[]} folders
 * @param {string} [root]
 */
export function pinSources(folders, root = projectRoot) {
  process.env[pinVariable] = JSON.stringify([sourcesName(folders, root), fingerprint(folders, root)]);
}

/**
 * @param {readonly string[]} folders
 * @param {string} root
 * @returns {string | undefined}
 */
function pinnedFingerprint(folders, root) {
  const [name, pinned] = /** @type {string[]} */ (JSON.parse(process.env[pinVariable] ?? '[]'));
  return name === sourcesName(folders, root) ? pinned : undefined;
}

/**
 * @param {readonly string[]} folders
 * @param {string} root
 */
function sourcesName(folders, root) {
  return [root, ...folders].join(' ');
}

/**
 * @param {readonly string[]} what
 * @param {string} sources their fingerprint
 */
function entryName(what, sources) {
  return `${sources}-${checksum(JSON.stringify([process.version, what]))}`;
}

/** @param {string} text */
function checksum(text) {
  return crc32(text).toString(16).padStart(8, '0');
}

/**
 * Inside node_modules, so that package imports resolve from there.
 * @param {string} root
 */
export function cacheIn(root) {
  return join(root, 'node_modules', '.cache', 'ordeal', 'compiled');
}

/**
 * @param {string} root
 * @param {(folder: string) => Promise<void>} make
 */
async function makeTemporary(root, make) {
  try {
    return await fillTemporary(root, make);
  } catch (error) {
    if (!isDiskFull(error)) throw error;
    const text = `no space to compile Ordeal in ${cacheIn(root)} or ${tmpdir()}: free some, or set TMPDIR to another folder`;
    throw Object.assign(new Error(text), { code: 'ENOSPC' });
  }
}

/**
 * @param {string} root
 * @param {(folder: string) => Promise<void>} make
 */
async function fillTemporary(root, make) {
  const parent = mkdtempSync(join(tmpdir(), 'ordeal-compiled-'));
  process.once('exit', () => rmSync(parent, { recursive: true, force: true }));
  // Beside the output, not in it: a recursive listing of the output would follow the link.
  symlinkSync(join(root, 'node_modules'), join(parent, 'node_modules'), 'junction');
  const folder = join(parent, 'compiled');
  mkdirSync(folder);
  await despiteHangUp(() => make(folder));
  return folder;
}

/** @param {string} folder */
function isReadable(folder) {
  try {
    accessSync(folder, constants.R_OK | constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * Protects the folder from eviction: nodes are restarted from it throughout a run.
 * @param {string} folder
 */
function markUsed(folder) {
  try {
    utimesSync(folder, new Date(), new Date());
  } catch {
    // The folder is owned by another user. It is still usable.
  }
  return folder;
}

/**
 * A fingerprint of the sources, based on file sizes and modification times, as in make. It includes the newest time
 * and the total size, since the checksum alone could collide. Every command waits for it, so it avoids `node:crypto`
 * and needless path manipulation.
 * @param {readonly string[]} folders
 * @param {string} root
 */
function fingerprint(folders, root) {
  const lines = [root];
  let bytes = 0;
  let newestMs = 0;
  /** @param {string} file */
  const add = (file) => {
    const found = statSync(file, { throwIfNoEntry: false });
    lines.push(`${file} ${found?.size} ${found?.mtimeMs}`);
    bytes += found?.size ?? 0;
    newestMs = Math.max(newestMs, found?.mtimeMs ?? 0);
  };
  for (const folder of folders) for (const file of sourcesIn(join(root, folder))) add(file);
  for (const file of ['package.json', 'package-lock.json', 'tsconfig.json']) add(join(root, file));
  for (const script of ['cache.js', 'compiled.js']) add(fileURLToPath(new URL(script, import.meta.url)));
  return `${Math.round(newestMs)}-${bytes}-${checksum(lines.sort().join('\n'))}`;
}

/**
 * @param {string} folder
 * @returns {string[]}
 */
function sourcesIn(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return sourcesIn(path);
    return /\.(tsx?|js|json|proto)$/.test(entry.name) ? [path] : [];
  });
}

/** @param {string} cache */
function removeOld(cache) {
  for (const name of readdirSync(cache)) {
    const folder = join(cache, name);
    const usedMs = statSync(folder, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (Date.now() - usedMs > retentionMs) rmSync(folder, { recursive: true, force: true });
  }
}
