/** Hashes a submission's files, so that stored results can be matched to it later. */
import { createHash } from 'node:crypto';
import {
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { join, relative } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { isSystemPath } from '../../runtime/sandbox/bubblewrap.ts';
import { contains, toolFolders } from '../../runtime/sandbox/toolFolders.ts';
import { isInOrdeal } from '../../runtime/sandbox/ownPackage.ts';
import { secretPaths } from '../../runtime/sandbox/secretPaths.ts';
import { overlaidName } from './overlaid.ts';

/** Names that are not needed to run a program, or that running it leaves behind. */
const ignored = new Set(['.git', '__pycache__', 'runs', overlaidName, '.DS_Store']);
const filesMax = 100_000;

/** SHA-256 of names and contents, in name order. Throws UsageError for a link to a private file outside the folder. */
export function hashFolder(folder: string): string {
  const hash = createHash('sha256');
  const root = realpathSync(folder);
  let files = 0;
  const add = (path: string): void => {
    for (const name of readdirSync(path).sort()) {
      const file = join(path, name);
      if (ignored.has(name) || isGradeFolder(name, file)) {
        checkLinks(file, root);
        continue;
      }
      const found = lstatSync(file);
      if (found.isDirectory()) {
        add(file);
        continue;
      }
      files += 1;
      if (files > filesMax) throw new UsageError(message('too-many-files', { filesMax }));
      const content = found.isSymbolicLink()
        ? linkContent(file, root)
        : found.isFile()
          ? readFileSync(file)
          : '';
      // The length delimits the content.
      hash.update(`${relative(folder, file)}\0${content.length}\0`).update(content);
    }
  };
  add(folder);
  return hash.digest('hex');
}

/** `grade .` writes its results inside the submission. If they counted, it could never resume. */
function isGradeFolder(name: string, path: string): boolean {
  return name === 'grades' && existsSync(join(path, 'journal.jsonl'));
}

/** Ignored files are not hashed, but nodes still get a copy of any file that they link to. */
function checkLinks(path: string, root: string): void {
  const found = lstatSync(path);
  if (found.isDirectory()) for (const name of readdirSync(path)) checkLinks(join(path, name), root);
  else if (found.isSymbolicLink() && existsSync(path) && statSync(path).isFile()) linkContent(path, root);
}

/** Nodes get a copy of the link target, so it counts as content. */
function linkContent(link: string, root: string): Buffer | string {
  let target: string;
  try {
    target = realpathSync(link);
  } catch {
    return readlinkSync(link);
  }
  if (!contains(root, target) && !isPublic(target))
    throw new UsageError(message('link-outside', { link, target }));
  return lstatSync(target).isFile() ? readFileSync(target) : target;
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
