/** Measures a rubric against known programs: how often it fails correct ones, and which planted bugs it catches. */
import { join, resolve } from 'node:path';
import { models } from '../../../nodes/index.ts';
import type { BugSpec } from '../../contract/system.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { choose } from '../../text/choice.ts';
import { UsageError } from '../../contract/exit.ts';
import { textIn, type ItemGrade, type Rubric } from '../../contract/grading.ts';
import { makeGradeFolder } from '../exports/gradeFolder.ts';
import { capacityFor, lanesOf } from '../capacity.ts';
import type { JobOptions } from '../jobs.ts';
import { Scheduler } from '../scheduler.ts';
import { standardAssignment } from '../rubrics/adapt.ts';
import { rubrics } from '../rubrics/builtin/index.ts';
import { estimatedWallSeconds } from '../rubrics/budget.ts';
import { loadRubric, rubricFolder } from '../rubrics/select.ts';
import { stageTeacherFiles, type TeacherFiles } from '../rubrics/teacherFiles.ts';
import { hashFolder } from '../submissions/contentHash.ts';
import { prepareSubmission } from '../submissions/prepare.ts';
import { Journal } from '../trials/journal.ts';
import { rulesFor, trialsOf } from '../trials/plan.ts';
import { runItems } from '../trials/runItems.ts';
import { flagsOf } from '../trials/trialOptions.ts';
import { message } from '../../contract/messages/index.ts';
import { gradeStyles, selectStyles, type StyleChoice, type StyleResults } from './gradeStyles.ts';
import { gradeUnit, programsOfUnit, type UnitProgramGrade } from './gradeUnit.ts';
import { itemStats, type ItemStats } from './itemStats.ts';
import { knownPrograms } from './knownPrograms.ts';
import { misattributionsOf, type Misattribution } from './misattributions.ts';

/** The flags of `grade calibrate`. At least one of `rubric` and `model` is required. */
export interface CalibrateOptions extends JobOptions {
  readonly rubric?: string;
  readonly model?: string;
  /** A correct submission to use instead of the reference implementation. */
  readonly reference?: string;
  /** Number of runs of the correct program. */
  readonly runs: number;
  /** Which of the catalogue's correct styles to grade. Default: all. */
  readonly styles?: StyleChoice;
  readonly out: string;
}

export interface Calibration {
  readonly rubric: Rubric;
  readonly model: string;
  readonly items: readonly ItemStats[];
  readonly bugs: readonly BugSpec[];
  /** The bugs that no item caught. */
  readonly missed: readonly BugSpec[];
  /** Only the items of the model's built-in rubric have expected losses. */
  readonly misattributions: readonly Misattribution[];
  readonly styles: StyleResults;
  /** Only if the rubric is that of a unit. */
  readonly unit?: readonly UnitProgramGrade[];
}

/** If `signal` aborts, the result covers only the completed runs. Throws UsageError. */
export async function calibrate(options: CalibrateOptions): Promise<Calibration> {
  const { runs, jobs, signal, onProgress } = options;
  const { rubric, model } = chooseRubric(options);
  const selected = selectStyles(model.name, options.styles);
  const ownPrograms = programsOfUnit(options.rubric);
  const out = makeGradeFolder(options.out);
  const teacher =
    options.rubric === undefined
      ? undefined
      : await stageTeacherFiles(rubric, rubricFolder(options.rubric), out);
  const { reference, hash } = await referenceOf(options, rubric, teacher, out);
  // A unit asks for only a part of its model, so its own mistakes take the place of the planted bugs.
  const programs = knownPrograms({ model, rubric, reference, teacher, runs }).filter(
    ({ bug }) => bug === null || ownPrograms === undefined,
  );
  const bugs = programs.flatMap(({ bug }) => bug ?? []);
  const capacity = capacityFor(jobs);
  const scheduler = new Scheduler(capacity);
  const { lanes, workers } = lanesOf(capacity, programs.length);
  const work = programs.map((program) => ({ ...program, workers }));
  onProgress?.({ kind: 'calibrating', runs, bugs: bugs.length, seconds: estimatedWallSeconds(work, lanes) });

  const journal = new Journal(join(out, 'journal.jsonl'));
  const graded: KnownGrade[] = [];
  const finished = new Set<BugSpec | null>();
  const grading = scheduler.runAll(programs, signal, async (known) => {
    const { bug, name, hidesState } = known;
    const number = programs.filter((program) => program.bug === null).indexOf(known) + 1;
    onProgress?.({ kind: 'step', label: bug === null ? message('calibrate.correct-run', { number }) : name });
    const grades = await runItems(known.rubric, {
      name: bug === null ? 'reference' : name,
      runs: join(out, 'runs'),
      out,
      journal,
      signal,
      runners: scheduler,
      workers,
      ...(hidesState && { hidesState }),
      plan(item, crashes) {
        const { program, item: planned } = known.plan(item, crashes);
        const identity = [hash, teacher?.hash ?? '', name, String(hidesState), ...flagsOf(program)];
        return { trials: trialsOf(known.rubric, planned), program, identity, language: known.language };
      },
      onTrial: (seconds, hasRun) => onProgress?.({ kind: 'advance', seconds: seconds / lanes, hasRun }),
    });
    if (grades === undefined) return;
    finished.add(bug);
    graded.push(...grades.map((grade) => ({ bug, grade })));
  });
  await grading.finally(() => journal.close());

  const items = rubric.items.map(({ id }) => statsOfItem(id, graded));
  const gradedBugs = bugs.filter((bug) => finished.has(bug));
  const missed = gradedBugs.filter(({ name }) => !items.some(({ catches }) => catches.includes(name)));
  // Without --rubric, the styles are graded as `grade --rubric MODEL` grades a class.
  const assignment = options.rubric === undefined ? standardAssignment(rubric) : rubric;
  const styles = await gradeStyles(selected, assignment, join(out, 'styles'), options);
  const misattributions = misattributionsIn(graded, model.name, bugs);
  const unit = ownPrograms && (await gradeUnit(ownPrograms, join(out, 'unit'), options));
  return {
    rubric,
    model: model.name,
    items,
    bugs: gradedBugs,
    missed,
    misattributions,
    styles,
    ...(unit && { unit }),
  };
}

/** The folder of `--reference` with the rubric's overlay, and the hash of its own files. */
async function referenceOf(
  options: CalibrateOptions,
  rubric: Rubric,
  teacher: TeacherFiles | undefined,
  out: string,
): Promise<{ reference: string | undefined; hash: string }> {
  if (options.reference === undefined) return { reference: undefined, hash: '' };
  const path = resolve(options.reference);
  if (rubric.overlay === undefined) return { reference: path, hash: hashFolder(path) };
  const source = { name: 'reference', path, isArchive: false };
  const { folder, hash } = await prepareSubmission(source, rubric, out, 'links', [], teacher);
  return { reference: folder, hash };
}

interface KnownGrade {
  readonly bug: BugSpec | null;
  readonly grade: ItemGrade;
}

function statsOfItem(id: string, graded: readonly KnownGrade[]): ItemStats {
  const itemGrades = graded.filter(({ grade }) => grade.id === id);
  const correct = itemGrades.flatMap(({ bug, grade }) => (bug === null ? [grade] : []));
  const buggy = itemGrades.flatMap(({ bug, grade }) => (bug === null ? [] : [[bug.name, grade] as const]));
  return itemStats(id, correct, new Map(buggy));
}

/** An item counts as built in if it has the id and the title of one, as in a copy of the rubric with other points. */
function misattributionsIn(
  graded: readonly KnownGrade[],
  model: string,
  bugs: readonly BugSpec[],
): readonly Misattribution[] {
  const rubric = rubrics[model];
  const builtIn = rubric === undefined ? [] : [...rubric.items, ...standardAssignment(rubric).items];
  const comparable = graded.filter(({ grade }) =>
    builtIn.some(({ id, title }) => id === grade.id && textIn(title, 'en') === textIn(grade.title, 'en')),
  );
  return bugs.flatMap(({ name }) => {
    const grades = comparable.filter(({ bug }) => bug?.name === name).map(({ grade }) => grade);
    return misattributionsOf(model, name, grades);
  });
}

/** If the rubric covers several programs, keeps only the items for the chosen model. */
function chooseRubric(options: CalibrateOptions): { readonly rubric: Rubric; readonly model: NodeModel } {
  const source = options.rubric ?? options.model;
  if (source === undefined) throw new UsageError(message('calibrate.needs-rubric'));
  const rubric = (options.rubric === undefined ? rubrics[source] : undefined) ?? loadRubric(source);
  const name = options.model ?? rubric.model;
  if (name === undefined) throw new UsageError(message('calibrate.needs-model', { rubric: source }));
  const model = choose('model', models, name);
  const items = rubric.items.filter((item) => (rulesFor(rubric, item).model ?? model.name) === model.name);
  // Default rubrics are recognised by object identity, so do not copy an unchanged rubric.
  return { rubric: items.length === rubric.items.length ? rubric : { ...rubric, items }, model };
}
