/** Writes a hand-out: a runnable starter node, its README and the public part of the rubric and its files. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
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
import { layOver, readOverlay, under, type FileCopies } from '../../targets/submission/overlay.ts';
import { hasOnlyFunctions } from '../rubrics/functions.ts';
import { readRubricFiles, requireNoSecrets, type RubricFiles } from '../rubrics/rubricFiles.ts';
import { overlayInPlace } from '../submissions/overlaid.ts';
import { textOf } from '../../text/encoding.ts';
import { hasStatement, unitFiles } from '../units/index.ts';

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
  const rubric = given ?? loadRubric(model);
  const source = options.rubric === undefined ? undefined : sourceOf(options.rubric, rubric);
  const own = readRubricFiles(rubric, source?.folder ?? '.');
  if (source?.kind === 'unit') {
    const starter = [...unitFiles(source.folder, 'starter')];
    const copies = new Map(starter.map(([path, content]) => [path, { content }]));
    requireNoSecrets({ folder: source.folder, subfolder: 'starter', copies }, rubric, own);
  }
  const hasModel = (options.model ?? rubric.model) !== undefined || !rubric.items.every(hasOnlyFunctions);
  const { packages } = own.published;
  const isPlain = given === undefined;
  const spec = { rubric, model: hasModel ? model : undefined, template, language, tools, packages, isPlain };
  const choosesStarter = options.model !== undefined || template !== 'python';
  if (choosesStarter && source?.kind === 'unit') warn?.(message('unit.own-starter'));
  if (choosesStarter && source?.kind === 'course') warn?.(message('unit.one-of-course', { model }));
  const generated = withReadmeOf(own.starter, filesFor(spec, source, choosesStarter));
  // A unit's starter is among the generated files, with its comments in one language.
  const copied = copiedFiles(rubric, source?.kind === 'unit' ? { ...own, starter: new Map() } : own);
  const folder = makeGradeFolder(out);
  writeFiles(folder, generated);
  layOver(folder, copied);
  return folder;
}

/** The files of a hand-out, without the overlay's second copy. */
export function handoutListing(folder: string): readonly string[] {
  return [...readOverlay(folder, [overlayInHandout]).keys()];
}

/** A folder with a `starter` looks like a unit. If the rubric names its starter, the folder needs no statement. */
function sourceOf(given: string, rubric: Rubric): RubricSource {
  const source = locateRubric(given);
  if (source.kind !== 'unit' || rubric.starter === undefined) return source;
  const isUnit =
    resolve(source.folder, rubric.starter) === resolve(source.folder, 'starter') &&
    hasStatement(source.folder);
  return isUnit ? source : { ...source, kind: 'file' };
}

/** The starter's own README goes before the generated one. */
function withReadmeOf(starter: FileCopies, generated: Contents): Contents {
  const own = starter.get('README.md');
  if (own === undefined) return generated;
  return {
    ...generated,
    'README.md': `${textOf(own.content).trimEnd()}\n\n${generated['README.md']!.toString()}`,
  };
}

/**
 * The teacher's files that students get. The overlay is there twice: in place for `jepsen` and `sim`, and apart for
 * `grade`, which undoes a student's changes to it as the teacher's grading will. Throws UsageError.
 */
function copiedFiles(rubric: Rubric, { published, overlay, starter }: RubricFiles): FileCopies {
  const generated = ['README.md', 'rubric.yaml', ...Object.keys(manifestFiles(rubric))];
  const inPlace = overlayInPlace(overlay, rubric);
  for (const [path, { content }] of starter)
    if (published.files.get(path)?.content.equals(content) === false)
      throw new UsageError(message('rubric.starter-clashes', { path }));
  for (const [path, { content }] of inPlace)
    if (published.files.get(path)?.content.equals(content) === false)
      throw new UsageError(message('rubric.overlay-clashes', { path }));
  const files = [...starter, ...published.files, ...inPlace, ...under(overlayInHandout, overlay)];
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
