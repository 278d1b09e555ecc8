/**
 * Finds a scenario's program after the scenario has moved.
 *
 * A scenario is copied alone, moved along with its program, or committed at any depth of a repository and cloned. No single
 * relative path survives all three. So the options keep absolute paths, and the file lists the folders that may move as a whole.
 */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { manifestName } from '../../targets/submission/manifestFile.ts';
import type { CampaignOptions } from '../campaign.ts';

export interface Origin {
  /** Where the scenario was written. */
  readonly folder: string;
  /** The folders above the program that may move as a whole. */
  readonly roots: readonly string[];
  /** A copy of a root is recognised by having this file in the same place. */
  readonly programFile: string;
}

export const pathOptions = ['system', 'submission', 'manifest', 'maelstrom'] as const;

/** The fields of `--rules` that are stored as absolute paths. */
const pathRules = new Set(['client', 'overlay']);

/** Undefined if the options name no file. Their paths must be absolute. */
export function originOf(options: CampaignOptions, folder: string): Origin | undefined {
  const programFile = orElse(() => programFileOf(options, folder), undefined);
  if (programFile === undefined) return undefined;
  const above = foldersUpFrom(dirname(programFile));
  const shared = above.find((one) => holds(one, folder));
  const repository = above.find((one) => existsSync(join(one, '.git')));
  const project = repository ?? above.find((one) => one === process.cwd()) ?? above[0];
  const roots = [...new Set([shared, project])].filter((root) => root !== undefined);
  return { folder, roots, programFile };
}

/**
 * The options of a scenario that is now in `folder`, or undefined if they stay as they are. The nearest copy of the program
 * wins even if the original still exists, since a second clone must test its own code.
 */
export function relocated(
  options: CampaignOptions,
  origin: Origin,
  folder: string,
): CampaignOptions | undefined {
  if (folder === origin.folder) return undefined;
  for (const candidate of foldersUpFrom(folder)) {
    const root = origin.roots.find((one) =>
      hasSameOwner(join(candidate, relative(one, origin.programFile)), folder),
    );
    if (root !== undefined) return root === candidate ? undefined : withPathsMoved(options, root, candidate);
  }
  return undefined;
}

/** Moves each path that is within `from`. */
export function withPathsMoved(options: CampaignOptions, from: string, to: string): CampaignOptions {
  const move = (path: string): string => (holds(from, path) ? join(to, relative(from, path)) : path);
  const moved = { ...options };
  for (const name of [...pathOptions, 'testFolder'] as const) {
    const path = options[name];
    if (path !== undefined) moved[name] = move(path);
  }
  const { args, rules } = options;
  if (args !== undefined) moved.args = args.map(move);
  if (rules !== undefined) {
    const moveRule = (name: string, value: unknown): unknown =>
      pathRules.has(name) && typeof value === 'string' ? move(value) : value;
    // Malformed rules are reported when they are applied.
    moved.rules = orElse(() => JSON.stringify(JSON.parse(rules, moveRule)), rules);
  }
  return moved;
}

function programFileOf(options: CampaignOptions, runFolder: string): string | undefined {
  const { system, submission, manifest, maelstrom, args = [], testFolder } = options;
  const path = [submission, system, maelstrom, ...args, testFolder].find((one) => isAbsolute(one ?? ''));
  if (path === undefined || !statSync(path).isDirectory()) return path;
  if (manifest !== undefined && holds(path, manifest)) return manifest;
  // A program that is described from outside has no file of ours.
  const visible = readdirSync(path)
    .filter((name) => !name.startsWith('.'))
    .sort();
  return [manifestName, '.git', ...visible]
    .map((name) => join(path, name))
    .find((file) => existsSync(file) && !holds(file, runFolder));
}

/** False if the file does not exist. In a shared folder such as /tmp, anyone could have put a program above the scenario. */
function hasSameOwner(file: string, folder: string): boolean {
  return orElse(() => statSync(file).uid === statSync(folder).uid, false);
}

/** Starts with the folder itself, and omits the root of the file system. */
function foldersUpFrom(folder: string): readonly string[] {
  const parent = dirname(folder);
  return parent === folder ? [] : [folder, ...foldersUpFrom(parent)];
}

function holds(folder: string, path: string): boolean {
  return path === folder || path.startsWith(folder + sep);
}
