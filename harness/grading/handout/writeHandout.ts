/** Writes a hand-out: a runnable starter node, its README and the public part of the rubric. */
import { copyFileSync, existsSync, readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { models } from '../../../nodes/index.ts';
import { projectFile } from '../../build/projectFile.ts';
import { choose } from '../../text/choice.ts';
import { UsageError } from '../../contract/exit.ts';
import { makeGradeFolder } from '../exports/gradeFolder.ts';
import { loadRubric } from '../rubrics/select.ts';
import { supportFiles, writeFiles } from '../rubrics/teacherFiles.ts';
import { Toolchain } from '../toolchain/toolchain.ts';
import { handoutFiles, starterOf, type Template } from './handout.ts';
import type { Rubric } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';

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
export function writeHandout(options: HandoutOptions): string {
  const { template, language, out } = options;
  const given = options.rubric === undefined ? undefined : loadRubric(options.rubric);
  const { name: model } = choose('model', models, options.model ?? given?.model ?? 'quorum');
  if (given?.model !== undefined && given.model !== model)
    throw new UsageError(message('rubric.other-model', { expected: given.model, model }));
  if (existsSync(out) && readdirSync(out).length > 0)
    throw new UsageError(message('folder-not-empty', { folder: resolve(out) }));
  const tools = new Toolchain(given, false).announced();
  const spec = { rubric: given ?? assignmentFor(model), model, template, language, tools };
  const support = supportFiles(spec.rubric, dirname(options.rubric ?? ''));
  const folder = makeGradeFolder(out);
  const starter = starterOf(spec);
  if (starter !== undefined)
    copyFileSync(projectFile(`harness/grading/handout/${starter.source}`), join(folder, starter.name));
  writeFiles(folder, { ...support, ...handoutFiles(spec) });
  return folder;
}

/** The hand-out asks a Raft for its state, so its rubric can require it. */
function assignmentFor(model: string): Rubric {
  const { items, ...rubric } = loadRubric(model);
  return { ...rubric, ...(model === 'raft' && { state: '/state' }), items };
}
