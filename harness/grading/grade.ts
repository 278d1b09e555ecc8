/** Grades a set of submissions against a rubric and writes the gradebook, the reports and the CSV. */
import { mkdirSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { headline, visible } from '../../reports/data/text.ts';
import { codeIdentity } from '../build/identity.ts';
import { Interrupted, UsageError } from '../contract/exit.ts';
import { textIn, type Gradebook, type Rubric, type SubmissionGrade } from '../contract/grading.ts';
import { message } from '../contract/messages/index.ts';
import { sandboxName, whyNoSandbox } from '../runtime/netns/machine.ts';
import { requirePosix } from '../runtime/platform.ts';
import { requireWorkingMachine } from './blame/probe.ts';
import { capacityFor, lanesOf } from './capacity.ts';
import { loadDecisions, type Decisions } from './decisions/load.ts';
import type { MatchedRoster } from './exports/entries.ts';
import { claimFolder, recordAssignment, requireGradeFolder } from './exports/folderOwner.ts';
import {
  loadRoster,
  makeGradeFolder,
  readGradebook,
  withGradeFolder,
  writeGradebook,
  writeGrades,
  type RosterOptions,
} from './exports/gradeFolder.ts';
import { collectReports } from './exports/returnedReports.ts';
import { gradeAll } from './gradeAll.ts';
import { isDistributed, requireWorkLeft } from './handedOut.ts';
import type { JobOptions } from './jobs.ts';
import { runsWithin, withRuns } from './rubrics/budget.ts';
import { withRubricAmong } from './exports/upgrade.ts';
import { loadRubric, rubricFolder } from './rubrics/select.ts';
import { stageTeacherFiles, type TeacherFiles } from './rubrics/teacherFiles.ts';
import { assignmentFor, requireSameAssignment } from './sameAssignment.ts';
import { carriedOver, retainedGrades, sortedByName } from './scoring/gradebook.ts';
import { reconcile } from './scoring/reconcile.ts';
import { shareOf } from './scoring/shards.ts';
import {
  assignRubrics,
  executesOwnFile,
  workOf,
  type GradableSubmission,
} from './submissions/assignRubrics.ts';
import { findSubmissions, type FoundClass } from './submissions/classDownload.ts';
import { DescriptionFolder } from './submissions/descriptionFolder.ts';
import { requirePaths, type SubmissionSource } from './submissions/discover.ts';
import { isFolder, namesIn } from './submissions/folders.ts';
import { prepareSubmission, type PreparedSubmission } from './submissions/prepare.ts';
import { withSubmitters } from './submissions/gradescopeExport.ts';
import { layoutFor } from './submissions/program.ts';
import { requireSourceLeft } from './submissions/replacedWork.ts';
import { Toolchain, type EquippedSubmission } from './toolchain/toolchain.ts';
import type { TrialContext } from './trials/runTrial.ts';
import { networkOf, type TrialOptions } from './trials/trialOptions.ts';
import { machineHiding } from '../runtime/sandbox/bubblewrap.ts';
import { keepingSecret } from '../runtime/sandbox/secretPaths.ts';
import type { Machine } from '../runtime/sandbox/toolFolders.ts';
import { selectByName } from './exports/submissionNames.ts';
import { functionsOf } from './rubrics/functions.ts';
import { requireReachableCode } from './rubrics/namedPaths.ts';
import { warningsAbout } from './rubrics/warnings.ts';
import {
  requirePassed,
  rubricOfFunctions,
  secretsDuringGrading,
  solutionOutput,
  solutionProgram,
  withoutTeachersFolders,
} from './solution.ts';

/** The flags of `grade`, in camel case. */
export interface GradeOptions extends JobOptions, RosterOptions {
  /** Folders, archives, or folders that contain them. */
  readonly submissions: readonly string[];
  /** A file or the name of a built-in rubric. By default each submission gets the rubric of its model. */
  readonly rubric?: string;
  /** Time budget in seconds. Random runs are dropped, equally for all submissions, until the estimate fits. */
  readonly budget?: number;
  /** Deadline in seconds. Items that are unfinished by then are withheld. */
  readonly deadline?: number;
  /** `number` starts at 1. */
  readonly shard?: { readonly number: number; readonly of: number };
  /** Comma-separated names of submissions, students or teams. The stored grades of all other submissions are kept. */
  readonly only?: string;
  /** The teacher's table of decisions. By default the one that was last applied to `out`. */
  readonly decisions?: string;
  readonly rerunFailed?: boolean;
  readonly unsafeNoSandbox?: boolean;
  /** Treat the path as a single submission, even if it appears to hold a whole class. */
  readonly forGradescope?: boolean;
  /** Not a flag. Stops grading a submission at its first lost point, and withholds its unfinished items. */
  readonly untilLoss?: boolean | undefined;
  /** Not a flag. The caller keeps only its own results in `out`, and replaces them whatever their assignment. */
  readonly ownsOut?: boolean;
  readonly language?: string;
  readonly out?: string;
}

/** If `signal` aborts, the gradebook holds only the completed submissions. Throws UsageError, or Interrupted before any trial. */
export async function grade(options: GradeOptions): Promise<Gradebook> {
  const { rubric, sandbox } = setUp(options);
  requireWorkingMachine(makeGradeFolder(options.out ?? 'grades'));
  return withGradeFolder(options, async (out) => {
    await requireSameAssignment(out, rubric, sandbox.options, options);
    claimFolder(out);
    return gradeInto(out, rubric, sandbox, options);
  });
}

/** The grades of `grade`, or none if it is interrupted before any trial. Throws UsageError. */
export async function completedGrades(options: GradeOptions): Promise<readonly SubmissionGrade[]> {
  try {
    return (await grade(options)).submissions;
  } catch (error) {
    if (error instanceof Interrupted) return [];
    throw error;
  }
}

/** The first step of a grading and of its dry run, before any file is written. Throws UsageError. */
export function setUp(options: GradeOptions): {
  readonly rubric: Rubric | undefined;
  readonly sandbox: Sandbox;
} {
  requirePosix(message('machine.grading'));
  if (options.submissions.length === 0) throw new UsageError(message('no-submissions-given'));
  const rubric = options.rubric === undefined ? undefined : loadRubric(options.rubric);
  requirePaths(options.submissions);
  requireGradeFolder(options.out ?? 'grades', options.submissions);
  return { rubric, sandbox: chooseSandbox(options) };
}

/** Who is in the class, and which of them a grading is about. */
export interface Survey {
  readonly found: FoundClass;
  readonly selected: readonly SubmissionSource[];
  /** The gradebook in the output folder. */
  readonly stored: Gradebook | undefined;
  readonly roster: MatchedRoster | undefined;
  readonly decisions: Decisions | undefined;
  readonly teacher: TeacherFiles | undefined;
  readonly descriptions: DescriptionFolder | undefined;
  readonly toolchain: Toolchain;
  /** What sandboxes are made from. Undefined without a sandbox. */
  readonly machine: Machine | undefined;
}

/** The second step. Reads `out`, and writes only to `scratch`. Throws UsageError. */
export async function surveyClass(
  { out, scratch }: { readonly out: string; readonly scratch: string },
  rubric: Rubric | undefined,
  options: GradeOptions,
): Promise<Survey> {
  const { only, shard, forGradescope = false, onProgress, signal } = options;
  const toolchain = new Toolchain(rubric, options.unsafeNoSandbox !== true);
  toolchain.requireStated();
  const teacher = rubric && (await stageTeacherFiles(rubric, rubricFolder(options.rubric), scratch));
  const layout = layoutFor(rubric, teacher?.overlay);
  const all = await findSubmissions(options.submissions, {
    layout,
    out,
    scratch,
    single: forGradescope,
    signal,
  });
  const found = rubric && teacher ? withoutTeachersFolders(all, rubric, teacher) : all;
  const { submissions } = found;
  const descriptions = descriptionsFor(submissions, rubric, teacher, options);
  // A lone empty folder is more likely a class that was not downloaded than a student's work.
  const isEmptyClass =
    !forGradescope &&
    only === undefined &&
    submissions.length === 1 &&
    options.submissions.every((path) => isFolder(path) && namesIn(path).length === 0);
  if (submissions.length === 0 || isEmptyClass) throw nothingToGrade(found);
  const stored = readGradebook(out);

  // Reject a bad roster, table of decisions or reporter now, not after hours of grading.
  const names = submissions.map(({ name }) => name);
  const kept = only === undefined ? [] : (stored?.submissions ?? []);
  const earlier = kept.filter(({ name }) => !names.includes(name));
  const roster = loadRoster({ ...options, out, stored }, submissions, earlier);
  const decisions = loadDecisions(options.decisions, new Map([[out, stored]]), submissions);
  const named = only === undefined ? submissions : selectByName(only, submissions, roster);
  const selected = shareOf(submissions, shard).filter((source) => named.includes(source));
  if (roster !== undefined)
    onProgress?.({ kind: 'roster', missing: roster.matched.missing, unmatched: roster.matched.unmatched });
  const count = only === undefined ? selected.length : names.length + earlier.length;
  if (forGradescope && count !== 1) throw new UsageError(message('gradescope-needs-one', { count }));

  const privateFolders = [out, ...submissions.map(({ path }) => dirname(path))];
  const machine = options.unsafeNoSandbox === true ? undefined : machineHiding([...new Set(privateFolders)]);
  if (rubric && teacher) requireReachableCode(rubric, { source: teacher.source, machine });
  for (const file of teacher?.adapters.keys() ?? []) onProgress?.({ kind: 'adapter', file });
  return { found, selected, stored, roster, decisions, teacher, descriptions, toolchain, machine };
}

function descriptionsFor(
  submissions: readonly SubmissionSource[],
  rubric: Rubric | undefined,
  teacher: TeacherFiles | undefined,
  { rubric: rubricFile = '', submissions: paths }: GradeOptions,
): DescriptionFolder | undefined {
  if (rubric === undefined || teacher?.descriptions === undefined) return undefined;
  return new DescriptionFolder({ folder: teacher.descriptions, rubric, rubricFile, paths, submissions });
}

function nothingToGrade({ leftOver }: FoundClass): UsageError {
  const [first] = leftOver;
  const found =
    first === undefined
      ? message('no-submissions-found')
      : message('not-handed-in', { name: visible(first.name, 200) });
  return new UsageError(message('nothing-to-grade', { found }));
}

/** The last step before the trials: unpacks submissions into `scratch`. `pending` are the selected ones among `all`. */
export async function prepareClass(
  { found: { submissions }, selected, teacher, descriptions, toolchain, machine }: Survey,
  scratch: string,
  rubric: Rubric | undefined,
  isolation: TrialOptions,
  options: GradeOptions,
): Promise<{ readonly all: readonly GradableSubmission[]; readonly pending: readonly EquippedSubmission[] }> {
  // Default rubrics and the budget are computed from the whole class, so that all shards agree on them.
  const sources = rubric === undefined || options.budget !== undefined ? submissions : selected;
  const prepared: PreparedSubmission[] = [];
  await keepingSecret(secretsDuringGrading(teacher, scratch), async () => {
    // One at a time: a large class would otherwise run out of file descriptors.
    for (const source of sources) {
      const one = await prepareSubmission(
        source,
        rubric,
        scratch,
        networkOf(isolation),
        submissions,
        teacher,
        options.signal,
      );
      prepared.push((await descriptions?.describe(one, scratch)) ?? one);
    }
  });
  const isWholeClass = sources.length === submissions.length;
  if (rubric && isWholeClass && !isDistributed(rubric, options.forGradescope))
    requireSourceLeft(prepared.flatMap(({ replacements = [] }) => replacements));
  const all = applyBudget(assignRubrics(prepared), options).map((one) => ({ ...one, teacher }));
  const pending = all
    .filter(({ name }) => selected.some((source) => source.name === name))
    .map((one) => toolchain.equip(one, machine));
  if (rubric && teacher && options.forGradescope !== true)
    for (const note of warningsAbout(rubric, teacher, submissions, pending))
      options.onProgress?.({ kind: 'rubric', note });
  return { all, pending };
}

/** Runs the rubric's functions on its solution, as on a submission. Throws UsageError unless it passes them all. */
async function checkSolution(
  rubric: Rubric,
  { teacher, toolchain, machine }: Survey,
  context: Pick<TrialContext, 'out' | 'deadline'>,
  isolation: TrialOptions,
  options: GradeOptions,
): Promise<void> {
  if (teacher?.solution === undefined || functionsOf(rubric).length === 0) return;
  options.onProgress?.({ kind: 'rubric', note: message('rubric.checking-solution') });
  const out = solutionOutput(context.out);
  mkdirSync(out, { recursive: true });
  const source = {
    // Its description has the same name as when it is graded alone.
    name: teacher.descriptions === undefined ? 'solution' : basename(teacher.solution),
    path: solutionProgram(teacher.solution, teacher.source, out),
    isArchive: false,
  };
  const located = await prepareSubmission(source, rubric, out, networkOf(isolation), [], teacher);
  const descriptions = descriptionsFor([source], rubric, teacher, { ...options, submissions: [source.path] });
  const prepared = (await descriptions?.describe(located, out)) ?? located;
  const solution = toolchain.equip({ ...prepared, rubric: rubricOfFunctions(rubric), teacher }, machine);
  // A stored failure on real processes may have been bad luck, which must not stop every later grading.
  const settings = { ...options, rerunFailed: true, untilLoss: false };
  const [graded] = await keepingSecret(teacher.secrets, () =>
    gradeAll([solution], { ...context, out }, isolation, settings),
  );
  if (graded !== undefined) requirePassed(graded, rubric, out, options.language ?? 'en');
}

async function gradeInto(
  out: string,
  rubric: Rubric | undefined,
  sandbox: Sandbox,
  options: GradeOptions,
): Promise<Gradebook> {
  const { only, shard, onProgress } = options;
  const deadline =
    options.deadline === undefined ? undefined : AbortSignal.timeout(Math.ceil(1000 * options.deadline));
  const survey = await surveyClass({ out, scratch: out }, rubric, options);
  const { found, selected, stored, roster, decisions, teacher } = survey;
  const language = options.language ?? stored?.language ?? 'en';
  if (teacher && rubric?.overlay !== undefined && !isDistributed(rubric, options.forGradescope))
    await requireWorkLeft(rubric, { ...survey, teacher, out, deadline, isolation: sandbox.options }, options);
  if (rubric !== undefined) await checkSolution(rubric, survey, { out, deadline }, sandbox.options, options);

  // If this process is killed, the stored grades must not pass for its result.
  const unfinished = [...new Set([...(stored?.unfinished ?? []), ...selected.map(({ name }) => name)])];
  if (stored !== undefined) writeGradebook(out, { ...stored, unfinished });

  const { all, pending } = await prepareClass(survey, out, rubric, sandbox.options, options);
  recordAssignment(out, assignmentFor(rubric, found.submissions, all, options));
  for (const { withheld = '', cause } of pending)
    if (cause?.kind === 'description')
      onProgress?.({ kind: 'rubric', note: headline(textIn(withheld, language)) });
  if (pending.some(executesOwnFile)) requireWorkingMachine(out, { executes: true });
  const grades = await keepingSecret(secretsDuringGrading(teacher, out), () =>
    gradeAll(pending, { out, deadline }, sandbox.options, options),
  );
  const rubrics = all.map((submission) => submission.rubric);
  const earlier = carriedOver(stored, codeIdentity()).map((old) => withRubricAmong(rubrics, old));
  const retained = retainedGrades(earlier, pending, { keepOthers: only !== undefined }).filter(
    (old) => !grades.some(({ name }) => name === old.name),
  );
  const fresh = rubric === undefined ? grades : grades.map(withGivenRubric);
  const graded = sortedByName([...retained, ...fresh]).map((one) => withSubmitters(one, found.submissions));
  const book: Gradebook = {
    version: 1,
    release: codeIdentity(),
    sandbox: sandbox.name,
    submissions: graded,
    ...reconcile({ found, selected, graded, stored, shard, keepsOthers: only !== undefined }),
  };
  const written = writeGrades(out, book, {
    language,
    roster,
    decisions,
    classmates: found.submissions,
    replaced: stored,
    onProgress,
  });
  return collectReports(out, written);
}

function withGivenRubric(grade: SubmissionGrade): SubmissionGrade {
  return { ...grade, rubric: { ...grade.rubric, isGiven: true } };
}

interface Sandbox {
  readonly name: string;
  readonly options: TrialOptions;
}

function chooseSandbox({ unsafeNoSandbox }: GradeOptions): Sandbox {
  if (unsafeNoSandbox === true) return { name: 'none', options: {} };
  const why = whyNoSandbox();
  if (why === null) return { name: sandboxName, options: { network: 'netns', sandbox: true } };
  throw new UsageError(message('no-sandbox', { why }));
}

function applyBudget(
  all: readonly GradableSubmission[],
  { budget, jobs, shard, onProgress }: GradeOptions,
): readonly GradableSubmission[] {
  if (budget === undefined) return all;
  const { lanes, workers } = lanesOf(capacityFor(jobs), all.length);
  const { runsMax, seconds } = runsWithin(workOf(all, workers), lanes * (shard?.of ?? 1), budget);
  onProgress?.({ kind: 'budget', budget, seconds, runsMax });
  return runsMax === null ? all : all.map((one) => ({ ...one, rubric: withRuns(one.rubric, runsMax) }));
}
