/** Grades a set of submissions against a rubric and writes the gradebook, the reports and the CSV. */
import { dirname, join } from 'node:path';
import { codeIdentity } from '../build/identity.ts';
import { UsageError } from '../contract/exit.ts';
import type { Gradebook, Rubric, SubmissionGrade } from '../contract/grading.ts';
import { sandboxName, whyNoSandbox } from '../runtime/netns/machine.ts';
import { requirePosix } from '../runtime/platform.ts';
import {
  loadRoster,
  readGradebook,
  withGradeFolder,
  writeGradebook,
  writeGrades,
  type RosterOptions,
} from './exports/gradeFolder.ts';
import { gradeSubmission } from './gradeSubmission.ts';
import { defaultJobs, runJobs, simulationWorkers, type JobOptions } from './jobs.ts';
import { runsWithin, estimatedWallSeconds, withRuns } from './rubrics/budget.ts';
import { upgradeHash } from './rubrics/identity.ts';
import { loadRubric } from './rubrics/select.ts';
import { stageTeacherFiles } from './rubrics/teacherFiles.ts';
import { retainedGrades, sortedByName } from './scoring/gradebook.ts';
import { reconcile, shareOf } from './scoring/reconcile.ts';
import { assignRubrics, workOf, type GradableSubmission } from './submissions/assignRubrics.ts';
import { findSubmissions } from './submissions/classDownload.ts';
import { requirePaths, selectByName } from './submissions/discover.ts';
import { prepareSubmission, type PreparedSubmission } from './submissions/prepare.ts';
import { withSubmitters } from './submissions/gradescopeExport.ts';
import { layoutFor } from './submissions/program.ts';
import { Journal } from './trials/journal.ts';
import type { TrialContext } from './trials/runTrial.ts';
import { networkOf, type TrialOptions } from './trials/trialOptions.ts';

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
  /** Comma-separated names. The stored grades of all other submissions are kept. */
  readonly only?: string;
  readonly rerunFailed?: boolean;
  readonly unsafeNoSandbox?: boolean;
  /** Treat the path as a single submission, even if it appears to hold a whole class. */
  readonly forGradescope?: boolean;
  readonly language?: string;
  readonly out?: string;
}

/** If `signal` aborts, the gradebook holds only the completed submissions. Throws UsageError. */
export async function grade(options: GradeOptions): Promise<Gradebook> {
  requirePosix('grading');
  if (options.submissions.length === 0)
    throw new UsageError('no submissions given. Example: npm run grade -- submissions/*');
  const rubric = options.rubric === undefined ? undefined : loadRubric(options.rubric);
  requirePaths(options.submissions);
  const sandbox = chooseSandbox(options);
  return withGradeFolder(options, (out) => gradeInto(out, rubric, sandbox, options));
}

async function gradeInto(
  out: string,
  rubric: Rubric | undefined,
  sandbox: Sandbox,
  options: GradeOptions,
): Promise<Gradebook> {
  const { only, shard, forGradescope = false, language = 'en', onProgress } = options;
  const deadline =
    options.deadline === undefined ? undefined : AbortSignal.timeout(Math.ceil(1000 * options.deadline));
  const layout = layoutFor(rubric);
  const found = await findSubmissions(options.submissions, { layout, out, single: forGradescope });
  const { submissions } = found;
  const named = only === undefined ? submissions : selectByName(only, submissions);
  const selected = shareOf(submissions, shard).filter((source) => named.includes(source));
  const stored = readGradebook(out);

  // Reject a bad roster or reporter now, not after hours of grading.
  const names = submissions.map(({ name }) => name);
  const kept = only === undefined ? [] : (stored?.submissions ?? []);
  const earlier = kept.filter(({ name }) => !names.includes(name));
  const roster = loadRoster(options, submissions, earlier);
  if (roster !== undefined)
    onProgress?.({ kind: 'roster', missing: roster.matched.missing, unmatched: roster.matched.unmatched });
  const count = only === undefined ? selected.length : names.length + earlier.length;
  if (forGradescope && count !== 1)
    throw new UsageError(`--reporter gradescope needs exactly one submission, but got ${count}`);

  const teacher = rubric && (await stageTeacherFiles(rubric, dirname(options.rubric ?? ''), out));
  for (const file of teacher?.adapters.keys() ?? []) onProgress?.({ kind: 'adapter', file });

  // If this process is killed, the stored grades must not pass for its result.
  const unfinished = [...new Set([...(stored?.unfinished ?? []), ...selected.map(({ name }) => name)])];
  if (stored !== undefined) writeGradebook(out, { ...stored, unfinished });

  // Default rubrics and the budget are computed from the whole class, so that all shards agree on them.
  const sources = rubric === undefined || options.budget !== undefined ? submissions : selected;
  const prepared: PreparedSubmission[] = [];
  // One at a time: a large class would otherwise run out of file descriptors.
  for (const source of sources)
    prepared.push(await prepareSubmission(source, rubric, out, networkOf(sandbox.options)));
  const all = applyBudget(assignRubrics(prepared), options).map((one) => ({ ...one, teacher }));
  const pending = all.filter(({ name }) => selected.some((source) => source.name === name));

  const grades = await gradeAll(pending, { out, deadline }, sandbox.options, options);
  const rubrics = all.map((submission) => submission.rubric);
  const upgraded = (stored?.submissions ?? []).map((old) => upgradeHash(old, rubrics));
  const retained = retainedGrades(upgraded, pending, { keepOthers: only !== undefined }).filter(
    (old) => !grades.some(({ name }) => name === old.name),
  );
  const graded = sortedByName([...retained, ...grades]).map((one) => withSubmitters(one, submissions));
  const book: Gradebook = {
    version: 1,
    release: codeIdentity(),
    sandbox: sandbox.name,
    submissions: graded,
    ...reconcile({ found, selected, graded, stored, shard, keepsOthers: only !== undefined }),
  };
  return writeGrades(out, book, { language, roster, onProgress });
}

interface Sandbox {
  readonly name: string;
  readonly options: TrialOptions;
}

function chooseSandbox({ unsafeNoSandbox }: GradeOptions): Sandbox {
  if (unsafeNoSandbox === true) return { name: 'none', options: {} };
  const why = whyNoSandbox();
  if (why === null) return { name: sandboxName, options: { network: 'netns', sandbox: true } };
  throw new UsageError(
    `the sandbox is unavailable: ${why}. ` +
      'If you trust the submissions, add --unsafe-no-sandbox to run them with your own permissions',
  );
}

function applyBudget(
  all: readonly GradableSubmission[],
  { budget, jobs = defaultJobs(), shard, onProgress }: GradeOptions,
): readonly GradableSubmission[] {
  if (budget === undefined) return all;
  const { runsMax, seconds } = runsWithin(
    workOf(all, simulationWorkers(jobs)),
    jobs * (shard?.of ?? 1),
    budget,
  );
  onProgress?.({ kind: 'budget', budget, seconds, runsMax });
  return runsMax === null ? all : all.map((one) => ({ ...one, rubric: withRuns(one.rubric, runsMax) }));
}

async function gradeAll(
  submissions: readonly GradableSubmission[],
  { out, deadline }: Pick<TrialContext, 'out' | 'deadline'>,
  isolation: TrialOptions,
  { jobs = defaultJobs(), rerunFailed = false, signal, onProgress }: GradeOptions,
): Promise<readonly SubmissionGrade[]> {
  const total = submissions.length;
  const parallel = Math.max(1, Math.min(jobs, total));
  const workers = simulationWorkers(parallel);
  onProgress?.({ kind: 'grading', total, seconds: estimatedWallSeconds(workOf(submissions, workers), jobs) });
  const journal = new Journal(join(out, 'journal.jsonl'), { rerunFailed });
  const grades: SubmissionGrade[] = [];
  try {
    await runJobs(submissions, { jobs, signal }, async (submission) => {
      onProgress?.({ kind: 'step', label: `${submission.name} (${grades.length} of ${total} done)` });
      const graded = await gradeSubmission(submission, isolation, {
        out,
        deadline,
        journal,
        signal,
        workers,
        onTrial: (seconds) => onProgress?.({ kind: 'advance', seconds: seconds / parallel }),
      });
      if (graded !== undefined) grades.push(graded);
    });
  } finally {
    journal.close();
  }
  return grades;
}
