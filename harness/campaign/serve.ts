/** The tasks of a campaign's worker process: run seeds, shrink a failure, or replay a scenario. */
import { functionNamed } from '../contract/functionName.ts';
import type { System } from '../contract/system.ts';
import { rosterOf } from '../contract/roster.ts';
import type { RunConfig } from '../contract/config.ts';
import { HarnessError, stackOf, UsageError } from '../contract/exit.ts';
import { message } from '../contract/messages/index.ts';
import { MalformedEntry } from '../faults/fault.ts';
import { stallKind, type Results } from '../contract/results.ts';
import type { SimTrace, StorageLimits } from '../contract/trace.ts';
import { sessionsFor } from '../verdict/sessions.ts';
import { includesFailure, storedFailuresOf, type StoredFailure } from './stored/failures.ts';
import type { NodeId } from '../base/ids.ts';
import type { Constraints, Current } from './trials/reductions.ts';
import { profileOf } from './trials/drawSeed.ts';
import { planScenario } from './trials/planScenario.ts';
import type { Scenario } from './trials/scenario.ts';
import { shrinkerOf, type Attempt, type Candidate, type ShrinkBudget } from './trials/shrink.ts';
import { shrinkTest, type PlayedTest } from './trials/shrinkTest.ts';
import { signatureOf } from './trials/signature.ts';
import type { Simulated } from '../simulator/simulation.ts';
import { Trace } from '../simulator/trace.ts';
import {
  hurried,
  recordSeed,
  withDrawnLoad,
  type Campaign,
  type RecordedSeed,
  type TrialPlan,
} from './trials/trialPlan.ts';
import { simulatePlan, trialOf, type StallShape, type Trial } from './trials/trial.ts';
import { resultsOf } from '../engine/results.ts';
import { sendNote, serveTasks } from '../engine/workerPool.ts';
import { campaignOf, simReproLine, type CampaignOptions } from './campaign.ts';
import { hasFallback } from './fallback.ts';
import { RepeatedFailures } from './repeatedFailures.ts';
import { debugScenario, type Debugged, type DebugWork } from './replay/debugTask.ts';
import { runSeed } from './runSeed.ts';
import { sizedFor } from './sizes.ts';
import { usualLimits } from './storageLimits.ts';
import type { SimSubject } from './subject.ts';
import { unrepeatedRun } from './unrepeated.ts';
import type { Recorded } from '../contract/recorded.ts';
import { asPlayed } from './session/storedSession.ts';
import { workloads } from '../../workloads/index.ts';
import type { NodeModel } from '../../nodes/kernel/model.ts';

export type { SimSubject } from './subject.ts';

export type Work =
  | {
      readonly kind: 'seeds';
      readonly seeds: readonly number[];
      readonly provenStalls?: readonly StallShape[];
    }
  /** The result is a run, or a shrink that has only begun. The next two tasks then do the rest (shrinkInPool.ts). */
  | { readonly kind: 'shrink'; readonly seed: number }
  | { readonly kind: 'attempt'; readonly seed: number; readonly goal: Goal; readonly candidate: Candidate }
  | ({ readonly kind: 'record-shrunk'; readonly seed: number; readonly scenario: Scenario } & Pick<
      BegunShrink,
      'timedFailure'
    >)
  | { readonly kind: 'record'; readonly seed: number }
  | { readonly kind: 'replay'; readonly scenario: Scenario };

/** All tasks of a worker are about one program. `folder` holds the built program, if it has a build. */
export type Task = (Work | DebugWork) & {
  readonly options: CampaignOptions;
  readonly folder?: string | undefined;
};

/** One run with everything that its run folder needs. */
export interface RecordedRun extends Recorded, SimTrace {
  readonly scenario: Scenario;
  readonly trial: Trial;
  /** Each failure of `trial`, the main one first. */
  readonly storedFailures: readonly StoredFailure[];
  readonly config: RunConfig;
  /** Set if the user's own checkers judged the run. They may read variables that only this process has seen change. */
  readonly results?: Results;
}

/** A trial as a worker returns it. The first of a subject that failed and did not repeat brings its run along. */
export interface ServedTrial extends Trial {
  readonly seen?: RecordedRun;
}

/** What the attempts of one shrink need to know of the original run. */
interface Goal {
  readonly signature: ReturnType<typeof signatureOf>;
  readonly ownCheckers: readonly string[];
  readonly originalSteps: number;
  readonly budget: ShrinkBudget;
}

interface ShrinkStart {
  readonly goal: Goal;
  readonly failing: Current;
  readonly isStall: boolean;
}

/** Plain data, with which another process can go on. */
export interface BegunShrink extends ShrinkStart {
  readonly constraints: Omit<Constraints, 'entrances'>;
  /** By size. */
  readonly entrances: Readonly<Record<number, readonly NodeId[]>>;
  /** The original's failure, if the program's output took time in that run. */
  readonly timedFailure: StoredFailure | undefined;
}

/** Limits on one shrink, which keep it under about a minute. */
const shrinkBudget = { attempts: 1500, steps: 1_000_000 };

/** A directed test has few keys, and mostly fails at the first attempt, without any of the others. */
const testAttemptsMax = 16;

/** The start of a cluster of real servers would use up the steps in a few attempts, so they get this many in any case. */
const serverAttemptsMin = 60;

/** Free output changes the run of a program that prints already, so a shrunk failure gets this many timings to show again. */
const freeOutputTimings = 8;

/** The cost of a simulated run, in steps of a reference model. A slow program also takes time to start. */
function costOf({ campaign, options }: SimSubject, steps: number, { script }: Scenario): number {
  if (campaign.target.isSimulatable) return steps;
  // So that a failure gets a few hundred attempts, since every step that is left is shown to a student.
  if (script.kind === 'search') return 500 + steps;
  // Rounds spend most of their steps on timers, which cost far less than requests.
  if (script.kind === 'rounds') return options.isSlow === true ? 2000 + 3 * steps : 3 * steps;
  if (options.isSlow === true) return 6000 + 30 * steps;
  // Every run of a user's test loads its drivers or libraries again, which is most of the cost of a small one.
  return options.system === undefined ? 10 * steps : 3000 + 5 * steps;
}

/** Rejects with UsageError. */
export function referenceSubject(options: CampaignOptions): Promise<SimSubject<NodeModel>> {
  return Promise.try(() => ({ campaign: campaignOf(options), options, simulate: simulatePlan }));
}

/**
 * Serves tasks on the subjects that their options select. A subject is opened once for all tests that can share it. `closeAll` tells
 * whether the worker may go on to another program.
 */
export function serveSubjects<T extends { readonly options: Partial<CampaignOptions> }, Result>(
  open: (task: T) => Promise<SimSubject>,
  perform: (subject: SimSubject, task: T) => Promise<Result>,
  closeAll?: () => Promise<boolean>,
): void {
  const opened = new Map<string, SimSubject>();
  const handle = async (task: T): Promise<Result> => {
    const { test, ...shared } = task.options;
    // A function needs less of its subject, which may have no workload at all.
    // A submission's manifest limits only its random runs.
    const dependsOnTest =
      functionNamed(test) !== undefined || (shared.submission ?? shared.manifest) !== undefined;
    const others = dependsOnTest ? task.options : shared;
    const key = JSON.stringify(others);
    const subject = opened.get(key) ?? (await open({ ...task, options: others }));
    opened.set(key, subject);
    if (test === undefined) return perform(subject, task);
    const { campaign, options } = subject;
    return perform({ ...subject, campaign: { ...campaign, test }, options: { ...options, test } }, task);
  };
  serveTasks(handle, async () => {
    opened.clear();
    return (await closeAll?.()) ?? false;
  });
}

export function serveCampaign(
  open: (options: CampaignOptions, folder: string | undefined) => Promise<SimSubject>,
): void {
  serveSubjects((task: Task) => open(task.options, task.folder), performWork);
}

async function performWork(
  subject: SimSubject,
  task: Task,
): Promise<readonly ServedTrial[] | RecordedRun | BegunShrink | Attempt | Debugged> {
  if (task.kind === 'debug') return debugScenario(subject, task);
  if (task.kind === 'record') return recordNew(subject, task.seed, { attempts: 0, steps: 0 });
  if (task.kind === 'replay') return record(subject, task.scenario).catch(rethrowForFile);
  if (task.kind === 'shrink') return recordNew(subject, task.seed, shrinkBudget);
  if (task.kind !== 'seeds') {
    const { subject: sized } = await sizedFor(subject, task.seed);
    if (task.kind === 'attempt') return attemptOn(sized, task.goal, task.candidate);
    return recordFreely(sized, task.scenario, task.timedFailure, freeOutputTimings);
  }
  let seen: RecordedRun | undefined;
  const noting: SimSubject = {
    ...subject,
    // The run that tries a size is none of the seeds, so nothing would report its end.
    simulate: (plan) =>
      subject.simulate(plan, undefined, task.seeds.includes(plan.config.seed) ? sendNote : undefined),
    onUnrepeated(plan, simulated) {
      if (!withUnrepeated.has(subject)) seen = untracedRecording(subject, plan, simulated);
      withUnrepeated.add(subject);
    },
  };
  // A task that is no part of a search asks about its own seeds, whatever came before.
  const earlier = task.provenStalls === undefined ? undefined : repeatedFailuresOf(subject);
  const trials: Trial[] = [];
  for (const seed of task.seeds)
    trials.push(
      await runSeed(noting, seed, task.provenStalls, earlier).catch((error: unknown) =>
        rethrowWithRepro(error, subject, task.options, seed),
      ),
    );
  return trials.map((trial) => (trial.seed === seen?.trial.seed ? { ...trial, seen } : trial));
}

/** A worker gets its seeds in order, and only the first failure of a campaign is stored. */
const withUnrepeated = new WeakSet<SimSubject>();

/** A run of a search has a history, but no messages or output. Its scenario generates the operations anew. */
function untracedRecording({ campaign }: SimSubject, plan: TrialPlan, simulated: Simulated): RecordedRun {
  const { seed, nodes } = plan.config;
  const sized = campaign.variesSize ? { ...campaign, settings: { ...campaign.settings, nodes } } : campaign;
  const { drawn, scenarioOf } = recordSeed(sized, seed);
  return recordingOf(plan, withDrawnLoad(scenarioOf(simulated.history), drawn), simulated, new Trace());
}

/** Shrinks a seed and records it. If its attempts are many and slow, this only begins, so that other workers can share them. */
async function recordNew(
  usual: SimSubject,
  seed: number,
  budget: ShrinkBudget,
): Promise<RecordedRun | BegunShrink> {
  const { subject } = await sizedFor(usual, seed);
  const recorded = recordSeed(subject.campaign, seed);
  const { plan, drawn } = recorded;
  const original = await subject.simulate(plan);
  const [failure] = storedFailuresOf(trialOf(plan, original), original.history, ownCheckersOf(plan));
  const timedFailure = original.timesOutput === true ? failure : undefined;
  if (budget.attempts === 0 || subject.campaign.target.isSimulatable || drawn.script.kind === 'test') {
    const scenario = await shrinkRun(subject, recorded, original, budget);
    // A seed that is stored whole keeps its timing.
    return recordFreely(subject, scenario, timedFailure, budget.attempts === 0 ? 1 : freeOutputTimings);
  }
  const start = await startShrink(subject, recorded, original, budget);
  const { entrances, ...constraints } = constraintsOf(subject.campaign, plan);
  const smaller = constraints.sizes.filter((size) => size < drawn.nodes);
  return {
    ...start,
    constraints,
    entrances: Object.fromEntries(smaller.map((size) => [size, entrances(size)])),
    timedFailure,
  };
}

/** Records a scenario with free output, if `failure` shows that way in one of the timings. */
async function recordFreely(
  subject: SimSubject,
  scenario: Scenario,
  failure: StoredFailure | undefined,
  timings: number,
): Promise<RecordedRun> {
  if (failure === undefined) return record(subject, scenario);
  for (let shift = 0; shift < timings; shift++) {
    const free = { ...scenario, hasFreeOutput: true, timing: scenario.timing + shift };
    const run = await unlessRefused(() => record(subject, free));
    if (run !== undefined && includesFailure(run.storedFailures.slice(0, 1), failure)) return run;
  }
  return record(subject, scenario);
}

/** Each task of a directed test has a new subject, so all of its failures are repeated. */
const repeatedBySubject = new WeakMap<SimSubject, RepeatedFailures>();

function repeatedFailuresOf(subject: SimSubject): RepeatedFailures {
  const repeated = repeatedBySubject.get(subject) ?? new RepeatedFailures();
  repeatedBySubject.set(subject, repeated);
  return repeated;
}

/** A stored schedule may have been edited. */
function rethrowForFile(error: unknown): never {
  if (!(error instanceof MalformedEntry)) throw error;
  throw new UsageError(message('cli.replay-malformed', { part: 'schedule', error: error.message }));
}

function rethrowWithRepro(
  error: unknown,
  { campaign }: SimSubject,
  options: CampaignOptions,
  seed: number,
): never {
  if (error instanceof UsageError || error instanceof HarnessError) throw error;
  const repro = simReproLine(options, {
    seed,
    profile: profileOf(campaign, seed).name,
  });
  throw new HarnessError(
    `the simulator itself failed at seed ${seed}; reproduce it with\n  ${repro}\n${stackOf(error)}`,
  );
}

/** The seed must fail, or be abandoned. */
export async function shrinkSeed<Model extends System>(
  subject: SimSubject<Model>,
  seed: number,
  budget: ShrinkBudget = shrinkBudget,
): Promise<Scenario> {
  const recorded = recordSeed(subject.campaign, seed);
  return shrinkRun(subject, recorded, await subject.simulate(recorded.plan), budget);
}

/** The same, for a caller that has run the seed's plan already. */
export async function shrinkRun<Model extends System>(
  subject: SimSubject<Model>,
  recorded: RecordedSeed<Model>,
  original: Simulated,
  budget: ShrinkBudget,
): Promise<Scenario> {
  const { drawn, plan } = recorded;
  const start = await startShrink(subject, recorded, original, budget);
  if (drawn.script.kind === 'test') {
    const attempts = Math.min(budget.attempts, testAttemptsMax);
    return shrinkDirected(subject, start.failing.scenario, { plan, simulated: original }, attempts);
  }
  const shrinker = shrinkerOf(start, constraintsOf(subject.campaign, plan), budget);
  return shrinker((candidate) => attemptOn(subject, start.goal, candidate));
}

async function startShrink<Model extends System>(
  subject: SimSubject<Model>,
  { drawn, plan, scenarioOf }: RecordedSeed<Model>,
  original: Simulated,
  budget: ShrinkBudget,
): Promise<ShrinkStart> {
  const { history, failure, steps: originalSteps } = original;
  const ownCheckers = ownCheckersOf(plan);
  const trial = trialOf(plan, original);
  const goal = { signature: signatureOf(trial, history, ownCheckers), ownCheckers, originalSteps, budget };
  const isStall = goal.signature === stallKind;
  const scripted = {
    ...scenarioOf(history),
    ...(endsInEpilogue(trial, original)
      ? { demandsCatchUp: drawn.demandsCatchUp, asksEdgeCases: drawn.asksEdgeCases }
      : isStall && drawn.script.kind !== 'rounds' && { demandsProgress: true }),
  };
  // A script consumes no random numbers, so the final reads may go to other nodes than in the original.
  const reproduces =
    drawn.script.kind === 'test' ||
    scripted.operations === null ||
    (await attemptOn(subject, goal, { scenario: scripted, isHurried: false })).hasFailed;
  const scenario = reproduces ? scripted : withDrawnLoad(scripted, drawn);
  const failing = { scenario, history, failedNs: failure?.timeNs, failedNode: failure?.node };
  return { goal, failing, isStall };
}

async function attemptOn<Model extends System>(
  subject: SimSubject<Model>,
  { signature, ownCheckers, originalSteps, budget }: Goal,
  { scenario, isHurried }: Candidate,
): Promise<Attempt> {
  const planned = planScenario(subject.campaign, scenario);
  const plan = isHurried ? hurried(planned) : planned;
  const simulated = await unlessRefused(() => subject.simulate(plan));
  if (simulated === undefined)
    return { hasFailed: false, history: [], steps: costOf(subject, originalSteps, scenario) };
  const { history, failure } = simulated;
  const hasFailed = signatureOf(trialOf(plan, simulated), history, ownCheckers) === signature;
  const hasServers = subject.options.system !== undefined && simulated.isNative === true;
  const cost = costOf(subject, simulated.steps, scenario);
  const steps = hasServers ? Math.min(cost, budget.steps / serverAttemptsMin) : cost;
  if (!hasFailed) return { hasFailed, history: [], steps };
  return { hasFailed, history, failedNs: failure?.timeNs, failedNode: failure?.node, steps };
}

/** The same, for a directed test. */
export function shrinkDirected<Model extends System>(
  subject: SimSubject<Model>,
  whole: Scenario,
  original: PlayedTest,
  attemptsMax: number,
): Promise<Scenario> {
  const play = (scenario: Scenario): Promise<PlayedTest | undefined> => {
    const plan = planScenario(subject.campaign, scenario);
    return unlessRefused(async () => ({ plan, simulated: await subject.simulate(plan) }));
  };
  return shrinkTest(whole, original, play, attemptsMax);
}

/** Whether what is wrong with a seed happened while it waited for nodes to catch up, or played edge cases. */
function endsInEpilogue({ kind, isAbandoned }: Trial, { failure, epilogueFromNs }: Simulated): boolean {
  if (epilogueFromNs === undefined) return false;
  return isAbandoned === true || (failure?.kind === kind && failure.timeNs >= epilogueFromNs);
}

/** A smaller run may reach code that needs the native guest. The failure that was found without it stands. */
async function unlessRefused<Result>(run: () => Result | Promise<Result>): Promise<Result | undefined> {
  try {
    return await run();
  } catch (error) {
    if (hasFallback(error)) return undefined;
    throw error;
  }
}

/** The names of the checkers in a user's test. */
function ownCheckersOf({ config, workload }: TrialPlan): readonly string[] {
  if (config.system?.hasOwnChecks !== true) return [];
  const builtIn = workloads.find(({ name }) => name === workload.name)?.always ?? [];
  return workload.always.filter((checker) => !builtIn.includes(checker)).map(({ name }) => name);
}

function constraintsOf({ settings, variesSize }: Campaign<System>, plan: TrialPlan): Constraints {
  const { model, description, config } = plan;
  const { options, guarantee } = config;
  return {
    // Options such as quorum sizes were validated only for the sizes that seeds choose.
    sizes: settings.nodes === undefined || variesSize === true ? [3] : [],
    entrances: (size) => rosterOf(model, options, size).entrances,
    isRoaming: sessionsFor(description.claim, guarantee) === 'roaming',
    keepsFinalReads: ownCheckersOf(plan).length > 0,
  };
}

export async function record<Model extends System>(
  subject: SimSubject<Model>,
  scenario: Scenario,
  limits: StorageLimits = usualLimits,
): Promise<RecordedRun> {
  const { campaign } = subject;
  const plan = planScenario(campaign, scenario);
  const trace = traceFor(subject, plan, limits);
  const simulated = await subject.simulate(plan, trace);
  const run = recordingOf(plan, scenario, simulated, trace);
  if (simulated.isNative && run.trial.kind !== null) {
    const again = await subject.simulate(planScenario(campaign, scenario), new Trace());
    if (again.hash !== simulated.hash) return unrepeatedRun(run);
  }
  return run;
}

export function traceFor<Model extends System>(
  { campaign }: SimSubject<Model>,
  plan: TrialPlan<Model>,
  limits: StorageLimits,
): Trace {
  return new Trace(campaign.target.isSimulatable && plan.model.describe, limits);
}

export function recordingOf(
  plan: TrialPlan,
  scenario: Scenario,
  simulated: Simulated,
  trace: Trace,
): RecordedRun {
  const trial = trialOf(asPlayed(plan, simulated.history), simulated);
  const storedFailures = storedFailuresOf(trial, simulated.history, ownCheckersOf(plan));
  const run = { ...simulated, ...trace.recorded(), scenario, trial, storedFailures, config: plan.config };
  if (ownCheckersOf(plan).length === 0) return run;
  const { inCampaign: _, ...alone } = plan;
  return { ...run, results: resultsOf(alone, run) };
}
