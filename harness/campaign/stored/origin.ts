/**
 * Finds a scenario's program after the scenario has moved.
 *
 * A scenario is copied alone, moved along with its program, or committed at any depth of a repository and cloned. No single
 * relative path survives all three. So the options keep absolute paths, and the file lists the folders that may move as a whole.
 */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { manifestName } from '../../targets/submission/manifestFile.ts';
import type { CampaignOptions } from '../campaign.ts';
import { areAlike, areClones, hasFilesOf, holds, remoteNameOf, traitsOf, type Traits } from './copies.ts';

export interface Origin {
  /** Where the scenario was written. */
  readonly folder: string;
  /** The folders above the program that may move as a whole. */
  readonly roots: readonly string[];
  /** A copy of a root has this file in the same place. */
  readonly programFile: string;
  /** Those of a submission. */
  readonly traits?: Traits;
  /** The name of its repository on a server, if it has one. */
  readonly remote?: string;
}

/** Where the program would be if the root `from` had moved to `to`. */
interface Place {
  readonly from: string;
  readonly to: string;
  /** The folder of its `programFile`. */
  readonly program: string;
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
  const remote = remoteAbove(dirname(programFile));
  const origin = { folder, roots, programFile, ...(remote !== undefined && { remote }) };
  if (options.submission === undefined) return origin;
  return { ...origin, traits: traitsOf(dirname(programFile), folder) };
}

/**
 * The options for each program that the scenario in `file` could mean, the nearest first. The nearest is the only one if it is
 * evidently a copy of the others, since a second clone must test its own code.
 */
export function possiblePrograms(
  options: CampaignOptions,
  origin: Origin,
  file: string,
): readonly CampaignOptions[] {
  if (dirname(file) === origin.folder) return [options];
  const stored = dirname(origin.programFile);
  const isStillThere = existsSync(origin.programFile);
  const traits =
    isStillThere && options.submission !== undefined ? traitsOf(stored, origin.folder) : origin.traits;
  const fits = ({ program }: Place): boolean =>
    traits === undefined || areAlike(traits, traitsOf(program, file));
  const isDescribedOutside = options.manifest !== undefined && !holds(stored, options.manifest);
  const [nearest, ...farther] = placesAbove(file, origin).filter((place) => {
    const has = (name: string): boolean => hasSameOwner(join(place.program, name), dirname(file));
    // An exported copy has no `.git`.
    return (
      has(basename(origin.programFile)) || (isDescribedOutside && traits?.files.some(has) && fits(place))
    );
  });
  if (nearest === undefined || nearest.program === stored) return [options];

  const original: Place = { from: stored, to: stored, program: stored };
  const others = farther.filter((place) => ![stored, nearest.program].includes(place.program) && fits(place));
  if (isStillThere) others.push(original);
  const optionsAt = ({ from, to }: Place): CampaignOptions => withPathsMoved(options, from, to);
  const isCopy = others.every((other) => isCopyOf(nearest, other, origin, file));
  const isOwn = (fits(nearest) || areClones(nearest.to, nearest.from)) && !heldTheRun(nearest, origin);
  if (isOwn && isCopy && !isInOtherRepository(nearest, origin)) return [optionsAt(nearest)];
  return [nearest, ...(others.length > 0 ? others : [original])].map(optionsAt);
}

/** The nearest first. */
function placesAbove(file: string, { roots, programFile }: Origin): readonly Place[] {
  return foldersUpFrom(dirname(file)).flatMap((to) =>
    roots.map((from) => ({ from, to, program: join(to, relative(from, dirname(programFile))) })),
  );
}

/** Whether the run was written in a folder of this name outside the root. That folder then existed beside the program. */
function heldTheRun({ from, to }: Place, { folder }: Origin): boolean {
  return !holds(from, folder) && relative(from, folder).split(sep).includes(basename(to));
}

/** Tells programs from one starter apart even if the original is gone. */
function isInOtherRepository({ program }: Place, { remote }: Origin): boolean {
  const own = remoteAbove(program);
  return remote !== undefined && own !== undefined && own !== remote;
}

function remoteAbove(folder: string): string | undefined {
  const repository = foldersUpFrom(folder).find((one) => existsSync(join(one, '.git')));
  return repository === undefined ? undefined : remoteNameOf(repository);
}

/** Programs that grew from one starter look alike, so this asks for more. */
function isCopyOf(place: Place, other: Place, origin: Origin, file: string): boolean {
  const inOther = (path: string): string => join(other.program, relative(place.program, path));
  const bothHaveScenario = inOther(file) !== file && existsSync(inOther(file));
  const tookRunAlong =
    holds(place.from, origin.folder) && existsSync(join(place.to, relative(place.from, origin.folder)));
  const otherRoot = inOther(place.to);
  const isClone = otherRoot !== place.to && areClones(place.to, otherRoot);
  return (
    bothHaveScenario || tookRunAlong || isClone || hasFilesOf(place.program, other.program, origin.folder)
  );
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
