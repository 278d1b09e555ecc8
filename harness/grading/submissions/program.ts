/** Finds the program within a submission that a rubric item tests. */
import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { models } from '../../../nodes/index.ts';
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import {
  textIn,
  type ProgramRules,
  type Rubric,
  type RubricItem,
  type Text,
} from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import { noModelName, type Submission } from '../../contract/submission.ts';
import { readSubmission } from '../../targets/submission/manifest.ts';
import { manifestName } from '../../targets/submission/manifestFile.ts';
import { searchFolder } from '../../targets/submission/programSearch.ts';
import { manifestFileName, type TeacherFiles } from '../rubrics/teacherFiles.ts';
import { programsOf, rulesFor } from '../trials/plan.ts';
import { hashFolder } from './contentHash.ts';
import { foldersIn, withoutWrappers } from './folders.ts';
import { layoutOf, markersOf, type Layout } from './layout.ts';
import type { FileCopies } from '../../targets/submission/overlay.ts';
import { overlayFor, type LocatedSubmission } from './overlaid.ts';
import { buildFiles, isSource, projectMarkers } from './sourceFiles.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import { hasOnlyFunctions } from '../rubrics/functions.ts';
import type { Description } from './description.ts';

const listedMax = 5;
const noFiles: FileCopies = new Map();

/** A submission has several different programs in the place of one. Only a person can say which of them counts. */
export class SeveralPrograms extends UsageError {
  readonly why: Text;

  /** `folders` are relative to the submission. */
  constructor(folders: readonly string[]) {
    const list = [...folders.slice(0, listedMax), ...(folders.length > listedMax ? ['…'] : [])].join(', ');
    const why = {
      en: `the submission has ${folders.length} different programs (${list}). Keep only the one that counts, and grade it again`,
      es: `la entrega tiene ${folders.length} programas distintos (${list}). Deja solo el que cuenta y vuelve a calificarla`,
    };
    super(textIn(why, 'en'));
    this.why = why;
  }
}

export interface GradedProgram {
  readonly folder: string;
  readonly rubric: Rubric;
  /** Absent for a default rubric, which is already adapted to the program's claims and requires nothing more. */
  readonly teacher?: TeacherFiles | undefined;
  readonly description?: Description | undefined;
  /** As they were found before the overlay was laid, which would change what a search finds. */
  readonly programFolders?: LocatedSubmission['programFolders'];
}

/** Throws UsageError if the program is missing or invalid. */
export function programOf(
  { folder: root, rubric, teacher, programFolders, description }: GradedProgram,
  item: RubricItem,
): Submission {
  const folder =
    programFolders?.get(item.program) ?? programFolder(root, rubric, item.program, teacher?.overlay);
  if (description !== undefined)
    return { folder, manifest: description.manifest, manifestFile: description.manifestFile };
  const isSupplied = rulesFor(rubric, item).run !== undefined;
  const manifestFile = isSupplied ? join(teacher?.folder ?? '', manifestFileName(item.program)) : undefined;
  return readSubmission(folder, models, manifestFile, hasOnlyFunctions(item) ? { model: noModelName } : {});
}

/** Whether the program's manifest is the teacher's: a description, the rubric's own fields, or a file of the overlay. */
export function hasTeachersManifest(
  { rubric, teacher, description }: GradedProgram,
  item: RubricItem,
): boolean {
  if (description !== undefined || rulesFor(rubric, item).run !== undefined) return true;
  return overlayFor(teacher?.overlay ?? noFiles, rubric, item.program).has(manifestName);
}

/**
 * The folder of the submission's only program, or of one of the rubric's `programs`. If that has no code, the folder in
 * which it was expected. Throws SeveralPrograms, or UsageError if there is no such folder.
 */
export function programFolder(root: string, rubric?: Rubric, program?: string, overlay = noFiles): string {
  // A description's commands start where those of the team's README do.
  if (rubric?.descriptions !== undefined) return withoutWrappers(root);
  const rules = rubric === undefined ? {} : rulesFor(rubric, program === undefined ? {} : { program });
  const supplied = rubric === undefined ? noFiles : overlayFor(overlay, rubric, program);
  if (program === undefined)
    return onlyOne(candidatesIn(root, rules, supplied), root) ?? withoutWrappers(root);
  const named = foldersNamed(root, program);
  const inNamed = onlyOne(
    named.flatMap((folder) => candidatesIn(folder, rules, supplied)),
    root,
  );
  if (inNamed !== undefined) return inNamed;
  const wanted = rubric?.programs?.[program]?.model ?? program;
  const all = withNested(candidatesIn(root, {}));
  const modelOf = (folder: string): string | undefined =>
    orElse(() => readSubmission(folder, models).manifest.model, undefined);
  // An invalid submission.json may be the wanted one, and reading it says what is wrong with it.
  const found =
    onlyOne(
      all.filter((folder) => modelOf(folder) === wanted),
      root,
    ) ??
    named[0] ??
    all.find((folder) => modelOf(folder) === undefined);
  if (found !== undefined) return withoutWrappers(found);
  throw new UsageError(message('program-missing', { program, model: wanted }));
}

/** The folders with a submission.json or, if the rubric supplies that, with most of the files that it names. */
function candidatesIn(root: string, rules: ProgramRules, supplied = noFiles): readonly string[] {
  if (startsFromOverlay(rules, supplied)) return projectIn(root, projectFiles(rules, supplied));
  if (rules.run === undefined) return searchFolder(root, [manifestName]).programs;
  const files = filesOf(rules).filter((file) => !supplied.has(file));
  const { programs } = searchFolder(root, markersOf(files));
  const counts = programs.map((folder) => files.filter((file) => existsSync(join(folder, file))).length);
  const most = Math.max(...counts);
  return programs.filter((_, at) => counts[at] === most);
}

/** Whether the overlay has what starts the program, so that the rubric names no source file by which to find it. */
function startsFromOverlay(rules: ProgramRules, supplied: FileCopies): boolean {
  if (rules.run === undefined) return supplied.has(manifestName);
  const files = filesOf(rules);
  return supplied.size > 0 && files.filter(isSource).every((file) => supplied.has(file));
}

/** The innermost folder that holds all the code. Empty if there is no code. */
function projectIn(root: string, files: readonly string[]): readonly string[] {
  const { programs } = searchFolder(root, markersOf(files));
  if (programs.length === 0) return [];
  let folder = programs[0]!;
  for (const other of programs) while (!contains(folder, other)) folder = dirname(folder);
  return [folder];
}

/** The paths that identify such a program's folder. One of the overlay's subfolders shows where the overlay belongs. */
function projectFiles(rules: ProgramRules, supplied: FileCopies): readonly string[] {
  const subfolders = new Set([...supplied.keys()].map((path) => dirname(path)));
  subfolders.delete('.');
  return [...filesOf(rules), ...projectMarkers, ...subfolders];
}

/** One of several programs may be at the top of a submission, with the others in its subfolders. */
function withNested(programs: readonly string[]): readonly string[] {
  const [top, other] = programs;
  if (top === undefined || other !== undefined) return programs;
  return [top, ...foldersIn(top).flatMap((name) => candidatesIn(join(top, name), {}))];
}

function foldersNamed(root: string, program: string): readonly string[] {
  const wanted = program.toLowerCase();
  return searchFolder(root, [wanted]).programs.flatMap((parent) =>
    foldersIn(parent)
      .filter((name) => name.toLowerCase() === wanted)
      .map((name) => join(parent, name)),
  );
}

/** Copies with the same files count as one. Throws SeveralPrograms. */
function onlyOne(folders: readonly string[], root: string): string | undefined {
  if (folders.length < 2) return folders[0];
  const hashes = new Set(folders.map((folder) => orElse(() => hashFolder(folder), folder)));
  if (hashes.size === 1) return folders[0];
  throw new SeveralPrograms(folders.map((folder) => relative(root, folder) || '.'));
}

/** The command arguments that may be paths inside the program's folder. */
export function pathsIn({ run, build, leader, proxy }: ProgramRules): readonly string[] {
  return [run, build, leader?.run, proxy?.run]
    .flatMap((command = []) => command.filter((word, at) => at > 0 || word.includes('/')))
    .map((word) => word.replace(/^\.\//, ''))
    .filter((word) => /^[^-./{]/.test(word));
}

function filesOf(rules: ProgramRules): readonly string[] {
  return rules.run === undefined ? [] : [...pathsIn(rules), ...(rules.build === undefined ? [] : buildFiles)];
}

/** The paths that identify a program's folder if the rubric supplies its manifest. */
export function programFiles(rubric: Rubric): readonly string[] {
  return [...programsOf(rubric).values()].flatMap(filesOf);
}

export function layoutFor(rubric: Rubric | undefined, overlay = noFiles): Layout {
  if (rubric === undefined) return layoutOf();
  if (rubric.descriptions !== undefined) return layoutOf([], projectMarkers);
  const files = [...programsOf(rubric)].flatMap(([program, rules]) => {
    const supplied = overlayFor(overlay, rubric, program);
    return startsFromOverlay(rules, supplied) ? projectFiles(rules, supplied) : filesOf(rules);
  });
  return layoutOf(Object.keys(rubric.programs ?? {}), files);
}
