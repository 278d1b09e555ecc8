/** Runs one trial in a worker process, so that grading continues whatever the program does. */
import { rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { relative } from 'node:path';
import { Disturbed } from '../../contract/disturbance.ts';
import { HookOverdue, Interrupted, UsageError } from '../../contract/exit.ts';
import type { GradedTrial } from '../../contract/grading.ts';
import { orElse } from '../../base/orElse.ts';
import type { Language } from '../../contract/language.ts';
import {
  message,
  phraseOf,
  phraseOfError,
  rewritten,
  withCoded,
  type Coded,
  type Phrase,
} from '../../contract/messages/index.ts';
import type { Checked, RunResult } from '../../contract/runOptions.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import { messageLogVariable } from '../../engine/messageCapture.ts';
import { settingsOf } from '../../engine/options.ts';
import { runInWorker } from '../../engine/worker.ts';
import { History } from '../../history/columns/history.ts';
import { showsUpdate } from '../../results/evidence/updates.ts';
import { readHistory } from '../../check/library.ts';
import type { ProcessFailure } from '../../contract/processFailure.ts';
import type { Op } from '../../contract/event.ts';
import type { Problem, Results } from '../../contract/results.ts';
import { onlySampledVariable } from '../../contract/state.ts';
import { searchName } from '../../contract/statement.ts';
import { decidingVerdicts } from '../../results/standing.ts';
import { exitIn } from '../../run/preflight/failureCause.ts';
import { runPaths } from '../../store/runFolder.ts';
import { MachineWatch } from '../../runtime/process/machineWatch.ts';
import { watchSuspensions } from '../../runtime/process/suspensions.ts';
import { withCleanup } from '../../runtime/temporaryFolder.ts';
import { buildCacheVariable } from '../../targets/submission/build.ts';
import { causeOfError, outsideCauseOf, type Circumstances } from '../blame/blame.ts';
import { diskFull } from '../blame/causes.ts';
import { waitForSpace, watchSpace } from '../../runtime/process/diskSpace.ts';
import { failedProgramOf } from '../blame/failedProgram.ts';
import { failureOf, type StagedFailure } from '../blame/failure.ts';
import { machineFaultAfter } from '../blame/probe.ts';
import { symptomEvidence } from '../scoring/symptoms.ts';
import { realCrashIn } from '../simulation/searchCrash.ts';
import type { EquippedProgram } from '../toolchain/tools.ts';
import { explanations } from './explanations.ts';
import {
  disturbedFinding,
  outcomeOf,
  paceEvidence,
  promiseEvidence,
  stateEvidence,
  type Observations,
  type TrialFinding,
} from './outcome.ts';
import type { PlannedTrial } from './plan.ts';
import { promisesIn } from './searchTrial.ts';
import { studentCommand, type StudentOptions } from './studentCommand.ts';
import { combineOptions, flagsOf, type TrialOptions } from './trialOptions.ts';
import { removeUnchangedFiles } from './unchangedFiles.ts';
import { isFunction } from '../rubrics/functions.ts';

export interface TrialContext {
  /** The options that select the program and its sandbox. */
  readonly program: TrialOptions;
  /** A student's program, and what it is built and run with. */
  readonly equipped?: EquippedProgram | undefined;
  /** Its manifest is the teacher's description of it. */
  readonly isDescribed?: boolean;
  /** The grading output folder. */
  readonly out: string;
  /** The parent of this program's run folders. */
  readonly runs: string;
  /** The language of the reports in run folders. Default: `en`. */
  readonly reportLanguage?: Language;
  readonly signal?: AbortSignal | undefined;
  /** The first trial leaves its build here, and later ones reuse it. */
  readonly buildCache?: string;
  readonly timeoutMs?: number;
  /** Aborts at the deadline for the whole grading run. */
  readonly deadline?: AbortSignal | undefined;
  /** Overrides of `program` for the command that the student runs. */
  readonly studentOptions?: StudentOptions;
  /** The first attempt at this trial was inconclusive. */
  readonly isRetry?: boolean;
  /** Asked after the run: whether the work on other submissions may have slowed it. */
  readonly wasCrowded?: () => boolean;
}

/** A build may take ten minutes; every other phase has a shorter timeout of its own. */
export const defaultTimeoutMs = 15 * 60_000;
/** How long an aborted run may take to heal its faults and stop. */
const killAfterMs = 5_000;
/** The grader only waits for a child process, so its event loop lags only if the machine is overloaded. */
const loopDelayMaxMs = 250;
const stealMax = 0.3;
/** The folder of every failed trial is kept, and a class may have a thousand. */
const messageLogMebibytes = '1';

type Trial = Pick<PlannedTrial, 'name' | 'options' | 'hasFaults'>;

/** Returns undefined if interrupted. Its run folders are then removed, and otherwise keep only the files that the program changed. */
export function runTrial(trial: Trial, context: TrialContext): Promise<GradedTrial | undefined> {
  const folders: string[] = [];
  const originals = [context.buildCache, context.program.submission].filter((each) => each !== undefined);
  return withCleanup(
    () => {
      for (const folder of folders) removeUnchangedFiles(folder, originals);
    },
    async () => {
      const graded = await runAndJudge(trial, context, (folder) => folders.push(folder));
      if (graded === undefined)
        for (const folder of folders.splice(0))
          rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
      return graded;
    },
  );
}

async function runAndJudge(
  trial: Trial,
  context: TrialContext,
  onFolder: (folder: string) => void,
): Promise<GradedTrial | undefined> {
  const options = combineOptions(context.program, trial.options);
  const watch = new MachineWatch();
  const startedMs = performance.now();
  watch.start();
  const endSpaceWatch = watchSpace([context.out, tmpdir()]);
  const result = await execute(options, context, onFolder);
  const machine = watch.end();
  const { fullFolder, hadSpace } = endSpaceWatch();
  if (fullFolder !== undefined) await waitForSpace(fullFolder, context.signal);
  if (result === undefined || context.signal?.aborted === true) return undefined;
  const common = { name: trial.name, runtime: 'process' as const, seconds: secondsSince(startedMs) };
  if ('outcome' in result) {
    const command = `npm run jepsen -- ${shellCommand(flagsOf(options))}`;
    const failure =
      fullFolder === undefined ? result : { outcome: 'disturbed' as const, ...diskFull(fullFolder) };
    return { ...common, ...failure, repeat: studentCommand(command, context.studentOptions) };
  }
  const { folder, ...results } = result;
  // Empty if nothing was recorded.
  const history = orElse(() => [...readHistory(runPaths(folder).history).history.ops()], []);
  // Strip the grader's paths, which mean nothing to a student.
  const relativePaths = (holder: Coded, whole: string): Phrase =>
    rewritten(phraseOf(holder, whole), (text) => text.replaceAll(`${folder}/`, ''));
  const isOverloaded = machine.loopDelayMs > loopDelayMaxMs || machine.stealShare > stealMax;
  const { disturbances = [] } = results;
  const { outcome, why, ...details } = findingIn(trial, context, {
    results,
    history,
    isOverloaded,
    fullFolder,
    hadSpace,
  });
  if (outcome === 'held') rmSync(folder, { recursive: true, force: true });
  return withCoded({
    ...common,
    outcome,
    ...details,
    ...stateEvidence(results),
    ...symptomEvidence(options.test, results, history),
    ...(disturbances.length > 0 ? { disturbances } : paceEvidence(options.test, history)),
    ...(why !== undefined && { why: typeof why === 'string' ? relativePaths(results, why) : why }),
    ...(details.crashOutput === undefined && explanations(outcome, { folder, history, results })),
    ...(results.problem && {
      problem: withCoded({
        ...withoutFacts(results.problem),
        explanation: relativePaths(results.problem, results.problem.explanation),
      }),
    }),
    repeat: studentCommand(results.repro, context.studentOptions, details.brokenPromise),
    ...(outcome !== 'held' && { evidence: relative(context.out, folder) }),
  });
}

interface EndedRun extends Pick<Observations, 'isOverloaded' | 'fullFolder'> {
  readonly results: Results;
  readonly history: readonly Op[];
  readonly hadSpace: boolean;
}

function findingIn(
  trial: Trial,
  context: TrialContext,
  { results, history, hadSpace, ...machine }: EndedRun,
): TrialFinding & Pick<GradedTrial, 'brokenPromise' | 'crashOutput'> {
  const circumstancesFor = (failure: ProcessFailure): Circumstances => ({
    ...circumstancesOf(failure, context),
    isRepeatable: context.isRetry === true,
    hadSpace,
  });
  const isUndisturbed = machine.fullFolder === undefined && (results.disturbances ?? []).length === 0;
  if (trial.name === searchName && isUndisturbed && !isViolatedBeforeExit(results, history)) {
    const isOwnFault = (failure: StagedFailure): boolean =>
      outsideCauseOf(failure, circumstancesFor(failure)) === undefined;
    const crash = realCrashIn(history, promisesIn(context.program), isOwnFault);
    if (crash !== undefined) return crash;
  }
  const failure = failureOf(results);
  const finding = outcomeOf(trial, results, {
    ...machine,
    sawWritten: showsUpdate(History.of(history)),
    isCrowded: context.wasCrowded?.() === true,
    circumstances: failure && circumstancesFor(failure),
  });
  return finding.outcome === 'violated' ? { ...finding, ...promiseEvidence(results) } : finding;
}

/** As in the simulator, such a violation counts in place of the crash. A later one may only follow from it. */
function isViolatedBeforeExit(results: Results, history: readonly Op[]): boolean {
  const { index = Infinity } = exitIn(history) ?? {};
  return decidingVerdicts(results).some(
    ([, { valid, anomalies }]) => valid === false && anomalies.some(({ ops }) => ops.at(-1)! < index),
  );
}

/** The explanation quotes the same output, without the grader's paths. */
function withoutFacts({ failure: _, ...problem }: Problem): Problem {
  return problem;
}

/** Examines the machine and the program's files after a failed build or start. */
export function circumstancesOf(
  failure: ProcessFailure,
  { program, equipped, isDescribed, out }: TrialContext,
): Circumstances {
  return {
    program: failedProgramOf(program),
    tools: equipped?.tools,
    machineFault: machineFaultAfter(failure, out),
    sharesPorts: program.network !== 'netns',
    isDescribed,
  };
}

/** A run that produced no result. This is a harness failure, not the student's fault. */
type Failure = Pick<GradedTrial, 'outcome' | 'why' | 'cause' | 'disturbances' | 'coded'>;

export const pastDeadline: Failure = {
  outcome: 'disturbed',
  why: { en: 'grading reached its deadline', es: 'la evaluación alcanzó su tiempo límite' },
};

/** Returns undefined if the run was interrupted, since the result of a partial run is unreliable. */
async function execute(
  options: TrialOptions,
  { runs, signal, buildCache, timeoutMs = defaultTimeoutMs, deadline, reportLanguage = 'en' }: TrialContext,
  onFolder: (folder: string) => void,
): Promise<RunResult | Failure | undefined> {
  const timeout = AbortSignal.timeout(timeoutMs);
  const suspensions = watchSuspensions();
  let checked: Checked | undefined;
  let error: unknown;
  try {
    await runInWorker(settingsOf({ ...options, out: runs, language: reportLanguage }), {
      signal: AbortSignal.any([timeout, signal, deadline].filter((each) => each !== undefined)),
      killAfterMs,
      // The student runs the reproduction command, so it must not depend on how the grader started Ordeal.
      launcher: '',
      env: {
        [onlySampledVariable]: '1',
        [messageLogVariable]: process.env[messageLogVariable] || messageLogMebibytes,
        ...(buildCache !== undefined && { [buildCacheVariable]: buildCache }),
      },
      onProgress: (progress) => {
        if (progress.kind === 'planned') onFolder(progress.folder);
        if (progress.kind === 'checked') checked = progress;
      },
    });
  } catch (thrown) {
    error = thrown;
  }
  // A run without a result has left no record of its own. A suspension may have used up any of its time limits.
  const disturbances = error instanceof Disturbed ? error.disturbances : suspensions();
  const disturbed = disturbances.length > 0 ? { ...disturbedFinding(disturbances), disturbances } : undefined;
  if (timeout.aborted) return disturbed ?? withCoded({ outcome: 'disturbed', why: message('run-timed-out') });
  if (deadline?.aborted === true) return pastDeadline;
  // A batch scheduler signals the worker directly, possibly before it signals this process.
  const isCutShort = checked?.interrupted === true;
  if (error instanceof Interrupted || (isCutShort && error === undefined)) return undefined;
  // A violation in a whole run counts even if the run could not be stored. A write error cuts a run short.
  if (checked !== undefined && !isCutShort && (error === undefined || checked.result.valid === false))
    return checked.result;
  if (disturbed !== undefined) return disturbed;
  const why = phraseOfError(error);
  if (error instanceof HookOverdue && isFunction(options.test))
    return withCoded({
      outcome: 'undecided',
      why: rewritten(why, (text) => text.replaceAll(`${options.testFolder}/`, '')),
      cause: { kind: 'function', name: options.test! },
    });
  if (error instanceof UsageError) return withCoded({ outcome: 'undecided', why });
  return withCoded({ outcome: 'disturbed', why, cause: causeOfError(why).cause });
}

/** Rounded to tenths of a second. */
export function secondsSince(startedMs: number): number {
  return Math.round((performance.now() - startedMs) / 100) / 10;
}
