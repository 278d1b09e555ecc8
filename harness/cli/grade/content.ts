/** What a submission consists of: its files as one hash, by which results are known again. */
import { createHash } from 'node:crypto';
import { existsSync, lstatSync, readdirSync, readFileSync, readlinkSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, relative, sep } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { isOfSystem } from '../../runtime/sandbox/bubblewrap.ts';
import { holds, toolFolders } from '../../runtime/sandbox/toolFolders.ts';

/** What no program needs to run, and what it leaves behind when it was tried by hand. */
const leftOut = new Set(['.git', '__pycache__', 'runs', '.DS_Store']);
const filesMax = 100_000;

/** SHA-256 over names and contents, in the order of names. Throws UsageError for links that lead to files of who grades. */
export function hashOf(folder: string): string {
  const hash = createHash('sha256');
  const root = realpathSync(folder);
  let files = 0;
  const add = (path: string): void => {
    for (const name of readdirSync(path).sort()) {
      if (leftOut.has(name)) continue;
      const file = join(path, name);
      const found = lstatSync(file);
      if (found.isDirectory()) {
        add(file);
        continue;
      }
      files += 1;
      if (files > filesMax) throw new UsageError(`it has more than ${filesMax} files`);
      const content = found.isSymbolicLink() ? linked(file, root) : found.isFile() ? readFileSync(file) : '';
      // The length keeps names and contents apart.
      hash.update(`${relative(folder, file)}\0${content.length}\0`).update(content);
    }
  };
  add(folder);
  return hash.digest('hex');
}

/** What a link leads to is copied for nodes to read. */
function linked(link: string, root: string): Buffer | string {
  let target: string;
  try {
    target = realpathSync(link);
  } catch {
    return readlinkSync(link);
  }
  if (!holds(root, target) && !isOfAnother(target, root) && !isSeenByAll(target))
    throw new UsageError(
      `${link} is a link that leads out of the submission, to ${target}: the file itself has to be handed in`,
    );
  return lstatSync(target).isFile() ? readFileSync(target) : target;
}

/** Variants of one program lie beside each other, and share its files. Nothing else there is theirs: a rubric, a roster. */
function isOfAnother(target: string, root: string): boolean {
  const around = dirname(root);
  const [neighbour = ''] = relative(around, target).split(sep, 1);
  return neighbour !== '..' && existsSync(join(around, neighbour, 'submission.json'));
}

/** A virtual environment has links to the Python of the machine, which a sandbox shows to every program. */
function isSeenByAll(target: string): boolean {
  const home = homedir();
  const hidden = [home, process.cwd()];
  const tools = toolFolders({ env: process.env, home, hidden });
  const isHidden = hidden.some((folder) => holds(folder, target));
  return (isOfSystem(target) && !isHidden) || tools.some((folder) => holds(folder, target));
}
