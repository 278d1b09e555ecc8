/** Prepares a submission for grading: unpacks it, hashes its files, chooses its rubric and adds the overlay. */
import { cpSync, lstatSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { models } from '../../../nodes/index.ts';
import { closest } from '../../base/closest.ts';
import type { NetworkKind } from '../../contract/config.ts';
import { Interrupted, UsageError } from '../../contract/exit.ts';
import type { Cause } from '../../contract/cause.ts';
import type { Omission, Rubric, Text } from '../../contract/grading.ts';
import { inEveryLanguage, phraseOfError, rewritten, type Phrase } from '../../contract/messages/index.ts';
import { findManifest, readManifest } from '../../targets/submission/manifestFile.ts';
import type { Reading } from './archiveIndex.ts';
import { innerArchives, openInnerArchives } from './archives.ts';
import { linkToClassmate } from './classmateLinks.ts';
import { hashUnlessAborted } from './contentHash.ts';
import type { Part, SubmissionSource } from './discover.ts';
import { causeOfError } from '../blame/blame.ts';
import { isMachineError } from '../machineFailure.ts';
import { defaultRubric } from '../rubrics/select.ts';
import { programsOf } from '../trials/plan.ts';
import { namesIn, withoutWrappers } from './folders.ts';
import type { Layout } from './layout.ts';
import { BadFiles, Limits, requireWithinLimits } from './limits.ts';
import { linkMisspelledFiles } from './misspelledFiles.ts';
import { layoutFor, programFiles, programFolder, SeveralPrograms } from './program.ts';
import { replacementsIn, type Replacement } from './replacedWork.ts';
import { unpack, UnsupportedArchive } from './unpack.ts';
import { packedCode } from './uploads.ts';
import { overlaid, type LocatedSubmission } from './overlaid.ts';
import type { TeacherFiles } from '../rubrics/teacherFiles.ts';
import type { Description } from './description.ts';

export interface PreparedSubmission {
  readonly name: string;
  readonly folder: string;
  readonly programFolders?: LocatedSubmission['programFolders'];
  readonly replacements?: readonly Replacement[];
  /** Replaces its own submission.json. */
  readonly description?: Description;
  /** SHA-256 of its own files; empty if they cannot be read. */
  readonly hash: string;
  /** Undefined if no rubric was given and its submission.json is unusable. */
  readonly rubric: Rubric | undefined;
  /** Tests that the default rubric omits for this program. */
  readonly omitted?: readonly Omission[];
  /** Why the submission cannot be run. */
  readonly problem?: Phrase;
  /** Why the submission could not be read, if the student may not be at fault. */
  readonly withheld?: Text;
  readonly cause?: Cause;
  /** Best guess at the model, if submission.json is invalid. */
  readonly model?: string;
}

/** Throws only Interrupted. */
export async function prepareSubmission(
  source: SubmissionSource,
  given: Rubric | undefined,
  out: string,
  network: NetworkKind = 'links',
  classmates: readonly SubmissionSource[] = [],
  teacher?: TeacherFiles,
  signal?: AbortSignal,
): Promise<PreparedSubmission> {
  const { name } = source;
  let folder = source.path;
  let hash = '';
  const withheldFor = (link: Text): PreparedSubmission => ({
    name,
    folder,
    hash,
    rubric: given,
    withheld: link,
    cause: { kind: 'link' },
  });
  const link = linkToClassmate(source, classmates);
  if (link !== undefined) return withheldFor(link);
  try {
    folder = await folderOf(source, out, given, layoutFor(given, teacher?.overlay), signal);
    const packedLink = source.isArchive
      ? linkToClassmate({ ...source, path: folder }, classmates)
      : undefined;
    if (packedLink !== undefined) return withheldFor(packedLink);
    hash = await hashUnlessAborted(folder, signal);
    if (given === undefined) return { name, folder, hash, ...defaultRubric(programFolder(folder), network) };
    const own = locatePrograms(folder, given, teacher);
    if (teacher === undefined) return { name, ...own, hash, rubric: given };
    const replacements = replacementsIn(own, given, teacher);
    return { name, ...overlaid(own, given, teacher, { out, name }), replacements, hash, rubric: given };
  } catch (error) {
    if (error instanceof Interrupted) throw error;
    if (error instanceof SeveralPrograms) return { name, folder, hash, rubric: given, withheld: error.why };
    const why = studentMessage(error, source.name, folder);
    if (error instanceof UnsupportedArchive)
      return { name, folder, hash, rubric: given, withheld: inEveryLanguage(why) };
    const isMistake = (error instanceof BadFiles || error instanceof UsageError) && !isMachineError(error);
    const { why: withheld, cause } = causeOfError(why);
    const failure = isMistake ? { problem: why } : { withheld, cause };
    return { name, folder, hash, rubric: given, ...failure, ...guessModel(folder) };
  }
}

/** Throws SeveralPrograms. A program that is missing costs only its own items, so it is reported with them. */
function locatePrograms(
  folder: string,
  rubric: Rubric,
  teacher: TeacherFiles | undefined,
): LocatedSubmission {
  const programFolders = new Map<string | undefined, string>();
  for (const program of programsOf(rubric).keys()) {
    try {
      programFolders.set(program, programFolder(folder, rubric, program, teacher?.overlay));
    } catch (error) {
      if (error instanceof SeveralPrograms || !(error instanceof UsageError)) throw error;
    }
  }
  return { folder, programFolders };
}

/** The error's message without the grader's paths, which mean nothing to a student. */
export function studentMessage(error: unknown, name: string, folder: string): Phrase {
  return rewritten(phraseOfError(error), (text) =>
    text.replaceAll(`${folder}/`, '').replaceAll(folder, name),
  );
}

/**
 * An archive is unpacked, and loose files are collected, afresh each time, in case the earlier copy was edited. The folder is named after the
 * submission because that name appears in the commands that reproduce a run.
 */
async function folderOf(
  { name, path, isArchive, parts }: SubmissionSource,
  out: string,
  rubric: Rubric | undefined,
  layout: Layout,
  signal: AbortSignal | undefined,
): Promise<string> {
  const isPlainFolder = !isArchive && parts === undefined;
  if (isPlainFolder && !(await needsUnpacking(path, layout, signal))) return path;
  const parent = join(out, 'submissions', name, 'files');
  const folder = join(parent, name);
  const scratch = join(parent, `${name}.part`);
  const clear = (): void => {
    for (const made of [folder, scratch]) rmSync(made, { recursive: true, force: true, maxRetries: 5 });
  };
  clear();
  try {
    const reading = { limits: new Limits(), signal };
    if (isArchive) await unpack(path, folder, reading);
    else await assemble(parts ?? partsOf(path), folder, scratch, reading);
    await openInnerArchives(folder, layout, reading);
    for (const code of await packedCode(folder, layout, signal))
      await assemble([code], dirname(code.path), scratch, reading);
  } catch (error) {
    // What filled the disk must not stay there, or the rest of the class cannot be graded.
    clear();
    throw error;
  }
  linkMisspelledFiles(folder, rubric === undefined ? [] : programFiles(rubric));
  return folder;
}

async function needsUnpacking(folder: string, layout: Layout, signal?: AbortSignal): Promise<boolean> {
  return (
    (await innerArchives(folder, layout, signal)).length + (await packedCode(folder, layout, signal)).length >
    0
  );
}

function partsOf(folder: string): readonly Part[] {
  return namesIn(folder).map((name) => ({ path: join(folder, name), name }));
}

/** The first part with a name keeps it. Nothing is written through a link. */
async function assemble(
  parts: readonly Part[],
  folder: string,
  scratch: string,
  reading: Reading,
): Promise<void> {
  const isFree = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) === undefined;
  requireWithinLimits(parts.filter(({ isUnpacked }) => isUnpacked !== true).map(({ path }) => path));
  mkdirSync(folder, { recursive: true });
  for (const { path, name, isUnpacked = false, kept = [] } of parts) {
    const target = join(folder, name);
    if (target !== folder && !isFree(target)) continue;
    if (!isUnpacked) {
      cpSync(path, target, { recursive: true, verbatimSymlinks: true });
      continue;
    }
    await unpack(path, scratch, reading);
    mkdirSync(target, { recursive: true });
    const contents = withoutWrappers(scratch, kept);
    for (const inner of readdirSync(contents))
      if (isFree(join(target, inner))) renameSync(join(contents, inner), join(target, inner));
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Even an invalid submission.json usually has a recognisable model field. */
function guessModel(folder: string): Pick<PreparedSubmission, 'model'> {
  try {
    const [, name = ''] =
      /\bmodel\W{1,9}([\w-]+)/.exec(readManifest(findManifest(programFolder(folder)))) ?? [];
    const names = models.map((model) => model.name);
    const model = names.includes(name) ? name : closest(name, names);
    return model === null ? {} : { model };
  } catch {
    return {};
  }
}
