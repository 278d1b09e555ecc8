/** Measures a rubric against known programs: how often it fails a correct one, and which planted bugs it catches. */
import { dirname, join, resolve } from 'node:path';
import { models } from '../../../nodes/index.ts';
import type { BugSpec } from '../../contract/system.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { choose } from '../../text/choice.ts';
import { UsageError } from '../../contract/exit.ts';
import type { ItemGrade, Rubric, GradedTrial } from '../../contract/grading.ts';
import { makeGradeFolder } from '../exports/gradeFolder.ts';
import { defaultJobs, runJobs, type JobOptions } from '../jobs.ts';
import { rubrics } from '../rubrics/builtin/index.ts';
import { loadRubric } from '../rubrics/select.ts';
import { stageTeacherFiles } from '../rubrics/teacherFiles.ts';
import { hashFolder } from '../submissions/contentHash.ts';
import { Journal } from '../trials/journal.ts';
import { estimatedSeconds, rulesFor, trialsOf, type PlannedTrial } from '../trials/plan.ts';
import { runItem } from '../trials/runItem.ts';
import { flagsOf } from '../trials/trialOptions.ts';
import { itemStats, type ItemStats } from './itemStats.ts';
import { knownPrograms } from './knownPrograms.ts';
import { simulateTrial } from './simulateTrial.ts';

/** The flags of `grade calibrate`. At least one of `rubric` and `model` is required. */
export interface CalibrateOptions extends JobOptions {
  readonly rubric?: string;
  readonly model?: string;
  /** A correct submission to use instead of the reference implementation. */
  readonly reference?: string;
  /** Number of runs of the correct program. */
  readonly runs: number;
  readonly out: string;
}

export interface Calibration {
  readonly rubric: Rubric;
  readonly model: string;
  readonly items: readonly ItemStats[];
  readonly bugs: readonly BugSpec[];
  /** The bugs that no item caught. */
  readonly missed: readonly BugSpec[];
}

/** If `signal` aborts, the result covers only the completed runs. Throws UsageError. */
export async function calibrate(options: CalibrateOptions): Promise<Calibration> {
  const { runs, jobs = defaultJobs(), signal, onProgress } = options;
  const { rubric, model } = chooseRubric(options);
  const out = makeGradeFolder(options.out);
  const reference = options.reference === undefined ? undefined : resolve(options.reference);
  const hash = reference === undefined ? '' : hashFolder(reference);
  const teacher =
    options.rubric === undefined ? undefined : await stageTeacherFiles(rubric, dirname(options.rubric), out);
  const programs = knownPrograms({ model, rubric, reference, teacher, runs });
  const bugs = programs.flatMap(({ bug }) => bug ?? []);
  const tasks = programs.flatMap((program) => program.items.map((item) => ({ ...program, item })));
  const seconds =
    estimatedSeconds(
      rubric,
      programs.flatMap(({ items }) => items),
    ) / jobs;
  onProgress?.({ kind: 'calibrating', runs, bugs: bugs.length, seconds });

  const journal = new Journal(join(out, 'journal.jsonl'));
  const graded: { readonly bug: BugSpec | null; readonly grade: ItemGrade }[] = [];
  await runJobs(tasks, options, async ({ item, bug, name, optionsFor }) => {
    onProgress?.({ kind: 'step', label: `${item.id}: ${bug === null ? `correct program, ${name}` : name}` });
    const program = optionsFor(item);
    // Skip the real run if the simulation does not expose the bug. If it does, confirm it on real processes.
    const shortcut = async (planned: PlannedTrial): Promise<GradedTrial | undefined> => {
      const trial = bug === null ? undefined : await simulateTrial(planned, program).catch(ignoreUsageError);
      return trial?.outcome === 'held' ? trial : undefined;
    };
    const grade = await runItem(item, trialsOf(rubric, item), {
      name: bug === null ? 'reference' : name,
      identity: [hash, teacher?.hash ?? '', name, ...flagsOf(program)],
      runs: join(out, 'runs'),
      ...{ program, out, journal, signal, shortcut },
    });
    if (grade !== undefined) graded.push({ bug, grade });
    onProgress?.({ kind: 'advance', seconds: estimatedSeconds(rubric, [item]) / jobs });
  }).finally(() => journal.close());

  const items = rubric.items.map(({ id }) => {
    const itemGrades = graded.filter(({ grade }) => grade.id === id);
    const correct = itemGrades.flatMap(({ bug, grade }) => (bug === null ? [grade] : []));
    const buggy = itemGrades.flatMap(({ bug, grade }) => (bug === null ? [] : [[bug.name, grade] as const]));
    return itemStats(id, correct, new Map(buggy));
  });
  const missed = bugs.filter(({ name }) => !items.some(({ catches }) => catches.includes(name)));
  return { rubric, model: model.name, items, bugs, missed };
}

/**
 * A test may not apply under a bug's options. The real run then records it as undecided instead of aborting the
 * calibration.
 */
function ignoreUsageError(error: unknown): undefined {
  if (!(error instanceof UsageError)) throw error;
  return undefined;
}

/** If the rubric covers several programs, keeps only the items for the chosen model. */
function chooseRubric(options: CalibrateOptions): { readonly rubric: Rubric; readonly model: NodeModel } {
  const source = options.rubric ?? options.model;
  if (source === undefined) throw new UsageError('calibrate needs --model or --rubric');
  const rubric = (options.rubric === undefined ? rubrics[source] : undefined) ?? loadRubric(source);
  const name = options.model ?? rubric.model;
  if (name === undefined)
    throw new UsageError(`${source} does not name a single model. Choose one with --model`);
  const model = choose('model', models, name);
  const items = rubric.items.filter((item) => (rulesFor(rubric, item).model ?? model.name) === model.name);
  // Default rubrics are recognised by object identity, so do not copy an unchanged rubric.
  return { rubric: items.length === rubric.items.length ? rubric : { ...rubric, items }, model };
}
