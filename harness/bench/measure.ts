/** The two phases of a benchmark: all subjects in virtual time, in parallel; then a shortlist and a grid on real processes, one at a time. */
import { dirname } from 'node:path';
import { benchJobProgram } from '../build/processes.ts';
import type { Measured } from '../contract/bench.ts';
import { HarnessError, ProgramError, UsageError } from '../contract/exit.ts';
import { runInPool } from '../engine/workerPool.ts';
import { watchdogReportIn } from '../guests/watchdog.ts';
import { message, phraseOf, withCoded } from '../contract/messages/index.ts';
import type { BenchFolder } from './folder.ts';
import { realSeconds, secondsOf, simSeconds, type Step } from './plan/duration.ts';
import type { BenchPlan } from './plan/plan.ts';
import { shortlistOf, shortlistSize } from './plan/shortlist.ts';
import { simulatedProgramOf } from './plan/targets.ts';
import { measureOnProcesses } from './processes/measureOnProcesses.ts';
import { resultsOf, type Measurements, type PhaseResults } from './results.ts';
import type { SimTask } from './simulated/benchSimMain.ts';
import type { BuiltProgram } from './simulated/virtualSystem.ts';
import type { BenchSteps } from './steps.ts';
import { Crashed, emptyResults } from './unresponsive.ts';

export interface MeasureContext {
  readonly folder: BenchFolder;
  readonly steps: BenchSteps;
  /** Simulator processes. */
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** Called between the two phases, if there are two. */
  readonly onSimulated: (simulated: Measurements) => Promise<void>;
}

const skipped: PhaseResults = { measured: new Map(), error: null };

export async function measure(plan: BenchPlan, context: MeasureContext): Promise<Measurements> {
  const { signal } = context;
  const sim = plan.modes.sim ? await simulateAll(plan, context) : skipped;
  const isFinished = !plan.modes.real || signal.aborted || sim.error !== null;
  if (!isFinished && plan.modes.sim)
    await context.onSimulated({ sim: sim.measured, real: new Map(), isPartial: true, error: null });
  const real = isFinished ? skipped : await runShortlist(plan, sim.measured, context);
  const error = sim.error ?? real.error;
  return { sim: sim.measured, real: real.measured, isPartial: signal.aborted || error !== null, error };
}

/** An estimate for the steps that are not in the journal yet. */
export function secondsToMeasure(
  { subjects, latencyGrid, loads, pairs, modes, effort }: BenchPlan,
  { folder, jobs }: MeasureContext,
): number {
  const pending = subjects.filter(({ name }) => modes.sim && folder.stored(`sim ${name}`) === undefined);
  const shortlisted = modes.sim ? shortlistSize(subjects.length) : subjects.length;
  const { seconds } = effort;
  const overheadRuns = modes.sim ? effort.real.overheadRounds.length : 0;
  const real = modes.real ? shortlisted * realSeconds(loads.length * pairs, overheadRuns, seconds) : 0;
  // All of the shortlist but one are usually in the grid.
  const grid = Math.max(0, latencyGrid.length - shortlisted + 1) * loads.length * pairs * seconds.run;
  const done = folder.steps.filter((step) => !step.startsWith('sim ')) as readonly Step[];
  const saved = done.reduce((sum, step) => sum + secondsOf(step, seconds), 0);
  const work = pending.reduce((sum, subject) => sum + simSeconds(subject, seconds), 0);
  const simulated = work === 0 ? 0 : Math.ceil(pending.length / jobs) * (work / pending.length);
  return simulated + Math.max(0, real + grid - saved);
}

async function simulateAll(plan: BenchPlan, context: MeasureContext): Promise<PhaseResults> {
  const { config, subjects } = plan;
  const { steps, signal } = context;
  const measured = new Map<string, Measured>();
  for (const { name } of subjects) {
    const stored = steps.stored<Measured>(`sim ${name}`);
    if (stored !== undefined) measured.set(name, stored);
  }
  if (measured.size === subjects.length) return { measured, error: null };
  const program = simulatedProgramOf(config);
  try {
    if (program === undefined) await simulatePending(plan, context, measured);
    else {
      const { Workers } = await import('../campaign/workers.ts');
      await Workers.use(program, signal, ({ options, folder, fallback }) => {
        if (fallback !== undefined) {
          steps.warn(fallback);
          // No result mixes two guests. Journaled cells of the first cannot be told apart, so all are measured again.
          measured.clear();
        }
        return simulatePending(plan, context, measured, { options, folder });
      });
    }
  } catch (error) {
    return { measured, error: signal.aborted ? null : (error as Error) };
  }
  const all = [...measured.values()];
  if (all.length < subjects.length || all.some(({ loads }) => loads.length > 0))
    return { measured, error: null };
  const why = all[0]?.verdict.why;
  const explanation =
    why === undefined ? message('bench-no-system-responded') : phraseOf(all[0]!.verdict, why);
  // A reference model serves on every network, unless the user's options stop it.
  const ErrorOfModel = config.set.length + config.sweep.length > 0 ? UsageError : HarnessError;
  const error = program
    ? new ProgramError(withCoded({ kind: 'no-answer', explanation }))
    : new ErrorOfModel(explanation);
  return { measured: new Map(), error };
}

/** Adds the subjects that `measured` lacks. */
async function simulatePending(
  { config, subjects, effort }: BenchPlan,
  { steps, jobs, signal }: MeasureContext,
  measured: Map<string, Measured>,
  program?: BuiltProgram,
): Promise<void> {
  const pending = subjects.filter(({ name }) => !measured.has(name));
  const report = (): void =>
    steps.start(message('bench-simulating', { measured: measured.size, subjects: subjects.length }));
  report();
  await runInPool<SimTask, Measured>({
    program: await benchJobProgram(),
    workers: Math.min(jobs, pending.length),
    tasks: pending.map((subject) => ({ config, program, subject })).values(),
    signal,
    resultOnCrash: (_, stderr) => {
      const report = watchdogReportIn(stderr);
      return report && emptyResults(new Crashed(phraseOf(report, report.explanation)));
    },
    onResult: (results, { subject }) => {
      steps.finish(`sim ${subject.name}`, results, simSeconds(subject, effort.seconds) / jobs);
      measured.set(subject.name, results);
      if (measured.size < subjects.length) report();
    },
  });
}

async function runShortlist(
  plan: BenchPlan,
  sim: ReadonlyMap<string, Measured>,
  { folder, steps, signal }: MeasureContext,
): Promise<PhaseResults> {
  const results = resultsOf(plan, { sim, real: new Map(), isPartial: true, error: null }, '');
  const subjects = plan.modes.sim ? shortlistOf(results.subjects, results.answers) : plan.subjects;
  const grid = plan.latencyGrid.filter(({ name }) => sim.get(name)?.loads.length !== 0);
  // Node data goes into the output folder, because the temporary directory may be a RAM disk. Like a run folder, it
  // is a direct child: the output folder may be inside a program's folder, and copies of a program omit the parent of
  // the cluster's folder.
  return measureOnProcesses(plan, { shortlist: subjects, grid }, steps, {
    folder: dirname(folder.path),
    signal,
  });
}
