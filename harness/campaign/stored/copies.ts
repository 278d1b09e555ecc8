/** Evidence that two folders hold copies of one program. A copy may have been edited, so its content need not be equal. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { fieldsOf } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import { parseHandwritten } from '../../targets/submission/handwrittenJson.ts';
import { manifestName } from '../../targets/submission/manifestFile.ts';
import { textOf } from '../../text/encoding.ts';

/** What a submission usually keeps when it is edited. */
export interface Traits {
  /** The name in its submission.json. */
  readonly name?: string;
  /** The names at the top of its folder. */
  readonly files: readonly string[];
}

const filesMax = 100;
/** Names that unrelated projects share, or that a clone lacks. */
const commonName = /^(\.|readme|licen[cs]e|(node_modules|__pycache__|runs)$)/i;

/** Ignores the entry that holds `scenario`. A folder that cannot be read has no files. */
export function traitsOf(folder: string, scenario: string): Traits {
  const { name } = fieldsOf(parseHandwritten(textIn(join(folder, manifestName))).value);
  const files = orElse(() => readdirSync(folder), [])
    .filter((file) => file !== manifestName && !commonName.test(file) && !holds(join(folder, file), scenario))
    .sort()
    .slice(0, filesMax);
  return { ...(typeof name === 'string' && { name }), files };
}

/** Whether the names are equal, and at least half of the shorter list of files is in the other. */
export function areAlike(one: Traits, other: Traits): boolean {
  const shared = one.files.filter((file) => other.files.includes(file));
  if (shared.length === 0 && one.files.length > 0) return false;
  return one.name === other.name && 2 * shared.length >= Math.min(one.files.length, other.files.length);
}

/** Whether one repository is a clone or a worktree of the other, or both have the same `origin`. */
export function areClones(one: string, other: string): boolean {
  const addresses = addressesOf(one);
  return addressesOf(other).some((address) => addresses.includes(address));
}

/** The last part of the URL of a repository's `origin`. A fork keeps it, and it holds no password. */
export function remoteNameOf(folder: string): string | undefined {
  const [, source] = addressesOf(folder);
  if (source === undefined || !source.includes(':') || source.startsWith('file:')) return undefined;
  return /[/:]([\w.-]+)$/.exec(source)?.[1]?.toLowerCase();
}

/** The folder itself, and the repository from which it was made. */
function addressesOf(folder: string): readonly string[] {
  const remote = /\[remote "origin"\][^[]*?\burl = (.+)/.exec(textIn(join(folder, '.git', 'config')));
  const worktree = /^gitdir: (.+)\/worktrees\//.exec(textIn(join(folder, '.git')));
  const source = (remote ?? worktree)?.[1]?.replace(/\/?\.git$/, '');
  if (source === undefined) return [folder];
  return [folder, source.includes(':') ? source : resolve(folder, source)];
}

/** Whether `copy` has the files of `folder`, unchanged. Ignores `runFolder`. */
export function hasFilesOf(copy: string, folder: string, runFolder: string): boolean {
  const entries = orElse(() => readdirSync(folder, { withFileTypes: true }), undefined);
  if (entries === undefined) return false;
  return entries.every((entry) => {
    const [copied, own] = [join(copy, entry.name), join(folder, entry.name)];
    if (commonName.test(entry.name) || own === runFolder) return true;
    if (entry.isDirectory()) return hasFilesOf(copied, own, runFolder);
    return entry.isFile() && orElse(() => readFileSync(own).equals(readFileSync(copied)), false);
  });
}

export function holds(folder: string, path: string): boolean {
  return path === folder || path.startsWith(folder + sep);
}

/** Empty if the file cannot be read. */
function textIn(file: string): string {
  return orElse(() => textOf(readFileSync(file)), '');
}
