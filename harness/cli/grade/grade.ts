/** The `grade` command and its subcommands: flags in, a call to harness/grading, output out. */
import { join } from 'node:path';
import { Command, InvalidArgumentError, Option } from 'commander';
import { models } from '../../../nodes/index.ts';
import { languages } from '../../../reports/story/languages.ts';
import { namesOf } from '../../contract/choice.ts';
import { shellCommand } from '../../contract/shellQuote.ts';
import { calibrate, type CalibrateOptions } from '../../grading/calibration/calibrate.ts';
import { exportAutograder, type AutograderOptions } from '../../grading/exports/autograderZip.ts';
import { grade, type GradeOptions } from '../../grading/grade.ts';
import { templateNames } from '../../grading/handout/handout.ts';
import { writeHandout, type HandoutOptions } from '../../grading/handout/writeHandout.ts';
import { defaultJobs } from '../../grading/jobs.ts';
import { mergeGrades } from '../../grading/merge.ts';
import { rubrics } from '../../grading/rubrics/builtin/index.ts';
import { wholeNumber } from '../flagValues.ts';
import { reporterOption } from '../reporters.ts';
import { shardOption } from '../shard.ts';
import { spelled } from '../spelling.ts';
import { calibrationJson, calibrationTables } from './calibrationTables.ts';
import { printNotice, withProgress } from './progress.ts';
import { printGrades, type OutputFlags } from './summary.ts';

const examples = `
Examples:
  npm run grade -- submissions/*                              by the rubric of the model that each names
  npm run grade -- submissions/* --rubric rubric.yaml --jobs 2 --budget 90m
  npm run grade -- submissions/* --shard 1/3                  a third of them; npm run grade -- merge combines them

A submission is a folder or archive with a submission.json. Grading again into the same folder runs only what has changed.
Exit codes: 0 all are graded, 2 a person has to decide something, 130 interrupted, 254 usage, 255 the harness failed.`;

export function gradeCommand(): Command {
  return new Command('grade')
    .description('grades submitted programs by a rubric, and says what is wrong with them')
    .argument('[submissions...]', 'folders or archives (.zip, .tar, .tar.gz), or a folder of them')
    .option(
      '--rubric <file>',
      `what is asked: a file in YAML or JSON, or one of ${Object.keys(rubrics).join(', ')} (default: that of the model which a submission names)`,
    )
    .addOption(jobsOption('submissions at a time'))
    .option(
      '--budget <time>',
      'skip random runs, the same for all, to finish within this time: 90m, 2h',
      duration,
    )
    .addOption(shardOption('grade the i-th of n parts of the submissions; merge combines them'))
    .option('--only <names>', 'grade only these submissions anew, comma-separated; the others stay')
    .option('--rerun-failed', 'run items again that lost points without a proof')
    .option(
      '--roster <file>',
      'the class as a CSV: grades.csv keeps its columns and order, and lists who handed in nothing',
    )
    .addOption(languageOption())
    .addOption(reporterOption('gradescope'))
    .option('--unsafe-no-sandbox', 'run programs without a sandbox, with your own permissions')
    .option('--out <dir>', 'where results are written', 'grades')
    .option('--json', 'print the scores as one JSON value on stdout')
    .addHelpText('after', examples)
    .enablePositionalOptions()
    .action(runGrade)
    .addCommand(mergeCommand())
    .addCommand(calibrateCommand())
    .addCommand(initCommand())
    .addCommand(exportCommand());
}

async function runGrade(submissions: readonly string[], flags: GradeOptions & OutputFlags): Promise<void> {
  const forGradescope = flags.reporter.some(({ kind }) => kind === 'gradescope');
  await withProgress(
    (control) => grade({ ...flags, ...control, submissions, forGradescope }),
    (book) => printGrades(book, flags),
  );
}

function mergeCommand(): Command {
  return new Command('merge')
    .description('combines the results of several shards')
    .argument('<folders...>', 'what --out was for each of them')
    .option('--out <dir>', 'where results are written', 'grades')
    .option('--roster <file>', 'the class as a CSV, as of grade')
    .addOption(languageOption())
    .addOption(reporterOption())
    .option('--json', 'print the scores as one JSON value on stdout')
    .action((folders: readonly string[], flags: OutputFlags) =>
      printGrades(mergeGrades({ ...flags, folders, onProgress: printNotice }), flags),
    );
}

function calibrateCommand(): Command {
  return new Command('calibrate')
    .description(
      'tries a rubric with right programs and with planted bugs, and says which items can be trusted',
    )
    .option('--rubric <file>', 'the rubric, as of grade (default: that of the model)')
    .option(
      '--model <name>',
      'whose reference nodes and planted bugs are taken (default: that of the rubric)',
    )
    .option('--reference <dir>', 'a right submission, instead of the reference nodes')
    .option('--runs <n>', 'how often the right program is tried', wholeNumber(1, 1000), 10)
    .addOption(jobsOption('runs at a time'))
    .option('--out <dir>', 'where runs are kept, so that the same command goes on', 'grades/calibration')
    .option('--json', 'print the items as one JSON value on stdout')
    .action((flags: CalibrateOptions & { readonly json?: boolean }) =>
      withProgress(
        (control) => calibrate({ ...flags, ...control }),
        (result) => process.stdout.write((flags.json === true ? calibrationJson : calibrationTables)(result)),
      ),
    );
}

function initCommand(): Command {
  return new Command('init')
    .description('writes a hand-out: the contract, a node that starts, the public part of the rubric')
    .option('--model <name>', `what is to be built: ${namesOf(models)}`, 'quorum')
    .addOption(
      new Option('--template <name>', 'the language of the node').choices(templateNames).default('python'),
    )
    .option('--rubric <file>', 'your rubric (default: that of the model)')
    .addOption(languageOption())
    .option('--out <dir>', 'a new folder', 'handout')
    .action((flags: HandoutOptions) => {
      const folder = writeHandout(flags);
      const args = shellCommand([folder, '--rubric', join(folder, 'rubric.yaml')]);
      process.stdout.write(spelled(`${folder}\ntry it: npm run grade -- ${args}\n`));
    });
}

function exportCommand(): Command {
  const gradescope = new Command('gradescope')
    .description('a zip for the autograder of Gradescope, with the rubric and this release in it')
    .option(
      '--rubric <file>',
      'the rubric, as of grade (default: that of the model which a submission names)',
    )
    .addOption(languageOption())
    .option('--out <file>', 'the zip', 'autograder.zip')
    .action(async (flags: AutograderOptions) => {
      process.stdout.write(`${await exportAutograder(flags)}\n`);
    });
  return new Command('export').description('makes graders for other platforms').addCommand(gradescope);
}

function languageOption(): Option {
  return new Option('--language <code>', 'of pages and feedback')
    .choices(Object.keys(languages))
    .default('en');
}

function jobsOption(description: string): Option {
  return new Option('--jobs <n>', description)
    .argParser(wholeNumber(1, 256))
    .default(defaultJobs(), 'one for two cores');
}

/** In seconds. */
function duration(text: string): number {
  const [, amount = '', unit = ''] = /^([\d.]+)\s*(s|m|min|h)$/.exec(text.trim()) ?? [];
  const seconds = Number(amount) * ({ s: 1, h: 3600 }[unit] ?? 60);
  if (amount === '' || !(seconds > 0)) throw new InvalidArgumentError('Expected a time such as 90m or 2h.');
  return seconds;
}
