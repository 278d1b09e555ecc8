/** Writes a hand-out: a runnable starter node, its README and the public part of the rubric and its files. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { models } from '../../../nodes/index.ts';
import { projectFile } from '../../build/projectFile.ts';
import { choose } from '../../text/choice.ts';
import { UsageError } from '../../contract/exit.ts';
import { makeGradeFolder } from '../exports/gradeFolder.ts';
import { loadRubric, locateRubric, type RubricSource } from '../rubrics/select.ts';
import { manifestFiles, writeFiles } from '../rubrics/teacherFiles.ts';
import { Toolchain } from '../toolchain/toolchain.ts';
import { withCommentsIn } from './comments.ts';
import { handoutFiles, overlayInHandout, starterOf, type HandoutSpec, type Template } from './handout.ts';
import { courseHandout, unitHandout, type Contents } from './unitHandout.ts';
import type { Rubric } from '../../contract/grading.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { layOver, under, type FileCopies } from '../../targets/submission/overlay.ts';
import { hasOnlyFunctions } from '../rubrics/functions.ts';
import { readRubricFiles, requireNoSecrets, type RubricFiles } from '../rubrics/rubricFiles.ts';
import { overlayFor } from '../submissions/overlaid.ts';
import { programsOf } from '../trials/plan.ts';
import { unitFiles } from '../units/index.ts';

export interface HandoutOptions {
  /** Defaults to the rubric's model, or else quorum. A rubric of functions needs none. */
  readonly model?: string;
  readonly template: Template;
  /** Defaults to the model's built-in rubric. */
  readonly rubric?: string;
  readonly language: string;
  /** A new or empty folder. */
  readonly out: string;
}

/** Returns the absolute path of the folder. Throws UsageError. */
export function writeHandout(options: HandoutOptions, warn?: (warning: Phrase) => void): string {
  const { template, language, out } = options;
  const given = options.rubric === undefined ? undefined : loadRubric(options.rubric);
  const { name: model } = choose('model', models, options.model ?? given?.model ?? 'quorum');
  if (given?.model !== undefined && given.model !== model)
    throw new UsageError(message('rubric.other-model', { expected: given.model, model }));
  if (existsSync(out) && readdirSync(out).length > 0)
    throw new UsageError(message('folder-not-empty', { folder: resolve(out) }));
  const tools = new Toolchain(given, false).announced();
  const rubric = given ?? assignmentFor(model);
  const source = options.rubric === undefined ? undefined : locateRubric(options.rubric);
  const own = readRubricFiles(rubric, source?.folder ?? '.');
  if (source?.kind === 'unit') requireNoSecrets(starterPaths(source.folder), own.secrets);
  const hasModel = (options.model ?? rubric.model) !== undefined || !rubric.items.every(hasOnlyFunctions);
  const { packages } = own.published;
  const spec = { rubric, model: hasModel ? model : undefined, template, language, tools, packages };
  const choosesStarter = options.model !== undefined || template !== 'python';
  if (choosesStarter && source?.kind === 'unit') warn?.(message('unit.own-starter'));
  if (choosesStarter && source?.kind === 'course') warn?.(message('unit.one-of-course', { model }));
  const generated = filesFor(spec, source, choosesStarter);
  const copied = copiedFiles(rubric, own);
  const folder = makeGradeFolder(out);
  writeFiles(folder, generated);
  layOver(folder, copied);
  return folder;
}

function starterPaths(unit: string): readonly string[] {
  return [...unitFiles(unit, 'starter').keys()].map((path) => join(unit, 'starter', path));
}

/**
 * The teacher's files that students get. The overlay is there twice: in place for `jepsen` and `sim`, and apart for
 * `grade`, which undoes a student's changes to it as the teacher's grading will. Throws UsageError.
 */
function copiedFiles(rubric: Rubric, { published, overlay }: RubricFiles): FileCopies {
  const generated = ['README.md', 'rubric.yaml', ...Object.keys(manifestFiles(rubric))];
  const inPlace = [...programsOf(rubric).keys()].flatMap((program) => [
    ...under(program ?? '', overlayFor(overlay, rubric, program)),
  ]);
  for (const [path, { content }] of inPlace)
    if (published.files.get(path)?.content.equals(content) === false)
      throw new UsageError(message('rubric.overlay-clashes', { path }));
  const files = [...published.files, ...inPlace, ...under(overlayInHandout, overlay)];
  return new Map(files.filter(([path]) => !generated.includes(path)));
}

function filesFor(
  spec: Required<HandoutSpec>,
  source: RubricSource | undefined,
  choosesStarter: boolean,
): Contents {
  if (source?.kind === 'unit') return unitHandout(source.folder, spec);
  if (source?.kind === 'course' && !choosesStarter) return courseHandout(spec);
  const starter = starterOf(spec);
  if (starter === undefined) return handoutFiles(spec);
  const text = readFileSync(projectFile(`harness/grading/handout/${starter.source}`), 'utf8');
  return { [starter.name]: withCommentsIn(text, spec.language), ...handoutFiles(spec) };
}

/** The hand-out asks a Raft for its state, so its rubric can require it. */
function assignmentFor(model: string): Rubric {
  const { items, ...rubric } = loadRubric(model);
  return { ...rubric, ...(model === 'raft' && { state: '/state' }), items };
}
