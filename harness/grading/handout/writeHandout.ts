/** Writes a hand-out: a starter node that runs as it is, its README and the public part of the rubric. */
import { copyFileSync, existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { models } from '../../../nodes/index.ts';
import { projectFile } from '../../build/projectFile.ts';
import { choose } from '../../contract/choice.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Rubric } from '../../contract/grading.ts';
import { makeGradeFolder } from '../exports/gradeFolder.ts';
import { loadRubric, rubricFor } from '../rubrics/select.ts';
import { handoutFiles, skeletonOf, type Template } from './handout.ts';

export interface HandoutOptions {
  readonly model: string;
  readonly template: Template;
  /** By default the built-in rubric of the model. */
  readonly rubric?: string;
  readonly language: string;
  /** A new or empty folder. */
  readonly out: string;
}

/** Returns the absolute path of the folder. Throws UsageError. */
export function writeHandout(options: HandoutOptions): string {
  const { template, language, out } = options;
  const { name: model } = choose('model', models, options.model);
  if (existsSync(out) && readdirSync(out).length > 0)
    throw new UsageError(`${resolve(out)} is not empty. Choose a new folder with --out DIR`);
  const fullRubric = loadRubric(options.rubric ?? model);
  const folder = makeGradeFolder(out);
  const skeleton = skeletonOf(model, template);
  copyFileSync(projectFile(`harness/grading/handout/${skeleton.source}`), join(folder, skeleton.name));
  const write = (rubric: Rubric): void => {
    for (const [file, text] of Object.entries(handoutFiles({ rubric, model, template, language })))
      writeFileSync(join(folder, file), text);
  };
  // Written twice: which tests apply depends on the submission.json that the first pass writes.
  write(fullRubric);
  write(rubricFor(folder, fullRubric));
  return folder;
}
