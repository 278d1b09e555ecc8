/**
 * Finds the program among everything that one student handed in: archives, loose files, or both. If there are several
 * programs, each becomes a submission, because only the teacher can say which one counts.
 */
import { lstatSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import type { LeftOver, ProgramRules } from '../../contract/grading.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import { parseHandwritten } from '../../targets/submission/handwrittenJson.ts';
import { manifestName, readManifest } from '../../targets/submission/manifestFile.ts';
import { searchFolder } from '../../targets/submission/programSearch.ts';
import { listingOf, stemOf, type Listing } from './archives.ts';
import type { Part, SubmissionSource } from './discover.ts';
import { archiveExtension, archivesIn, isFolder, namesIn } from './folders.ts';
import { isMarker, markersOf, type Layout } from './layout.ts';
import { platformName, withoutVersion } from './platformNames.ts';
import { pathsIn } from './program.ts';

export interface Found {
  readonly submissions: readonly SubmissionSource[];
  readonly leftOver: readonly LeftOver[];
  /** How many files and folders the submissions are made of. */
  readonly used: number;
}

type Archive = Part & Listing;

/** Each choice is an archive alone, or the parts of one folder. */
type Choice = { readonly archive: Part } | { readonly parts: readonly Part[] };

/** A folder that has no archive is the submission as it stands. So is one that links to an archive. */
export async function programsInFolder(
  source: SubmissionSource,
  layout: Layout,
  signal?: AbortSignal,
): Promise<Found> {
  const archives = source.isArchive ? [] : archivesIn(source.path);
  // The link may lead to a classmate's work, which is found out when the folder is hashed.
  if (archives.length === 0 || archives.some((name) => lstatSync(join(source.path, name)).isSymbolicLink()))
    return { submissions: [source], leftOver: [], used: 1 };
  const uploads = namesIn(source.path).map((name) => ({ path: join(source.path, name), name }));
  const all = await choose(uploads, layout, signal);
  // In a student's own project folder, an archive beside the program is no submission of its own.
  const own = all.filter((choice) => 'parts' in choice);
  const choices = own.length > 0 && platformName(source.name) === undefined ? own : all;
  const submissions = choices.map((choice) => {
    if ('parts' in choice)
      return choice.parts.some(({ isUnpacked }) => isUnpacked) ? { ...source, ...choice } : source;
    const { path, name } = choice.archive;
    return {
      ...source,
      name: choices.length === 1 ? source.name : `${source.name}_${stemOf(name)}`,
      path,
      isArchive: true,
    };
  });
  return account(submissions, choices, uploads, source.name);
}

/** The archives beside a submission.json, at any depth in `root`, that hold the code which its commands name. */
export async function packedCode(
  root: string,
  layout: Layout,
  signal?: AbortSignal,
): Promise<readonly Part[]> {
  const found: Part[] = [];
  for (const path of searchFolder(root, [manifestName]).programs) {
    if (!contains(realpathSync(root), realpathSync(path))) continue;
    const { submissions } = await programsInFolder({ name: '', path, isArchive: false }, layout, signal);
    found.push(...(submissions[0]?.parts ?? []).filter(({ name }) => name === '.'));
  }
  return found;
}

/** `paths` are the entries of a download that start with `prefix`. */
export async function programsInFiles(
  prefix: string,
  paths: readonly string[],
  layout: Layout,
  signal?: AbortSignal,
): Promise<Found> {
  const uploads = paths
    .map((path) => ({ path, parsed: platformName(basename(path)) }))
    .sort((one, other) => (other.parsed?.file ?? 0) - (one.parsed?.file ?? 0))
    .map(({ path, parsed: { upload = '' } = {} }) => ({
      path,
      name: /^\.*$/.test(upload) ? basename(path) : upload,
    }));
  const latest = uploads.filter((one) => uploads.find(({ name }) => name === one.name) === one);
  const choices = await choose(withOriginalNames(latest), layout, signal);
  const origin = platformName(basename(paths[0] ?? ''))?.platform === 'moodle' && { moodlePrefix: prefix };
  const submissions = choices.map((choice) =>
    'parts' in choice
      ? { name: prefix, path: join(dirname(paths[0] ?? ''), prefix), isArchive: false, ...origin, ...choice }
      : { name: stemOf(basename(choice.archive.path)), path: choice.archive.path, isArchive: true },
  );
  return account(submissions, choices, uploads, prefix);
}

/** The number in node-2.py may be part of the real name, so both names are kept. `uploads` has the latest first. */
function withOriginalNames(uploads: readonly Part[]): readonly Part[] {
  const parts = [...uploads];
  for (const { path, name } of uploads) {
    const original = withoutVersion(name);
    if (!archiveExtension.test(name) && original !== '' && !parts.some((part) => part.name === original))
      parts.push({ path, name: original });
  }
  return parts;
}

async function choose(
  uploads: readonly Part[],
  layout: Layout,
  signal?: AbortSignal,
): Promise<readonly Choice[]> {
  const packed = uploads.filter(isArchive);
  const loose = uploads.filter((upload) => !isArchive(upload));
  const below = loose.map(({ path }) => searchFolder(path, layout.markers));
  const isLooseProgram =
    loose.some(({ name }) => isMarker(name, layout)) || below.some(({ programs }) => programs.length > 0);
  const hasDeeperArchives = below.some(({ otherFiles }) =>
    otherFiles.some((file) => archiveExtension.test(file)),
  );
  const [only, other] = packed;
  if (only === undefined) return [{ parts: uploads }];
  if (other === undefined && !isLooseProgram && !hasDeeperArchives) return [{ archive: only }];

  const archives: Archive[] = [];
  for (const upload of packed)
    archives.push({ ...upload, ...(await listingOf(upload.path, layout, signal)) });
  const programs = archives.filter((archive) => archive.programs > 0);
  const unpacked = (
    chosen: readonly Part[],
    into: (name: string) => string,
    kept: readonly string[] = [],
  ): Choice => ({
    parts: [
      ...loose,
      ...chosen.map(({ path, name }) => ({ path, name: into(name), isUnpacked: true, kept })),
    ],
  });
  if (layout.programs.length > 0 && programs.length > 1 && programs.every((one) => one.programs === 1))
    return [unpacked(programs, (name) => stemOf(withoutVersion(name)))];

  // A loose submission.json may describe code that was uploaded as an archive.
  const lacking = filesNamedBy(loose).filter(
    (file) => !loose.some(({ name }) => name.toLowerCase() === file),
  );
  const code = archives.filter(({ names }) => lacking.some((file) => names.has(file)));
  const isComplete = isLooseProgram && code.length === 0;
  if (code.length === 1 && code[0]?.names.has(manifestName) === false)
    return [unpacked(code, () => '.', lacking)];
  // What archives in archives hold is only known once they are unpacked, so they all go into one folder.
  const promising = archives.filter((archive) => archive.programs > 0 || archive.hasArchives);
  if (!isLooseProgram && (hasDeeperArchives || promising.length > programs.length))
    return [unpacked(promising, (name) => name)];
  return [
    ...(isComplete || programs.length === 0 ? [{ parts: uploads }] : []),
    ...programs.map((archive) => ({ archive })),
  ];
}

/** Whether the archive is certainly one student's, judging by its list of files. */
export function holdsOneProgram({ programs, names }: Listing): boolean {
  return programs === 1 && ![...names].some((name) => archiveExtension.test(name) || platformName(name));
}

/** The lower-case names in the commands of a loose submission.json. */
function filesNamedBy(loose: readonly Part[]): readonly string[] {
  const manifest = loose.find(({ name }) => name.toLowerCase() === manifestName);
  if (manifest === undefined) return [];
  const paths = orElse(
    () => pathsIn(parseHandwritten(readManifest(manifest.path)).value as ProgramRules),
    [],
  );
  return markersOf(paths);
}

/** An archive that stays packed is left over, although the program's folder has a copy for its build. */
function account(
  submissions: readonly SubmissionSource[],
  choices: readonly Choice[],
  uploads: readonly Part[],
  owner: string,
): Found {
  const graded = choices.flatMap((choice) =>
    'parts' in choice ? choice.parts.filter((part) => part.isUnpacked || !isArchive(part)) : [choice.archive],
  );
  const leftOver = uploads
    .filter((upload) => !graded.some(({ path }) => path === upload.path))
    .map(({ path }) => ({ name: basename(path), owner }));
  return { submissions, leftOver, used: uploads.length - leftOver.length };
}

function isArchive({ path, name }: Part): boolean {
  return archiveExtension.test(name) && !isFolder(path);
}
