/** Hashes a submission's files, so that stored results can be matched to it later. */
import { createHash } from 'node:crypto';
import {
  closeSync,
  existsSync,
  lstatSync,
  openSync,
  readlinkSync,
  readSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { basename, join, relative } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { isSystemPath } from '../../runtime/sandbox/bubblewrap.ts';
import { contains, toolFolders } from '../../runtime/sandbox/toolFolders.ts';
import { isInOrdeal } from '../../runtime/sandbox/ownPackage.ts';
import { secretPaths } from '../../runtime/sandbox/secretPaths.ts';
import { pathsIn, requireWithinLimits, stopIfAborted } from './limits.ts';
import { overlaidName } from './overlaid.ts';

/** Names that are not needed to run a program, or that running it leaves behind. */
const ignored = new Set(['.git', '__pycache__', 'runs', overlaidName, '.DS_Store']);
const pieceBytes = 2 ** 20;

/**
 * SHA-256 of names and contents, in name order. Throws TooLarge, or UsageError for a link to a private file outside the
 * folder.
 */
export function hashFolder(folder: string): string {
  const hash = createHash('sha256');
  for (const piece of piecesOf(folder)) hash.update(piece);
  return hash.digest('hex');
}

/** The same as `hashFolder`, but signals are handled between the pieces. Also throws Interrupted. */
export async function hashUnlessAborted(folder: string, signal: AbortSignal | undefined): Promise<string> {
  const hash = createHash('sha256');
  for (const piece of piecesOf(folder)) {
    hash.update(piece);
    await setImmediate();
    stopIfAborted(signal);
  }
  return hash.digest('hex');
}

/** What is hashed. Each piece is valid only until the next one is taken. */
function* piecesOf(folder: string): Generator<Buffer | string> {
  requireWithinLimits(pathsIn(folder));
  const root = realpathSync(folder);
  const buffer = Buffer.allocUnsafe(pieceBytes);
  for (const path of hashedPathsIn(folder, root)) {
    const content = contentOf(path, root);
    // The length delimits the content.
    yield `${relative(folder, path)}\0${content.length}\0`;
    if (typeof content === 'string') yield content;
    else yield* piecesOfFile(path, buffer);
  }
}

function* hashedPathsIn(folder: string, root: string): Generator<string> {
  for (const path of pathsIn(folder)) {
    if (ignored.has(basename(path)) || isGradeFolder(path)) checkLinks(path, root);
    else if (lstatSync(path).isDirectory()) yield* hashedPathsIn(path, root);
    else yield path;
  }
}

/** `grade .` writes its results inside the submission. If they counted, it could never resume. */
function isGradeFolder(path: string): boolean {
  const signs = ['.ordeal-assignment.json', 'journal.jsonl'];
  return basename(path) === 'grades' && signs.some((name) => existsSync(join(path, name)));
}

function* piecesOfFile(file: string, buffer: Buffer): Generator<Buffer> {
  const fd = openSync(file, 'r');
  try {
    for (let bytes = readSync(fd, buffer); bytes > 0; bytes = readSync(fd, buffer))
      yield buffer.subarray(0, bytes);
  } finally {
    closeSync(fd);
  }
}

/** Ignored files are not hashed, but nodes still get a copy of any file that they link to. */
function checkLinks(path: string, root: string): void {
  const found = lstatSync(path);
  if (found.isDirectory()) for (const inner of pathsIn(path)) checkLinks(inner, root);
  else if (found.isSymbolicLink() && existsSync(path) && statSync(path).isFile()) contentOf(path, root);
}

/** The length of a file, or the text that stands for anything else. Nodes get a copy of a link's file, so it counts as one. */
function contentOf(path: string, root: string): { readonly length: number } | string {
  const found = lstatSync(path);
  if (!found.isSymbolicLink()) return found.isFile() ? { length: found.size } : '';
  let target: string;
  try {
    target = realpathSync(path);
  } catch {
    return readlinkSync(path);
  }
  if (!contains(root, target) && !isPublic(target))
    throw new UsageError(message('link-outside', { link: path, target }));
  const linked = lstatSync(target);
  return linked.isFile() ? { length: linked.size } : target;
}

/** A virtual environment links to the system Python, which the sandbox exposes to every program anyway. */
function isPublic(target: string): boolean {
  if (isInOrdeal(target) || secretPaths().some((secret) => contains(secret, target))) return false;
  const home = homedir();
  const hidden = [home, process.cwd()];
  const tools = toolFolders({ env: process.env, home, hidden });
  const isHidden = hidden.some((folder) => contains(folder, target));
  return (isSystemPath(target) && !isHidden) || tools.some((folder) => contains(folder, target));
}
