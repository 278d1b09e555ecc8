/** Prepares a user's program to run seeds. Only worker processes import this: the program must not run in the caller's. */
import type { NodeModel } from '../../nodes/kernel/model.ts';
import type { Op } from '../contract/event.ts';
import { functionNamed } from '../contract/functionName.ts';
import { distinct, joined, message, phraseOf, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { InternalFailure } from '../contract/results.ts';
import { ProgramError } from '../contract/exit.ts';
import { simulateOnModel } from '../targets/reference/functionOnModel.ts';
import type { PlannedRun } from '../run/plannedRun.ts';
import { runPaths } from '../store/runFolder.ts';
import { DebuggedRun } from './replay/debuggedRun.ts';
import { requireScratchSpace } from '../guests/python/language.ts';
import { ProgramSimulator, type ProgramSetup } from '../guests/simulateProgram.ts';
import type { VirtualProgram } from '../guests/transport.ts';
import { dataDirectory } from '../guests/virtualProcess.ts';
import { Watchdog } from '../guests/watchdog.ts';
import { isSteady } from '../simulator/latency.ts';
import { quietPersonality } from '../simulator/personality.ts';
import type { CallLimit, RunSetup, Simulated } from '../simulator/simulation.ts';
import { Trace } from '../simulator/trace.ts';
import { simulatedFunction } from './simulatedFunction.ts';
import { planTrial, type TrialPlan } from './trials/trialPlan.ts';
import { timedProfiles } from './trials/profiles.ts';
import { modelSetupOf, runSetupOf } from './trials/trial.ts';
import { runnerOf } from '../engine/planned.ts';
import type { CampaignOptions } from './campaign.ts';
import { isSlow, openProgram, rethrowUnsupported } from './programCampaign.ts';
import { referenceSubject, type SimSubject } from './serve.ts';
import { noteTaker } from './slowSeeds.ts';
import { afterFirstRun, forFirstRun, stormLimitOf, type FirstRun } from './stormLimits.ts';

export interface ProgramSubject extends SimSubject {
  /** Simulates any kind of run, such as a benchmark's load. */
  readonly simulateRun: (
    plan: Pick<TrialPlan, 'description' | 'config' | 'testFunction'>,
    setup: ProgramSetup,
  ) => Promise<Simulated>;
}

/** Enough for every kind of operation to succeed once, even after a slow first election. */
const firstRun = { rate: 4, timeLimit: 15, entries: [] } as const;

/** Until `closeProgram`, a process runs a single program, whatever the options of its campaigns. The key is its `isNative`. */
const simulators = new Map<boolean | undefined, ProgramSimulator>();
/** Those in which the program has had its first run. */
const working = new Map<ProgramSimulator, FirstRun>();
let watchdog: Watchdog | undefined;
/** No user's code has run in this process, as an adapter does, or within reach of it. */
let isUntouched = true;

/**
 * `folder` holds the built program, if it has a build. `callLimit` is for the run that checks whether it works. Throws UsageError or
 * ProgramError.
 */
export async function programSubject(
  options: CampaignOptions,
  folder: string | undefined,
  callLimit?: CallLimit,
): Promise<ProgramSubject> {
  const { campaign, program } = await openProgram(options);
  const isFunction = functionNamed(options.test) !== undefined;
  if (program.isolation !== 'sandbox' || program.loadClient !== undefined || isFunction) isUntouched = false;
  watchdog ??= new Watchdog();
  const simulator =
    simulators.get(program.isNative) ?? new ProgramSimulator(withBuild(program, folder), watchdog);
  simulators.set(program.isNative, simulator);

  const simulate: ProgramSubject['simulateRun'] = async ({ description, config, testFunction }, setup) => {
    try {
      const test = testFunction && (await simulatedFunction(testFunction));
      const simulated = await simulator.simulate(config, description.roster.all, setup, test);
      requireScratchSpace();
      return simulated;
    } catch (error) {
      return rethrowUnsupported(error, options);
    }
  };

  const hasOwnLimits = callLimit !== undefined || planTrial(campaign, 0).config.maelstrom !== undefined;
  const usual = hasOwnLimits ? undefined : stormLimitOf(isSlow({ campaign, program }));
  if (!isFunction && !working.has(simulator)) {
    const limits = { callLimit, excessMessagesMax: 0, stormLimit: usual && forFirstRun(usual) };
    working.set(
      simulator,
      await requireWorking(campaign, (plan, setup) => simulate(plan, { ...setup, ...limits })),
    );
  }
  const first = (usual && working.get(simulator)) ?? {};
  const setupOf = (each: TrialPlan): RunSetup & { readonly run: PlannedRun } => {
    const hasSteadyNetwork = isSteady(each.personality.network.latency);
    const run = runnerOf(each, { sampling: 'reported', hasSteadyNetwork });
    const isLimited = usual !== undefined;
    return { ...runSetupOf(each, run), run, ...(isLimited && { stormLimit: afterFirstRun(usual, first) }) };
  };
  return {
    campaign,
    options,
    simulateRun: simulate,
    async debug(each, request) {
      const debugged = new DebuggedRun(request);
      try {
        const { hash } = await simulate(each, { ...setupOf(each), trace: new Trace(), debugged });
        return debugged.hasQuit ? null : hash;
      } finally {
        await debugged.close();
      }
    },
    async simulate(each, trace, onNote) {
      const setup = setupOf(each);
      const onStep = onNote && noteTaker(each.config.seed, setup.run, onNote);
      const simulated = await simulate(each, { ...setup, trace, onStep });
      // No earlier run has shown that the program starts. The run's clock stands still until it has.
      if (isFunction && simulated.failure?.timeNs === 0) throw startError(simulated.failure, simulated);
      return withEveryFailure(withStorm(simulated, setup.stormLimit && first.storm), setup.run);
    },
  };
}

/** A reference model whose test is a user's function. Throws UsageError. */
export async function functionSubject(options: CampaignOptions): Promise<SimSubject<NodeModel>> {
  const watching = (watchdog ??= new Watchdog());
  isUntouched = false;
  return {
    ...(await referenceSubject(options)),
    simulate: (plan, trace) =>
      simulatedFunction(plan.testFunction!)
        .then((test) => simulateOnModel(modelSetupOf(plan, trace), test, watching))
        .catch((error: unknown) => rethrowUnsupported(error, options)),
  };
}

function withStorm(simulated: Simulated, storm: Phrase | undefined): Simulated {
  if (storm === undefined) return simulated;
  return {
    ...simulated,
    caveats: [...(simulated.caveats ?? []), message('storm-without-faults', { storm })],
  };
}

function withEveryFailure(simulated: Simulated, { stall, states }: PlannedRun): Simulated {
  const isChecked = simulated.failure !== null && simulated.sampled !== undefined;
  const brokenInvariants = isChecked ? states?.brokenInvariants() : undefined;
  const failure = simulated.failure && withEarlier(simulated.failure, brokenInvariants ?? []);
  return { ...simulated, failure, ...(stall && { stall }), ...(brokenInvariants && { brokenInvariants }) };
}

/** A crash ends the run, and so is its failure. Its cause may be an invariant that broke before. */
function withEarlier(failure: InternalFailure, broken: readonly InternalFailure[]): InternalFailure {
  return failure.kind === 'crash' && broken.length > 0 ? { ...failure, earlier: broken } : failure;
}

function withBuild(program: VirtualProgram, folder: string | undefined): VirtualProgram {
  if (folder === undefined) return program;
  return program.runsInPlace === true ? { ...program, campaignFolder: folder } : { ...program, folder };
}

/** Ends the program's sandboxes, so that this process can run another. Returns false instead if anything of it could remain. */
export async function closeProgram(): Promise<boolean> {
  if (!isUntouched) return false;
  for (const simulator of simulators.values()) await simulator.close();
  simulators.clear();
  working.clear();
  return true;
}

/** A program that does not start or does not understand its requests would fail every seed, for the wrong reason. */
async function requireWorking(
  campaign: SimSubject['campaign'],
  simulate: (plan: TrialPlan, setup: RunSetup) => Promise<Simulated>,
): Promise<FirstRun> {
  const { target } = campaign;
  const profiles = [...campaign.profiles, ...timedProfiles].filter((one) => timedProfiles.includes(one));
  const settings = { ...campaign.settings, ...firstRun };
  const plan = {
    ...planTrial({ target, profiles, settings }, 0),
    personality: quietPersonality,
    awaitsCatchUp: false,
    asksEdgeCases: false,
  };
  const setup = runSetupOf(plan);
  const preflight = target.preflight?.(setup.run, plan, runPaths('.'));
  const isEnough = preflight?.isSatisfied ?? hasServedTwoKinds;
  const simulated = await simulate(plan, { ...setup, run: preflight?.run ?? setup.run, isEnough });
  const { history, failure, isOverCallLimit, storm, workingRate = 0 } = simulated;
  if (storm !== undefined) return { storm };
  if (isOverCallLimit) return {};
  if (failure !== null && history.length === 0) throw startError(failure, simulated);
  const problem = failure === null ? preflight?.diagnose(history, { url: (node) => `http://${node}` }) : null;
  if (problem?.kind === 'api') throw new ProgramError(problem);
  return { workingRate };
}

/** Usually an update and a read. */
function hasServedTwoKinds(history: readonly Op[]): boolean {
  const served = history.filter(({ type, process }) => type === 'ok' && process !== 'nemesis');
  return new Set(served.map(({ f }) => f)).size >= 2;
}

function startError(failure: InternalFailure, { warnings = [], caveats = [] }: Simulated): ProgramError {
  const output = failure.explanation;
  // The program's author never wrote this path, if it comes from HOME.
  const lacksFile = /no such file/i.test(output) && output.includes(`${dataDirectory}/`);
  const hints = lacksFile ? [message('simulated-home', { folder: dataDirectory })] : [];
  const lines = [phraseOf(failure, output), ...distinct([...warnings, ...caveats]), ...hints];
  return new ProgramError(
    withCoded({
      kind: 'start',
      explanation: joined(lines, '\n  '),
      failure: { ending: { kind: 'unknown' }, output },
    }),
  );
}
