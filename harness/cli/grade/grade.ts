/** `npm run grade -- submissions/*`: submitted programs against a rubric, with marks that can be defended. */
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { Command, InvalidArgumentError, Option } from 'commander';
import { plural } from '../../../reports/data/format.ts';
import { exitCodes, UsageError } from '../../contract/exit.ts';
import type { Gradebook, SubmissionGrade } from '../../contract/grading.ts';
import { rubrics } from '../../grading/rubrics/index.ts';
import { inOrder } from '../../grading/gradebook.ts';
import { wholeNumber } from '../flagValues.ts';
import { release } from '../../build/release.ts';
import { reporterOption, type Reporter } from '../reporters.ts';
import { shardOption, type Shard } from '../shard.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { lasting } from '../workProgress.ts';
import { calibrateCommand } from './calibrate.ts';
import { classListIn } from './classList.ts';
import { foundIn, named, type Found } from './found.ts';
import { secondsFor, withinBudget, withRubrics } from './entrants.ts';
import { gradeAll } from './gradeAll.ts';
import { makeGradeFolder, readGradebook, refuseMany, writeGrades } from './gradeFolder.ts';
import { languageOption } from './languageOption.ts';
import { exportCommand } from './exportGradescope.ts';
import { initCommand } from './init.ts';
import { isolationHere } from './isolation.ts';
import { Journal } from './journal.ts';
import { mergeCommand } from './merge.ts';
import { prepared } from './prepared.ts';
import { rubricIn } from './rubricChoice.ts';
import { standing } from './standing.ts';
import { printGrades } from './summary.ts';

interface GradeFlags {
  readonly rubric?: string;
  readonly jobs: number;
  readonly budget?: number;
  readonly shard?: Shard;
  readonly only?: string;
  readonly rerunFailed?: boolean;
  readonly unsafeNoSandbox?: boolean;
  readonly roster?: string;
  readonly language: string;
  readonly reporter: readonly Reporter[];
  readonly out: string;
  readonly json?: boolean;
}

const examples = `
Examples:
  npm run grade -- submissions/*                              by the rubric of the model that each names
  npm run grade -- submissions/* --rubric rubric.yaml --jobs 2 --budget 90m
  npm run grade -- submissions/* --shard 1/3                  a third of them; npm run grade -- merge combines them

A submission is a folder or archive with a submission.json. Grading again into the same folder runs only what has changed.
Exit codes: 0 all are graded, 2 a person has to decide something, 130 interrupted, 254 usage, 255 the harness failed.`;

export function gradeCommand(): Command {
  return (
    new Command('grade')
      .description('grades submitted programs by a rubric, and says what is wrong with them')
      .argument('[submissions...]', 'folders or archives (.zip, .tar, .tar.gz), or a folder of them')
      .option(
        '--rubric <file>',
        `what is asked: a file in YAML or JSON, or one of ${Object.keys(rubrics).join(', ')} (default: that of the model which a submission names)`,
      )
      .addOption(
        new Option('--jobs <n>', 'submissions at a time')
          .argParser(wholeNumber(1, 256))
          .default(Math.max(1, Math.floor(availableParallelism() / 2)), 'one for two cores'),
      )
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
      // Flags behind the name of a command below are its own.
      .enablePositionalOptions()
      .action(grade)
      .addCommand(mergeCommand())
      .addCommand(calibrateCommand())
      .addCommand(initCommand())
      .addCommand(exportCommand())
  );
}

async function grade(paths: readonly string[], flags: GradeFlags): Promise<void> {
  if (paths.length === 0)
    throw new UsageError(
      'no submissions are named: npm run grade -- submissions/* grades all in that folder',
    );
  const given = flags.rubric === undefined ? undefined : rubricIn(flags.rubric);
  const out = resolve(flags.out);
  const isPlatform = flags.reporter.some(({ kind }) => kind === 'gradescope');
  const { submissions, passedOver } = foundIn(paths, Object.keys(given?.programs ?? {}), isPlatform);
  if (passedOver.length > 0)
    process.stderr.write(`passed over, since they are no submissions: ${passedOver.join(', ')}\n`);
  const chosen = ofShard(submissions, flags);
  const isolation = isolationHere(flags.unsafeNoSandbox ?? false);
  const { language, reporter: reporters, roster, only } = flags;
  makeGradeFolder(out);
  const earlier = readGradebook(out)?.submissions ?? [];
  const others = only === undefined ? [] : earlier;
  const names = new Set([...submissions, ...others].map(({ name }) => name));
  // Before hours are spent: a roster that cannot be read, or a report that cannot be made.
  const classList = roster === undefined ? undefined : classListIn(roster, [...names]);
  refuseMany(reporters, only === undefined ? chosen.length : names.size);
  const { budget, jobs, shard: part } = flags;
  // A given rubric says all that the others of a class could.
  const taken = given === undefined || budget !== undefined ? submissions : chosen;
  const all = withRubrics(await Promise.all(taken.map((found) => prepared(found, given, out))));
  const trimmed = budget === undefined ? all : withinBudget(all, jobs * (part?.of ?? 1), budget);
  const entrants = trimmed.filter(({ name }) => chosen.some((one) => one.name === name));
  process.stderr.write(
    `${plural(entrants.length, 'submission')}, about ${lasting(secondsFor(entrants, jobs))}\n`,
  );
  const journal = new Journal(`${out}/journal.jsonl`, { retries: flags.rerunFailed ?? false });
  const stop = stopOnSignals(() =>
    process.stderr.write(
      '\nstopping: what was graded is kept, and the same command goes on; once more to kill\n',
    ),
  );
  let grades: readonly SubmissionGrade[];
  try {
    grades = await gradeAll(entrants, jobs, {
      out,
      journal,
      release: release(),
      isolation: isolation.flags,
      signal: stop.signal,
    });
  } finally {
    stop.release();
    journal.close();
  }
  const isNew = new Set(grades.map(({ name }) => name));
  const kept = standing(earlier, entrants, { hasOthers: only !== undefined });
  const book: Gradebook = {
    version: 1,
    release: release(),
    sandbox: isolation.name,
    submissions: inOrder([...kept.filter(({ name }) => !isNew.has(name)), ...grades]),
  };
  writeGrades(out, book, { language, classList, reporters });
  printGrades(book, { out, language, asJson: flags.json ?? false });
  if (stop.signal.aborted) process.exitCode = exitCodes.interrupted;
}

/** Dealt out in the order of names, so that all shards agree on it. */
function ofShard(submissions: readonly Found[], { shard: part, only }: GradeFlags): readonly Found[] {
  const chosen = only === undefined ? submissions : named(only, submissions);
  return [...submissions]
    .sort((one, other) => (one.name < other.name ? -1 : 1))
    .filter((_, at) => part === undefined || at % part.of === part.number - 1)
    .filter((one) => chosen.includes(one));
}

function duration(text: string): number {
  const [, amount = '', unit = ''] = /^([\d.]+)\s*(s|m|min|h)$/.exec(text.trim()) ?? [];
  const seconds = Number(amount) * ({ s: 1, h: 3600 }[unit] ?? 60);
  if (amount === '' || !(seconds > 0)) throw new InvalidArgumentError('Expected a time such as 90m or 2h.');
  return seconds;
}
