/**
 * What is made of the sources, once, and kept until one of them changes.
 * This file is plain JavaScript, because it runs before anything could load another language.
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

/** This repository. */
export const ownRoot = fileURLToPath(new URL('../../', import.meta.url));

/** What nobody used for so long is removed when something is made anew; nothing runs that long. */
const keptMs = 24 * 3600 * 1000;

/**
 * @typedef {object} Made
 * @property {readonly string[]} what names it, among all that is made of the same sources
 * @property {readonly string[]} folders where the sources lie
 * @property {string} [root] this repository unless it is given
 */

/**
 * Answers with the folder that `make` has filled, now or earlier. Processes may ask at the same time; what is unfinished is
 * seen by nobody. Where nothing can be kept, because node_modules belongs to somebody else or is read-only, the folder is a
 * temporary one that goes with this process.
 * @param {Made} made
 * @param {(folder: string) => Promise<void>} make
 * @returns {Promise<string>}
 */
export async function kept({ what, folders, root = ownRoot }, make) {
  // Inside of node_modules, so that an import of a package finds it from there.
  const cache = join(root, 'node_modules', '.cache', 'ordeal', 'compiled');
  const folder = join(cache, fingerprint(what, folders, root));
  if (existsSync(folder)) return isReadable(folder) ? inUse(folder) : passing(root, make);
  let making;
  try {
    mkdirSync(cache, { recursive: true });
    removeOld(cache);
    making = mkdtempSync(join(cache, 'making-'));
    // mkdtemp makes a private folder, but everyone who can read the checkout may run it.
    chmodSync(making, statSync(cache).mode);
  } catch (error) {
    const { code = '' } = /** @type {NodeJS.ErrnoException} */ (error);
    // ENOENT is what Node says when it cannot make folders in one that is read-only.
    if (!['EACCES', 'EPERM', 'EROFS', 'ENOSPC', 'ENOENT'].includes(code)) throw error;
    return passing(root, make);
  }
  try {
    await make(making);
    renameSync(making, folder);
  } catch (error) {
    // Somebody else was faster: what they made is the same.
    if (!existsSync(folder)) throw error;
  } finally {
    rmSync(making, { recursive: true, force: true });
  }
  return folder;
}

/**
 * @param {string} root
 * @param {(folder: string) => Promise<void>} make
 */
async function passing(root, make) {
  const parent = mkdtempSync(join(tmpdir(), 'ordeal-compiled-'));
  process.once('exit', () => rmSync(parent, { recursive: true, force: true }));
  // Beside the output, not in it: a recursive listing of the output would follow the link.
  symlinkSync(join(root, 'node_modules'), join(parent, 'node_modules'), 'junction');
  const folder = join(parent, 'compiled');
  mkdirSync(folder);
  await make(folder);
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
 * Nodes are started from it again and again as long as a run goes on.
 * @param {string} folder
 */
function inUse(folder) {
  try {
    utimesSync(folder, new Date(), new Date());
  } catch {
    // It belongs to somebody else, who will not remove it either.
  }
  return folder;
}

/**
 * Changes whenever a source does: sizes and times of files tell, as they do for make. The newest time and the size of all
 * stand beside the checksum, which alone could be the same by chance. A few ms for 600 files, since every command waits for it:
 * that is why it does without `node:crypto`, and without paths that are joined and split again.
 * @param {readonly string[]} what
 * @param {readonly string[]} folders
 * @param {string} root
 */
function fingerprint(what, folders, root) {
  const lines = [JSON.stringify([process.version, root, what])];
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
  for (const how of ['kept.js', 'compiled.js']) add(fileURLToPath(new URL(how, import.meta.url)));
  const sum = crc32(lines.sort().join('\n')).toString(16).padStart(8, '0');
  return `${Math.round(newestMs)}-${bytes}-${sum}`;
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
    if (Date.now() - usedMs > keptMs) rmSync(folder, { recursive: true, force: true });
  }
}
