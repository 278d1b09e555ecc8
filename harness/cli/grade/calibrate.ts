/** `grade calibrate`: flags and output. The work is done by harness/grading/calibration. */
import { randomInt } from 'node:crypto';
import { Command } from 'commander';
import { jsonLine } from '../../../reports/data/text.ts';
import { isStudentPackage } from '../../build/teacherOnly.ts';
import { exitCodes, UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { runLimits } from '../../contract/runOptions.ts';
import {
  calibrate,
  failsCalibration,
  gradeMutants,
  gradePairs,
  type CalibrateOptions,
  type MutantOptions,
  type PairOptions,
} from '../../grading/index.ts';
import { wholeNumber } from '../flagValues.ts';
import { addAlias, flag } from '../sharedFlags.ts';
import { columnsOf, print } from '../terminal.ts';
import { calibrationJson, calibrationTables } from './calibrationTables.ts';
import { mutantSummary } from './mutantSummary.ts';
import { pairSummary } from './pairSummary.ts';
import { withProgress } from './progress.ts';
import type { GradeOutput } from './summary.ts';

interface Flags
  extends
    Omit<CalibrateOptions, 'runs'>,
    Partial<Pick<MutantOptions, 'mutants' | 'seed' | 'dryRun'>>,
    Partial<Pick<PairOptions, 'pairs'>>,
    Pick<GradeOutput, 'language'> {
  readonly seeds: number;
  readonly json?: boolean;
}

export function calibrateCommand(): Command {
  return addAlias(new Command('calibrate'), '--runs', 'seeds')
    .description('Test a rubric against correct and buggy programs')
    .addOption(flag('rubric', { help: 'rubric to test', byDefault: "the model's built-in rubric" }))
    .addOption(
      flag('model', {
        help: 'reference model to test, with and without its bugs',
        byDefault: "the rubric's model",
      }),
    )
    .argument('[path]', 'your own correct program, to use instead of the reference model')
    .option('--reference <folder>', 'the same as giving its path')
    .addOption(
      flag('seeds', { help: 'runs of the correct program', parse: wholeNumber(1, 1000) }).default(10),
    )
    .option(
      '--styles <n|names>',
      'how many correct programs in other styles to grade, or their comma-separated names (default: all)',
      (text) => (/^\d+$/.test(text) ? Number(text) : text.split(',').map((name) => name.trim())),
    )
    .option(
      '--mutants <n>',
      "instead, grade this many small random changes to a unit's solution",
      wholeNumber(1, 10_000),
    )
    .option(
      '--pairs <n>',
      "instead, grade this many pairs of a unit's known mistakes",
      wholeNumber(1, 10_000),
    )
    .addOption(flag('seed', { help: 'with --mutants or --pairs: which sample to draw (default: random)' }))
    .option('--dry-run', 'with --mutants: only show the changes')
    .addOption(flag('jobs', { help: 'runs in parallel (default: enough for all cores)' }))
    .addOption(
      flag('out', { help: 'output folder; an interrupted calibration resumes from it' }).default(
        'grades/calibration',
      ),
    )
    .addOption(flag('json'))
    .hook('preAction', () => {
      if (isStudentPackage()) throw new UsageError(message('calibrate.needs-solutions'));
    })
    .action((path: string | undefined, { mutants, pairs, ...flags }: Flags, command: Command) => {
      if (pairs !== undefined) return runPairs({ ...flags, pairs }, command);
      return mutants === undefined ? runCalibration(path, flags) : runMutants({ ...flags, mutants }, command);
    });
}

async function runCalibration(
  path: string | undefined,
  { seeds, seed, dryRun, json, language, ...flags }: Flags,
): Promise<void> {
  if (seed !== undefined || dryRun === true)
    throw new UsageError(
      message('calibrate.needs-mutants', { flag: dryRun === true ? '--dry-run' : '--seed' }),
    );
  if (path !== undefined && flags.reference !== undefined)
    throw new UsageError(message('calibrate.two-references', { path }));
  const options = { ...flags, runs: seeds, ...(path !== undefined && { reference: path }) };
  await withProgress(
    (control) => calibrate({ ...options, ...control }),
    (result) => {
      if (json === true) process.stdout.write(calibrationJson(result));
      else print(calibrationTables(result, language, columnsOf(process.stdout)));
      if (failsCalibration(result.unit ?? [])) process.exitCode = exitCodes.invalid;
    },
    language,
  );
}

/** The first argument on the command line that only a full calibration uses. */
function unusedBySample(command: Command): string | undefined {
  const unused = ['model', 'reference', 'seeds', 'styles'].filter(
    (name) => command.getOptionValueSource(name) === 'cli',
  );
  return [...command.args, ...unused.map((name) => `--${name}`)][0];
}

async function runPairs(flags: Flags & Pick<PairOptions, 'pairs'>, command: Command): Promise<void> {
  if (flags.dryRun === true) throw new UsageError(message('calibrate.only-pairs', { given: '--dry-run' }));
  const given = command.getOptionValue('mutants') === undefined ? unusedBySample(command) : '--mutants';
  if (given !== undefined) throw new UsageError(message('calibrate.only-pairs', { given }));
  const { seed = randomInt(runLimits.seed[1]) } = flags;
  await withProgress(
    (control) => gradePairs({ ...flags, seed, ...control }),
    (sample) => {
      process.stdout.write(
        flags.json === true ? jsonLine(sample) : pairSummary(sample, flags, flags.language),
      );
      const outcomes = sample.pairs.map(({ outcome }) => outcome);
      if (outcomes.includes('higher')) process.exitCode = exitCodes.invalid;
      else if (outcomes.includes('unknown')) process.exitCode = exitCodes.unknown;
    },
    flags.language,
  );
}

async function runMutants(flags: Flags & Pick<MutantOptions, 'mutants'>, command: Command): Promise<void> {
  const given = unusedBySample(command);
  if (given !== undefined) throw new UsageError(message('calibrate.only-mutants', { given }));
  const { seed = randomInt(runLimits.seed[1]) } = flags;
  await withProgress(
    (control) => gradeMutants({ ...flags, seed, ...control }),
    (sample) =>
      process.stdout.write(
        flags.json === true ? jsonLine(sample) : mutantSummary(sample, flags, flags.language),
      ),
    flags.language,
  );
}
