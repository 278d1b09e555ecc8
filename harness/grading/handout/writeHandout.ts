/** Writes a hand-out: a runnable starter node, its README and the public part of the rubric. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { models } from '../../../nodes/index.ts';
import { projectFile } from '../../build/projectFile.ts';
import { choose } from '../../text/choice.ts';
import { UsageError } from '../../contract/exit.ts';
import { makeGradeFolder } from '../exports/gradeFolder.ts';
import { loadRubric, locateRubric, type RubricSource } from '../rubrics/select.ts';
import { supportFiles, writeFiles } from '../rubrics/teacherFiles.ts';
import { Toolchain } from '../toolchain/toolchain.ts';
import { withCommentsIn } from './comments.ts';
import { handoutFiles, starterOf, type HandoutSpec, type Template } from './handout.ts';
import { courseHandout, unitHandout, type Contents } from './unitHandout.ts';
import type { Rubric } from '../../contract/grading.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';

export interface HandoutOptions {
  /** Defaults to the rubric's model, or else quorum. */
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
  const spec = { rubric: given ?? assignmentFor(model), model, template, language, tools };
  const source = options.rubric === undefined ? undefined : locateRubric(options.rubric);
  const choosesStarter = options.model !== undefined || template !== 'python';
  if (choosesStarter && source?.kind === 'unit') warn?.(message('unit.own-starter'));
  if (choosesStarter && source?.kind === 'course') warn?.(message('unit.one-of-course', { model }));
  const files = {
    ...supportFiles(spec.rubric, source?.folder ?? '.'),
    ...filesFor(spec, source, choosesStarter),
  };
  const folder = makeGradeFolder(out);
  writeFiles(folder, files);
  return folder;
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
