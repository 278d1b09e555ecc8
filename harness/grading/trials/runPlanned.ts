/** Runs one planned trial in the runtime that suits it, unless its result is in the journal. */
import { codeIdentity } from '../../build/identity.ts';
import {
  textIn,
  type Doubt,
  type GradedTrial,
  type Runtime,
  type Text,
  type TrialOutcome,
} from '../../contract/grading.ts';
import { joined, message, phraseOf, withCoded } from '../../contract/messages/index.ts';
import { searchName } from '../../contract/statement.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { outsideCauseOf } from '../blame/blame.ts';
import { isLasting, lateInCrowd } from '../blame/causes.ts';
import { waitForSpace } from '../../runtime/process/diskSpace.ts';
import { doubtsAbout } from '../blame/doubts.ts';
import { failureBehind } from '../blame/failure.ts';
import { isVoid } from '../scoring/disturbed.ts';
import { hasOwnGuest } from '../simulation/language.ts';
import type { NotSimulated, SimContext, Simulator } from '../simulation/simulator.ts';
import { trialKey, type Journal } from './journal.ts';
import type { PlannedTrial } from './plan.ts';
import type { RealRuns } from './realRuns.ts';
import type { Runners } from './runners.ts';
import { circumstancesOf, pastDeadline, type TrialContext } from './runTrial.ts';
import { flagsOf } from './trialOptions.ts';

export interface ItemContext extends TrialContext, SimContext {
  /** The names of the submission and the item, recorded in the journal. */
  readonly name: string;
  readonly item: string;
  /** Uniquely identifies the program in the journal. */
  readonly identity: readonly string[];
  /** By function: what identifies its code, unless `identity` covers that. */
  readonly functionHashes?: ReadonlyMap<string, string> | undefined;
  readonly journal: Journal;
  readonly simulator: Simulator;
  readonly realRuns: RealRuns;
  readonly runners: Runners;
}

/** These outcomes of a real run may be bad luck, so the trial gets one immediate retry. */
const inconclusive: readonly (TrialOutcome | undefined)[] = ['disturbed', 'undecided', 'vacuous'];

/** Operations per second. The default, 500, keeps more than a core busy with a Python program. */
const rateAfterSeeds = 50;

/** The sizes that some simulated seeds would have had (campaign/sizes.ts). */
const largerSizes = [4, 5];

const worksOnlySimulated: Text = {
  en: 'the program works in the simulator, but not on real processes',
  es: 'el programa funciona en el simulador, pero no con procesos reales',
};

const worksOnlySimulatedWithoutNamespaces: Text = {
  en: 'the program works in the simulator, but not on real processes. It may need a second port between its nodes, which needs network namespaces',
  es: 'el programa funciona en el simulador, pero no con procesos reales. Puede que necesite un segundo puerto entre sus nodos, lo que requiere espacios de nombres de red',
};

/** For any trial but a search. Tries its runtimes in order. The last run that is returned decides. Returns undefined if interrupted. */
export async function runPlanned(
  trial: PlannedTrial,
  context: ItemContext,
): Promise<readonly GradedTrial[] | undefined> {
  const passed: GradedTrial[] = [];
  let notSimulated: NotSimulated | undefined;
  let notRun: GradedTrial | undefined;
  const wasSimulated = (): boolean => notSimulated === undefined;
  const ranInOwnGuest = (): boolean => wasSimulated() && passed[0]?.whyNative === undefined;
  for (const [runtime, variant] of attemptsOf(trial, context, { ranInOwnGuest, wasSimulated })) {
    const result = await runOnce(variant, runtime, context);
    if (result === undefined) return undefined;
    if ('whyNot' in result) notSimulated = result;
    else if (couldNotRun(result)) notRun = result;
    else if (variant.otherSize !== undefined && result.outcome !== 'held')
      return [...passed, withReason(onOtherSize(result, variant.otherSize), notSimulated)];
    else if (result.outcome === 'held' && notSimulated?.isSuspect === true)
      return [result, unconfirmed(trial, notSimulated, context)];
    else if (result.outcome === 'held' && trial.needsBoth === true)
      passed.push(withReason(result, notSimulated));
    else if (runtime === 'sim' || !isUnresponsive(result, trial))
      return [...passed, withReason(result, notSimulated)];
    else return secondOpinion(withReason(result, notSimulated), passed, trial, context);
  }
  // A slow simulation is better than no mark.
  if (notSimulated?.isTooSlow === true && notRun !== undefined)
    return runPlanned(onlySimulated(trial), context);
  // A real run after seeds has no partitions if this machine cannot inject them, so it is not enough without the seeds.
  if (passed.length > 0 && (notSimulated === undefined || notRun === undefined)) return passed;
  return [
    notRun === undefined
      ? withDoubts(undecided(trial, notSimulated as NotSimulated, context), context)
      : withReason(notRun, notSimulated),
  ];
}

/** As in the simulator, a program that does not even start on this size may be right for the one that its author had in mind. */
function onOtherSize({ problem, ...result }: GradedTrial, nodes: number): GradedTrial {
  const why = phraseOf(result, textIn(result.why ?? '', 'en'));
  if (result.outcome === 'broken')
    return withCoded({
      ...result,
      outcome: 'undecided',
      why: message('size-skipped', { nodes, why }),
    });
  const sized = joined([message('graded-on-other-size', { nodes }), why], ' ');
  return withCoded({ ...result, ...(problem && { problem }), why: sized });
}

export function onlySimulated({ needsBoth: _, ...trial }: PlannedTrial): PlannedTrial {
  return { ...trial, runtimes: ['sim'] };
}

/** Whether the program started, but served nothing. */
function isUnresponsive({ outcome, problem }: GradedTrial, { runtimes }: PlannedTrial): boolean {
  if (outcome === 'vacuous') return runtimes[0] === 'process';
  return problem?.kind === 'no-answer' || problem?.kind === 'api';
}

/** A program that works if simulated may need something that real runs lack, such as a second port without namespaces. */
async function secondOpinion(
  real: GradedTrial,
  passed: readonly GradedTrial[],
  trial: PlannedTrial,
  context: ItemContext,
): Promise<readonly GradedTrial[] | undefined> {
  const isUntried = trial.runtimes[1] === 'sim' && context.language !== undefined;
  const simulated = isUntried
    ? await runOnce(asSecondOpinion(trial, context), 'sim', context)
    : passed.find(({ runtime }) => runtime === 'sim');
  if (isUntried && simulated === undefined) return undefined;
  if (simulated === undefined || 'whyNot' in simulated) return [...passed, real];
  if (simulated.outcome !== 'held') return [...passed, isVoid(simulated) ? simulated : real];
  const { problem: _, cause: __, ...rest } = real;
  const hasNamespaces = (trial.options.network ?? context.program.network) === 'netns';
  const why = hasNamespaces ? worksOnlySimulated : worksOnlySimulatedWithoutNamespaces;
  return [simulated, { ...rest, outcome: 'undecided', why }];
}

/**
 * A program that serves nothing may be in a storm of requests, which is too slow to simulate to its end. An executable gets no limit,
 * since its start alone may exceed that.
 */
function asSecondOpinion(trial: PlannedTrial, { language }: ItemContext): PlannedTrial {
  return hasOwnGuest(language) ? { ...trial, isSecondOpinion: true } : trial;
}

function* attemptsOf(
  trial: PlannedTrial,
  { language }: ItemContext,
  { ranInOwnGuest, wasSimulated }: Readonly<Record<'ranInOwnGuest' | 'wasSimulated', () => boolean>>,
): Generator<readonly [Runtime, PlannedTrial], void, void> {
  if (trial.needsBoth !== true) return yield* trial.runtimes.map((runtime) => [runtime, trial] as const);
  yield ['sim', trial];
  // Even without the seeds, a violation in the run that `startEarly` made must count.
  if (hasOwnGuest(language)) yield ['process', afterSeeds(trial)];
  // The seeds cannot show a race between two system calls, so the real run has to search at the full rate.
  if (!hasOwnGuest(language) || !ranInOwnGuest()) yield ['process', trial];
  if (trial.variesSize !== true || wasSimulated()) return;
  for (const nodes of largerSizes)
    yield ['process', { ...trial, otherSize: nodes, options: { ...trial.options, nodes } }];
}

/** Whether the trial is a directed test that will be simulated. */
export function awaitsSimulation(trial: PlannedTrial, context: ItemContext): boolean {
  return trial.runtimes[0] === 'sim' && trial.seeds === undefined && !isStored(trial, 'sim', context);
}

export function isStored(trial: PlannedTrial, runtime: Runtime, context: ItemContext): boolean {
  return context.journal.lookup(context.name, keyOf(trial, runtime, context)) !== undefined;
}

/** A real run mostly waits. So the one that follows a list of seeds can share the time of the simulated trials. */
export function startEarly(trial: PlannedTrial, context: ItemContext): void {
  if (trial.needsBoth !== true || !hasOwnGuest(context.language)) return;
  // An error surfaces when the trial's turn comes.
  runOnce(afterSeeds(trial), 'process', context).catch(() => undefined);
}

/** The seeds have done the searching and the partitions. The real run only has to show the same program at work. */
function afterSeeds(trial: PlannedTrial): PlannedTrial {
  return { ...trial, options: { ...trial.simulated, rate: rateAfterSeeds }, isLight: true };
}

export async function runOnce(
  trial: PlannedTrial,
  runtime: Runtime,
  context: ItemContext,
): Promise<GradedTrial | NotSimulated | undefined> {
  const { name, item, journal, realRuns } = context;
  const key = keyOf(trial, runtime, context);
  const stored = journal.lookup(name, key);
  if (stored !== undefined) return stored;
  const store = (result: GradedTrial): GradedTrial => {
    const ended = withDoubts(result, context);
    journal.append({ key, submission: name, item, trial: ended });
    return ended;
  };
  if (runtime === 'sim') {
    const result = await simulate(trial, context);
    return result === undefined || 'whyNot' in result ? result : store(result);
  }
  return realRuns.run(
    key,
    async (unneeded) => {
      const signal = context.signal === undefined ? unneeded : AbortSignal.any([context.signal, unneeded]);
      const result = await runUnlessObstructed(trial, { ...context, signal });
      return result && store(result);
    },
    trial.isSideBySide,
  );
}

/** This is the last time that anything but a report reads the trial's run folder. */
function withDoubts(trial: GradedTrial, context: ItemContext): GradedTrial {
  const { equipped, out, program } = context;
  if (equipped === undefined) return trial;
  const doubts = [
    ...doubtsAbout(trial, equipped, { out, isSandboxed: program.sandbox === true }),
    ...doubtsAboutCrash(trial, context),
  ];
  return doubts.length === 0 ? trial : { ...trial, doubts };
}

/** A node that crashes in a search may lack something on this machine, like one that does not start. */
function doubtsAboutCrash({ crashOutput: output }: GradedTrial, context: ItemContext): readonly Doubt[] {
  if (output === undefined) return [];
  const failure = { stage: 'run', ending: { kind: 'unknown' }, output } as const;
  const outside = outsideCauseOf(failure, { ...circumstancesOf(failure, context), isRepeatable: true });
  return outside === undefined ? [] : [outside];
}

function keyOf(
  { options, simulated, seeds }: PlannedTrial,
  runtime: Runtime,
  { identity, functionHashes }: ItemContext,
): string {
  const { test = '' } = options;
  const steps = functionHashes?.get(test) ?? JSON.stringify(directedTestNamed(test) ?? null);
  const flags =
    runtime === 'sim' ? ['sim', JSON.stringify(seeds ?? null), ...flagsOf(simulated)] : flagsOf(options);
  return trialKey(codeIdentity(), [...identity, ...flags, steps]);
}

async function simulate(
  trial: PlannedTrial,
  context: ItemContext,
): Promise<GradedTrial | NotSimulated | undefined> {
  const result = await context.simulator.run(trial, context);
  await waitForSpace(context.out, context.signal);
  if (context.signal?.aborted === true) return undefined;
  if (!('whyNot' in result) || context.deadline?.aborted !== true) return result;
  return { name: trial.name, ...pastDeadline, runtime: 'sim', repeat: result.repeat, seconds: 0 };
}

/** A build can take minutes to fail, so what the machine lacks is found out only once. */
async function runUnlessObstructed(
  trial: PlannedTrial,
  context: ItemContext,
): Promise<GradedTrial | undefined> {
  const { obstacles } = context.realRuns;
  const known = obstacles.get(context.program.submission);
  if (known !== undefined) return { ...known, name: trial.name, seconds: 0 };
  const result = await runWithRetry(trial, context);
  const neverRan = result?.problem?.kind === 'build' || result?.problem?.kind === 'start';
  if (neverRan && result.cause !== undefined && isLasting(result.cause))
    obstacles.set(context.program.submission, result);
  return result;
}

async function runWithRetry(trial: PlannedTrial, context: ItemContext): Promise<GradedTrial | undefined> {
  const first = await context.runners.runReal(trial, context);
  if (first === undefined) return undefined;
  // No mark waits for the overlapping clients that follow a simulated search, unless their run is void.
  if (trial.name === searchName && !trial.hasFaults && !isVoid(first)) return first;
  if (first.isUnavailable === true && context.isUnavailable === true) return first;
  if (!inconclusive.includes(first.outcome) || couldNotRun(first)) return first;
  // The teacher has to correct the function or judge the counterexample, and a lucky retry would hide that.
  if (first.cause?.kind === 'function' || first.cause?.kind === 'assumed') return first;
  const second = await context.runners.runReal(trial, { ...context, isRetry: true });
  // Alone, the first attempt would have cost the points. Its cause may be the crowd, or a bug that shows only at times.
  const wouldEraseViolation =
    first.isLate === true && (second?.outcome === 'held' || second?.isSetAside === true);
  return wouldEraseViolation ? { ...first, ...lateInCrowd } : second;
}

/** This machine cannot set up the real run, for example because it has no namespaces. */
function couldNotRun({ outcome, evidence, cause }: GradedTrial): boolean {
  if (cause?.kind === 'function' || cause?.kind === 'storm') return false;
  return outcome === 'undecided' && evidence === undefined;
}

function withReason(trial: GradedTrial, notSimulated: NotSimulated | undefined): GradedTrial {
  return notSimulated === undefined ? trial : withCoded({ ...trial, whyNotSimulated: notSimulated.whyNot });
}

/** A real run tries one timing, so its pass does not outweigh a failure in one of many seeds. */
function unconfirmed(trial: PlannedTrial, failure: NotSimulated, context: ItemContext): GradedTrial {
  const whyNot = message('failed-only-simulated', { why: failure.whyNot });
  return undecided(trial, { ...failure, whyNot }, context);
}

/** For a rubric that allows only the simulator. */
function undecided(
  { name }: PlannedTrial,
  { whyNot, problem, repeat, cause }: NotSimulated,
  context: ItemContext,
): GradedTrial {
  const trial = withCoded({ name, why: whyNot, runtime: 'sim', repeat, seconds: 0 });
  if (problem === undefined) return { ...trial, outcome: 'undecided', ...(cause && { cause }) };
  const failure = failureBehind(problem);
  const outside = outsideCauseOf(failure, {
    ...circumstancesOf(failure, context),
    isRepeatable: true,
  });
  return { ...trial, outcome: outside === undefined ? 'broken' : 'undecided', problem, ...outside };
}
