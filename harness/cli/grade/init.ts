/** `npm run grade -- init`: a hand-out for a course, which works as it is. */
import { copyFileSync, existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command, Option } from 'commander';
import { models } from '../../../nodes/index.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Rubric } from '../../contract/grading.ts';
import { handoutFiles, skeletonOf, templateNames, type Template } from '../../grading/handout/handout.ts';
import { choose, namesOf } from '../../contract/choice.ts';
import { projectFile } from '../ownCommand.ts';
import { spelled } from '../spelling.ts';
import { makeGradeFolder } from './gradeFolder.ts';
import { languageOption } from './languageOption.ts';
import { rubricFor, rubricIn } from './rubricChoice.ts';

interface InitFlags {
  readonly model: string;
  readonly template: Template;
  readonly rubric?: string;
  readonly language: string;
  readonly out: string;
}

export function initCommand(): Command {
  return new Command('init')
    .description('writes a hand-out: the contract, a node that starts, the public part of the rubric')
    .option('--model <name>', `what is to be built: ${namesOf(models)}`, 'quorum')
    .addOption(
      new Option('--template <name>', 'the language of the node').choices(templateNames).default('python'),
    )
    .option('--rubric <file>', 'your rubric (default: that of the model)')
    .addOption(languageOption())
    .option('--out <dir>', 'a new folder', 'handout')
    .action(init);
}

function init({ model: name, template, rubric: given, language, out }: InitFlags): void {
  const { name: model } = choose('model', models, name);
  const folder = resolve(out);
  if (existsSync(folder) && readdirSync(folder).length > 0)
    throw new UsageError(`${folder} has files already: choose a new folder with --out DIR`);
  const rubric = rubricIn(given ?? model);
  makeGradeFolder(folder);
  const skeleton = skeletonOf(model, template);
  copyFileSync(projectFile(`harness/grading/handout/${skeleton.source}`), join(folder, skeleton.name));
  const write = (asked: Rubric): void => {
    for (const [file, text] of Object.entries(handoutFiles({ rubric: asked, model, template, language })))
      writeFileSync(join(folder, file), text);
  };
  write(rubric);
  // What is asked depends on what the submission.json there says.
  write(rubricFor(folder, rubric));
  process.stdout.write(
    spelled(`${folder}\ntry it: npm run grade -- ${folder} --rubric ${join(folder, 'rubric.yaml')}\n`),
  );
}
