/** Before anything runs: where the files of a submission are, what they are, and by which rubric they are graded. */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { models } from '../../../nodes/index.ts';
import { closest } from '../../../nodes/kernel/options.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import type { Rubric } from '../../contract/grading.ts';
import { findManifest, readManifest } from '../../targets/submission/manifestFile.ts';
import { hashOf } from './content.ts';
import type { Found } from './found.ts';
import { rubricFor } from './rubricChoice.ts';
import { BadArchive, unpack } from './unpack.ts';

export interface Prepared {
  readonly name: string;
  /** Where its files are. */
  readonly folder: string;
  /** SHA-256 of them; empty where they cannot be read. */
  readonly hash: string;
  /** Undefined where none was given, and no submission.json says which one to take. */
  readonly rubric: Rubric | undefined;
  /** Why it cannot be tried. */
  readonly problem?: string;
  /** The model that it seems to be, where its submission.json has mistakes. */
  readonly model?: string;
}

export async function prepared(found: Found, given: Rubric | undefined, out: string): Promise<Prepared> {
  const { name } = found;
  let folder = found.path;
  let hash = '';
  try {
    folder = await folderOf(found, out);
    hash = hashOf(folder);
    return { name, folder, hash, rubric: rubricFor(folder, given) };
  } catch (error) {
    if (!(error instanceof BadArchive || error instanceof UsageError)) throw error;
    const problem = forItsAuthor(error, found.name, folder);
    return { name, folder, hash, rubric: given, problem, ...modelNamedIn(folder) };
  }
}

/** Students read it, for whom the folders of who grades mean nothing. */
export function forItsAuthor(error: unknown, name: string, folder: string): string {
  return messageOf(error).replaceAll(`${folder}/`, '').replaceAll(folder, name);
}

/**
 * An archive is unpacked again each time, since somebody may have changed what it became. The folder has its name, which stands in
 * the lines that repeat a run.
 */
async function folderOf({ name, path, isArchive }: Found, out: string): Promise<string> {
  if (!isArchive) return path;
  const folder = join(out, 'submissions', name, 'files', name);
  if (existsSync(folder)) rmSync(folder, { recursive: true, force: true });
  await unpack(path, folder);
  return folder;
}

/** Whatever else is wrong with the file, most have this member. */
function modelNamedIn(folder: string): Pick<Prepared, 'model'> {
  try {
    const [, name = ''] = /\bmodel\W{1,9}([\w-]+)/.exec(readManifest(findManifest(folder))) ?? [];
    const names = models.map((model) => model.name);
    const model = names.includes(name) ? name : closest(name, names);
    return model === null ? {} : { model };
  } catch {
    return {};
  }
}
