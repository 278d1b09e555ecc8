/** Runs a seed a second time, which confirms what it showed, and records it for its run folder. */
import {
  record,
  recordingOf,
  shrinkDirected,
  shrinkRun,
  shrinkSeed,
  traceFor,
  type RecordedRun,
  type SimSubject,
} from '../../campaign/serve.ts';
import { gradingLimits } from '../../campaign/storageLimits.ts';
import { excessMessagesMax } from '../../campaign/trials/planScenario.ts';
import { recordSeed } from '../../campaign/trials/trialPlan.ts';
import { stallKind } from '../../contract/results.ts';
import { fatalFailures } from '../trials/outcome.ts';
import { findingOf, type SimFinding, type SimTask } from './tasks.ts';

/** A quarter of what `sim` allows: a class has hundreds of failures, and the command in the report shrinks them further. */
const shrinkBudget = { attempts: 400, steps: 250_000, patience: 12 };
/** A program is charged for at most one broken promise, and its report lists every step. */
const searchBudget = { attempts: 250, steps: 250_000, patience: 60 };
/** Of a directed test: without any other key, and then without either half of them. */
const testAttempts = 3;
/** A step counts as endless once it has computed for this many times the search's wait for a response. */
const hangFactor = 2;
const noShrinking = { attempts: 0, steps: 0 };

interface StoredRun {
  /** Of the whole seed, even if `run` is shrunk. */
  readonly finding: Omit<SimFinding, 'options'>;
  readonly run: RecordedRun;
}

/** The subject, with runs that end at the task's limit of calls, or in a storm. */
export function limitedBy({ callLimit }: SimTask, subject: SimSubject): SimSubject {
  return {
    ...subject,
    simulate: (plan, trace) => subject.simulate({ ...plan, callLimit, excessMessagesMax }, trace),
  };
}

export async function runToStore(subject: SimSubject, task: SimTask): Promise<StoredRun> {
  const stored = (await recordWhole(subject, task)) ?? (await shrinkAndRecord(subject, task));
  const { isAtLimit, ...finding } = stored.finding;
  return isAtLimit && (await hangs(limitedBy(task, subject), finding)) ? { ...stored, finding } : stored;
}

/** A test is its own scenario, so one run both confirms it and, unless it can be shrunk, records it. Undefined if that is not enough. */
async function recordWhole(subject: SimSubject, task: SimTask): Promise<StoredRun | undefined> {
  if (subject.campaign.test === undefined) return undefined;
  const { plan, scenarioOf } = recordSeed(subject.campaign, task.seed);
  if (plan.script.kind === 'search' && task.skipsShrinking !== true) return undefined;
  const trace = traceFor(subject, plan, gradingLimits);
  const simulated = await limitedBy(task, subject).simulate(plan, trace);
  const finding = findingOf(plan, simulated);
  // Tracing runs inside the program, so only a run without it can show that the program does not repeat.
  if (simulated.hash !== task.firstHash || isCutShort(finding)) return undefined;
  const whole = scenarioOf(simulated.history);
  const limited = limitedBy(task, subject);
  const attempts = finding.outcome === 'violated' && mayShrink(finding, task) ? testAttempts : 0;
  const scenario = await shrinkDirected(limited, whole, { plan, simulated }, attempts);
  const shrunk = scenario === whole ? undefined : await record(limited, scenario, gradingLimits);
  // Tracing may have changed the shorter run, and the evidence has to show what is charged.
  if (shrunk?.trial.kind === finding.trial.kind) return { finding, run: shrunk };
  return { finding, run: recordingOf(plan, whole, simulated, trace) };
}

async function shrinkAndRecord(subject: SimSubject, task: SimTask): Promise<StoredRun> {
  const recorded = recordSeed(subject.campaign, task.seed);
  const limited = limitedBy(task, subject);
  const simulated = await limited.simulate(recorded.plan);
  const finding = findingOf(recorded.plan, simulated);
  const isSearch = finding.brokenPromise !== undefined;
  const usualBudget = isSearch ? searchBudget : shrinkBudget;
  const hasFailed = finding.outcome === 'violated' || finding.trial.kind === stallKind;
  const budget = hasFailed && mayShrink(finding, task) ? usualBudget : noShrinking;
  const isStorm = finding.storm !== undefined;
  const scenario = isCutShort(finding)
    ? await shrinkSeed(subject, task.seed, budget)
    : await shrinkRun(isSearch || isStorm ? limited : subject, recorded, simulated, budget);
  return { finding, run: await record(isStorm ? limited : subject, scenario, gradingLimits) };
}

/** Each attempt at a hang or a storm would take seconds. And a run that is shrunk to its crash may lose the promise that it broke first. */
function mayShrink(finding: StoredRun['finding'], { skipsShrinking }: SimTask): boolean {
  const { isAtLimit, storm, brokenPromise, crashOutput, trial } = finding;
  const crashesLater =
    brokenPromise !== undefined && crashOutput === undefined && fatalFailures.includes(trial.kind ?? '');
  return skipsShrinking !== true && isAtLimit !== true && storm === undefined && !crashesLater;
}

/**
 * Whether a step that reached the limit on CPU time is endless. A long computation reaches it too, on a slow machine. So the run is
 * repeated with much more time than the search waits for any response, and has to stop at the same step.
 */
async function hangs(subject: SimSubject, { trial, brokenPromise }: StoredRun['finding']): Promise<boolean> {
  // Without a broken promise, the item is withheld in any case.
  if (trial.kind !== 'endless-loop' || brokenPromise === undefined) return false;
  const { plan } = recordSeed(subject.campaign, trial.seed);
  const { patience } = plan.config.submission!.manifest.statement!;
  try {
    return (await subject.simulate({ ...plan, stepCpuMs: hangFactor * patience * 1000 })).hash === trial.hash;
  } catch {
    // On a busy machine, a limit on real time may come first.
    return false;
  }
}

/** Whether only a run without the limit shows the whole seed. A storm must never run without it. */
function isCutShort({ isOverCallLimit, storm }: StoredRun['finding']): boolean {
  return isOverCallLimit && storm === undefined;
}
