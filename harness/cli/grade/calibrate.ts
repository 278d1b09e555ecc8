/** `npm run grade -- calibrate`: whether the items of a rubric can be trusted, tried with programs of which the truth is known. */
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { models } from '../../../nodes/index.ts';
import { exitCodes, UsageError } from '../../contract/exit.ts';
import type { ItemGrade, Rubric, RubricItem, Trial } from '../../contract/grading.ts';
import { calibrated } from '../../grading/calibration.ts';
import { rulesFor, trialsOf } from '../../grading/plannedTrial.ts';
import { choose } from '../../contract/choice.ts';
import { wholeNumber } from '../flagValues.ts';
import { release } from '../../build/release.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { lasting, WorkProgress } from '../workProgress.ts';
import { makeGradeFolder } from './gradeFolder.ts';
import { asJson, asTables } from './calibrationTables.ts';
import { hashOf } from './content.ts';
import { Journal } from './journal.ts';
import { playedTrial } from './playedTrial.ts';
import { knownPrograms, type KnownProgram } from './knownPrograms.ts';
import { rubricIn } from './rubricChoice.ts';
import { tryItem } from './tryItem.ts';

interface CalibrateFlags {
  readonly rubric?: string;
  readonly model?: string;
  readonly reference?: string;
  readonly runs: number;
  readonly jobs: number;
  readonly out: string;
  readonly json?: boolean;
}

/** One item, tried with one program. */
interface Task {
  readonly item: RubricItem;
  readonly program: KnownProgram;
}

export function calibrateCommand(): Command {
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
    .option(
      '--jobs <n>',
      'runs at a time',
      wholeNumber(1, 256),
      Math.max(1, Math.floor(availableParallelism() / 2)),
    )
    .option('--out <dir>', 'where runs are kept, so that the same command goes on', 'grades/calibration')
    .option('--json', 'print the items as one JSON value on stdout')
    .action(calibrate);
}

async function calibrate(flags: CalibrateFlags): Promise<void> {
  const { rubric, model } = chosen(flags);
  const stop = stopOnSignals(() => process.stderr.write('\nstopping; the same command goes on\n'));
  const out = resolve(flags.out);
  makeGradeFolder(out);
  const journal = new Journal(join(out, 'journal.jsonl'));
  const reference = flags.reference === undefined ? undefined : resolve(flags.reference);
  const files = reference === undefined ? '' : hashOf(reference);
  const programs = knownPrograms({ model, rubric, reference, runs: flags.runs });
  const tasks = programs.flatMap((program) => program.items.map((item): Task => ({ item, program })));
  const seconds = tasks.reduce((sum, { item }) => sum + secondsOf(rubric, item), 0) / flags.jobs;
  const bugs = programs.flatMap(({ bug }) => bug ?? []);
  process.stderr.write(`${flags.runs} right runs and ${bugs.length} bugs, at most ${lasting(seconds)}\n`);
  const progress = new WorkProgress(seconds);
  const grades = new Map<Task, ItemGrade>();
  const left = [...tasks];
  const job = async (): Promise<void> => {
    for (let task = left.shift(); task !== undefined && !stop.signal.aborted; task = left.shift()) {
      const { item, program } = task;
      const { bug, name } = program;
      progress.begin(`${item.id}: ${bug === null ? `right program, ${name}` : name}`);
      const words = program.flagsFor(item);
      const grade = await tryItem(item, trialsOf(rubric, item), {
        name: bug === null ? 'reference' : name,
        identity: [files, name, ...words],
        ...{ program: words, out, runs: join(out, 'runs'), journal, release: release(), signal: stop.signal },
        onTrial: () => undefined,
        // What shows nothing in virtual time is not tried on real processes; what does has to show there, too.
        ...(bug !== null && { played: (trial) => heldIn(playedTrial(trial, words)) }),
      });
      if (grade !== undefined) grades.set(task, grade);
      progress.end(secondsOf(rubric, item) / flags.jobs);
    }
  };
  try {
    await Promise.all(Array.from({ length: flags.jobs }, job));
  } finally {
    progress.stop();
    journal.close();
    stop.release();
  }
  const items = rubric.items.map(({ id }) => {
    const ofItem = [...grades].filter(([{ item }]) => item.id === id);
    const right = ofItem.filter(([{ program }]) => program.bug === null).map(([, grade]) => grade);
    const wrong = ofItem.flatMap(([{ program }, grade]) =>
      program.bug === null ? [] : [[program.bug.name, grade] as const],
    );
    return calibrated(id, right, new Map(wrong));
  });
  process.stdout.write(flags.json === true ? asJson(items, bugs) : asTables(rubric, model.name, items, bugs));
  if (stop.signal.aborted) process.exitCode = exitCodes.interrupted;
}

function chosen(flags: CalibrateFlags): { readonly rubric: Rubric; readonly model: (typeof models)[number] } {
  const given = flags.rubric ?? flags.model;
  if (given === undefined) throw new UsageError('give --model, or --rubric with the rubric to try');
  const rubric = rubricIn(given);
  const name = flags.model ?? rubric.model;
  if (name === undefined)
    throw new UsageError(
      `${given} is for several models: --model chooses one of them, and its items are tried`,
    );
  const model = choose('model', models, name);
  const items = rubric.items.filter((item) => (rulesFor(rubric, item).model ?? model.name) === model.name);
  return { rubric: items.length === rubric.items.length ? rubric : { ...rubric, items }, model };
}

async function heldIn(played: Promise<Trial | undefined>): Promise<Trial | undefined> {
  const trial = await played;
  return trial?.outcome === 'held' ? trial : undefined;
}

function secondsOf(rubric: Rubric, item: RubricItem): number {
  return trialsOf(rubric, item).reduce((sum, { seconds }) => sum + seconds, 0);
}
