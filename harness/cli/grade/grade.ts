/** The `grade` command and its subcommands: flags and output. The work is done by harness/grading. */
import { join } from 'node:path';
import { Command, InvalidArgumentError, Option } from 'commander';
import { models } from '../../../nodes/index.ts';
import { jsonLine, truncated } from '../../../reports/data/text.ts';
import { namesOf } from '../../text/choice.ts';
import { commandIn } from '../../text/commandIn.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import {
  checkHandedOut,
  decideGrades,
  dryRun,
  grade,
  handoutListing,
  loadRubric,
  mergeGrades,
  rubricFolder,
  rubricNames,
  templateNames,
  writeHandout,
  type GradeOptions,
  type GradingProgress,
  type HandoutOptions,
} from '../../grading/index.ts';
import { phraseIn } from '../../contract/messages/index.ts';
import { forwardingFlags } from '../droppedFlags.ts';
import { secondsWithUnit, timerSecondsMax } from '../flagValues.ts';
import { reporterFlag } from '../reporters.ts';
import { addFlags, commonFlags, flag } from '../sharedFlags.ts';
import { spelled } from '../spelling.ts';
import { print, printNote } from '../terminal.ts';
import { calibrateCommand } from './calibrate.ts';
import { dryRunSummary, wrapped } from './dryRunSummary.ts';
import { exportCommand } from './export.ts';
import { noticeOf, printNotice, withProgress } from './progress.ts';
import { inLanguageOfGrades } from './rememberedLanguage.ts';
import { printGrades, type GradeOutput } from './summary.ts';
import { noticeWords } from './words.ts';
import { purposes } from '../purposes.ts';

const examples = `
Examples:
  npm run grade -- submissions/*
  npm run grade -- submissions/* --rubric rubric.yaml --roster class.csv
  npm run grade -- submissions.zip --roster class.csv --dry-run
  npm run grade -- submissions/* --shard 1/3 --out shards/1

Grading into the same folder again runs only what has changed.

Exit codes: 0 all graded, 2 some grades are withheld or missing, 130 interrupted,
254 usage error or nothing to grade, 255 harness error.
Manual: harness/docs/grading.md`;

export function gradeCommand(): Command {
  const command = forwardingFlags(new Command('grade'))
    .description(purposes.grade)
    .argument(
      '[submissions...]',
      'folders or archives (.zip, .tar, .tar.gz), a folder of them, or a download from Moodle, Canvas or Gradescope',
    );
  return addFlags(command, {
    [commonFlags]: [
      flag('rubric', {
        help: `a YAML or JSON file, a unit's folder, or a built-in rubric: ${rubricNames.join(', ')}`,
        byDefault: "the one for each submission's model",
      }),
      rosterOption(),
      new Option(
        '--dry-run',
        'only show whose each file is, the grade column, missing packages and the estimated time',
      ),
      flag('out').default('grades'),
    ],
    'What to grade:': [
      new Option(
        '--only <names>',
        'grade only these comma-separated submissions, students or teams and keep the other grades',
      ),
      new Option(
        '--rerun-failed',
        'when resuming, rerun trials that failed without a counterexample, such as by timing out',
      ),
      flag('shard'),
    ],
    'Execution:': [
      flag('jobs', { help: 'submissions to grade in parallel (default: enough for all cores)' }),
      flag('budget', {
        help: 'fit grading into about this time, such as 90m, by giving every submission fewer random runs',
        parse: secondsWithUnit(timerSecondsMax),
      }),
      new Option(
        '--deadline <time>',
        'stop after this time and leave unfinished rubric items ungraded',
      ).argParser(secondsWithUnit(timerSecondsMax)),
      new Option('--unsafe-no-sandbox', 'run submissions with your own permissions'),
    ],
    'Output:': [
      decisionsOption(),
      columnOption(),
      outOfOption(),
      replaceOption(),
      reporterFlag('gradescope'),
      flag('json'),
    ],
  })
    .addHelpText('after', examples)
    .enablePositionalOptions()
    .action(inLanguageOfGrades(runGrade))
    .addCommand(decideCommand())
    .addCommand(mergeCommand())
    .addCommand(calibrateCommand())
    .addCommand(initCommand())
    .addCommand(exportCommand());
}

async function runGrade(
  submissions: readonly string[],
  flags: GradeOptions & GradeOutput & { readonly dryRun?: boolean },
): Promise<void> {
  const forGradescope = flags.reporter.some(({ kind }) => kind === 'gradescope');
  if (flags.dryRun === true) return runDry({ ...flags, submissions, forGradescope });
  await withProgress(
    (control) => grade({ ...flags, ...control, submissions, forGradescope }),
    (book) => printGrades(book, flags),
    flags.language,
  );
}

async function runDry(options: GradeOptions & GradeOutput): Promise<void> {
  const onProgress = (event: GradingProgress): void => {
    // The summary has the roster's matches.
    if (event.kind === 'roster') return;
    for (const line of noticeOf(event, options.language).flatMap((notice) => wrapped(notice)))
      process.stderr.write(`${line}\n`);
  };
  await withProgress(
    ({ signal }) => dryRun({ ...options, signal, onProgress }),
    (run) =>
      process.stdout.write(options.json === true ? jsonLine(run) : dryRunSummary(run, options.language)),
    options.language,
  );
}

function decideCommand(): Command {
  return new Command('decide')
    .description('Apply your own points to a graded class, without running anything')
    .argument('<file>', 'CSV with the columns submission, item, points and reason')
    .addOption(flag('out').default('grades'))
    .addOption(rosterOption())
    .addOption(columnOption())
    .addOption(outOfOption())
    .addOption(replaceOption())
    .addOption(reporterFlag('gradescope'))
    .addOption(flag('json'))
    .action(
      inLanguageOfGrades(async (decisions: string, flags: GradeOutput) => {
        const forGradescope = flags.reporter.some(({ kind }) => kind === 'gradescope');
        const onProgress = (event: GradingProgress): void => printNotice(event, flags.language);
        printGrades(await decideGrades({ ...flags, decisions, forGradescope, onProgress }), flags);
      }),
    );
}

function mergeCommand(): Command {
  return new Command('merge')
    .description('Combine the results of several shards')
    .argument('<folders...>', 'the --out folder of each shard')
    .addOption(flag('out').default('grades'))
    .addOption(decisionsOption())
    .addOption(rosterOption())
    .addOption(columnOption())
    .addOption(outOfOption())
    .addOption(replaceOption())
    .addOption(reporterFlag())
    .addOption(flag('json'))
    .action(
      inLanguageOfGrades(async (folders: readonly string[], flags: GradeOutput) =>
        printGrades(
          await mergeGrades({ ...flags, folders, onProgress: (event) => printNotice(event, flags.language) }),
          flags,
        ),
      ),
    );
}

function initCommand(): Command {
  return new Command('init')
    .description('Write a hand-out: a starter node, its README and the public rubric')
    .addOption(
      flag('model', {
        help: `model that students implement: ${namesOf(models)}`,
        byDefault: "the rubric's, or quorum",
      }),
    )
    .addOption(
      new Option('--template <name>', 'programming language of the starter node')
        .choices(templateNames)
        .default('python'),
    )
    .addOption(
      flag('rubric', { help: 'rubric or unit to hand out', byDefault: "the model's built-in rubric" }),
    )
    .addOption(flag('out', { help: 'output folder; must be new or empty' }).default('handout'))
    .action(runInit);
}

function runInit(flags: HandoutOptions & Pick<GradeOutput, 'language'>): Promise<void> {
  const { rubric, language } = flags;
  return withProgress(
    async (control) => {
      if (rubric !== undefined)
        await checkHandedOut(loadRubric(rubric), rubricFolder(rubric), { ...control, language });
      if (control.signal?.aborted === true) return undefined;
      return writeHandout(flags, (warning) => printNote(phraseIn(warning, language)));
    },
    (folder) => {
      if (folder === undefined) return;
      const args = shellCommand([folder, '--rubric', join(folder, 'rubric.yaml')]);
      const words = noticeWords[language];
      print(words.wrote(folder, commandIn(spelled(`npm run grade -- ${args}`), language)));
      print(words.studentPackage(spelled('npm run grade -- export students')));
      print(words.handedOut);
      for (const path of handoutListing(folder)) print(`  ${truncated(path, Infinity)}`);
    },
    language,
  );
}

function decisionsOption(): Option {
  return new Option(
    '--decisions <file>',
    'CSV with your own points; later gradings into the same folder remember it',
  );
}

function rosterOption(): Option {
  return new Option('--roster <file>', 'class list as CSV; grades.csv keeps its rows and columns');
}

function columnOption(): Option {
  return new Option('--column <name>', "the roster's column for the grade, such as a Canvas assignment");
}

function outOfOption(): Option {
  const description = "the maximum of the roster's grade column (default: as the roster states it)";
  return new Option('--out-of <points>', description).argParser((text) => {
    if (!/^\d+(\.\d+)?$/.test(text) || Number(text) === 0)
      throw new InvalidArgumentError('Expected a positive number.');
    return Number(text);
  });
}

function replaceOption(): Option {
  return new Option('--replace-grades', 'replace grades that the roster already has');
}
