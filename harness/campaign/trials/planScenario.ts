/**
 * Turns a scenario into the plan that the simulator runs. New seeds, shrinking and replays all come through here, and nothing here
 * knows of profiles. What the system does not claim to survive is left out, since it may claim less than when the scenario was stored.
 */
import { createPrng } from '../../base/prng.ts';
import { paceOf, stretchOf } from '../../contract/pace.ts';
import type { Round } from '../../contract/round.ts';
import type { System } from '../../contract/system.ts';
import { roundsRun } from '../../directed/rounds/roundsRun.ts';
import { planDirected } from '../../engine/directedPlan.ts';
import { planRun, type Plan, type PlanSettings } from '../../engine/plan.ts';
import { planSearch } from '../../engine/searchPlan.ts';
import { faultyPhase } from '../../faults/schedule.ts';
import { claimsToSurviveAll } from '../../faults/survival.ts';
import { isAfterSend, isTrap } from '../../faults/triggered.ts';
import { atTimes, burstTimesNs } from '../../generator/bursts.ts';
import { exhausted } from '../../generator/leaves.ts';
import { scripted } from '../../generator/script.ts';
import type { Workload } from '../../generator/workload.ts';
import { networkNamed } from '../../latency/networks.ts';
import { simRuntime } from '../../simulator/abilities.ts';
import type { Personality } from '../../simulator/personality.ts';
import type { SystemUnderTest } from '../../targets/systemUnderTest.ts';
import { sessionIn } from '../session/parse.ts';
import { planSession } from '../session/sessionPlan.ts';
import { limitedTo } from './randomRounds.ts';
import type { Bursts, Scenario } from './scenario.ts';
import type { Campaign, TrialPlan } from './simPlan.ts';

/** What a script adds to the plan of the system. */
type ScriptPlan<Model extends System> = Plan<Model> & Partial<Omit<TrialPlan<Model>, keyof Plan>>;

/** What a graded or generated run may spend on a storm of requests. In Python that is about 100,000 calls. */
export const excessMessagesMax = 4000;

/** A bad network recovers this long after the time limit. Otherwise all final reads would fail in about one seed in a thousand. */
const quietAfterMs = 5_000;

/** Rounds send each operation to a node of their choice, through clients of that node. */
export const roundsConcurrency = '6n';

/** Throws UsageError. */
export function planScenario<Model extends System>(
  campaign: Campaign<Model>,
  scenario: Scenario,
): TrialPlan<Model> {
  const { target, flaw } = campaign;
  const { script, world, timing } = scenario;
  if (script.kind === 'session') return planSession(target, sessionIn(target.settings, scenario));
  const plan = planScript(campaign, scenario);
  const prng = createPrng(world.stream);
  return {
    ...plan,
    ...(flaw !== undefined && { flaw }),
    script,
    simProfile: { name: scenario.profile },
    personality: personalityOf(scenario, plan),
    prng: timing === 0 ? prng : prng.fork(`timing-${timing}`),
  };
}

function planScript<Model extends System>(campaign: Campaign<Model>, scenario: Scenario): ScriptPlan<Model> {
  const { script } = scenario;
  const seeded = withSeed(campaign.target, scenario.seed);
  if (script.kind === 'test')
    return planDirected(seeded, campaign.test ?? '', simRuntime, script.omittedSteps);
  if (script.kind === 'search') return { ...planSearch(seeded, simRuntime, script.steps), excessMessagesMax };
  const plan =
    script.kind === 'rounds'
      ? planRounds(campaign, scenario, script.steps)
      : planSchedule(campaign, scenario);
  return {
    ...plan,
    ...(scenario.demandsProgress === true && plan.stalls && { stalls: { atEnd: 'always' } }),
    ...(!scenario.hasFinalReads && { workload: { ...plan.workload, finalGenerator: () => exhausted } }),
    awaitsCatchUp: scenario.demandsCatchUp === true && claimsToSurviveAll(plan),
    asksEdgeCases: scenario.asksEdgeCases === true,
    inCampaign: true,
  };
}

export function withSeed<Model extends System>(
  target: SystemUnderTest<Model>,
  seed: number,
): SystemUnderTest<Model> {
  return { ...target, settings: { ...target.settings, seed } };
}

function planCluster<Model extends System>(
  { target, settings }: Campaign<Model>,
  { seed, nodes, options, timeLimitMs, faults }: Scenario,
  load: Pick<PlanSettings, 'concurrency' | 'rate' | 'entries'>,
): Plan<Model> {
  const set = [...options, ...(settings.set ?? [])];
  const spelledOut = { seed, nodes, set, timeLimit: timeLimitMs / 1000, mix: { faults } };
  return planRun(target, { ...settings, ...spelledOut, ...load }, simRuntime);
}

function planSchedule<Model extends System>(
  campaign: Campaign<Model>,
  scenario: Scenario,
): ScriptPlan<Model> {
  const { concurrency, rate, schedule } = scenario;
  const plan = planCluster(campaign, scenario, { concurrency, rate: rate ?? 0, entries: schedule });
  return {
    ...plan,
    workload: { ...plan.workload, generator: generatorOf(scenario, plan) },
    ...(claimsToSurviveAll(plan) && { stalls: { atEnd: 'if-stuck' } }),
  };
}

function generatorOf({ operations, bursts }: Scenario, plan: Plan): Workload['generator'] {
  const { workload } = plan;
  if (operations !== null) return () => scripted(operations, workload.precondition);
  return bursts === undefined ? (options) => workload.generator(options) : inBursts(bursts, plan);
}

function inBursts({ stream, count, seconds }: Bursts, { workload, config }: Plan): Workload['generator'] {
  const stretch = stretchOf(paceOf(config));
  const timesNs = burstTimesNs(createPrng(stream), count, faultyPhase(seconds).endMs * stretch);
  return (options) => atTimes(timesNs, stretch * seconds * 1e9, workload.generator(options));
}

function planRounds<Model extends System>(
  campaign: Campaign<Model>,
  scenario: Scenario,
  steps: readonly Round[],
): ScriptPlan<Model> {
  const concurrency = campaign.target.model.concurrencyDefault ?? roundsConcurrency;
  const plan = planCluster(campaign, scenario, { concurrency, rate: 0, entries: [] });
  const { config, description } = plan;
  // With `disk` among the faults, the kills of rounds are power losses.
  const losesPower = description.durability.value === 'power-loss';
  const faults = [...new Set([...config.faults, ...(losesPower ? ['disk'] : [])])];
  const schedule = scenario.schedule.filter(({ fault }) => faults.includes(fault));
  const rounds = steps.map((round) => limitedTo(faults, round));
  return {
    ...plan,
    config: { ...config, faults, schedule },
    scripted: (options) => roundsRun({ rounds, hasEnding: scenario.hasFinalReads }, options),
    stalls: {},
    // Rounds need not use each of their faults.
    profileFaults: scenario.faults,
    defaultFaults: config.faults,
  };
}

function personalityOf(scenario: Scenario, plan: Plan): Personality {
  const { world, script, slowSyncs, threadPauses, hasFreeOutput = false } = scenario;
  const { stream: _, network, ...machines } = world;
  const { latency, timeLimitSeconds, schedule } = plan.config;
  const isRounds = script.kind === 'rounds';
  // A program may show its leader only by the kinds of its messages.
  const watchesKinds = isRounds && !plan.target.isSimulatable;
  return {
    ...machines,
    network: {
      ...network,
      quietFromMs: timeLimitSeconds * 1000 + quietAfterMs,
      ...(latency !== undefined && { travel: networkNamed(latency) }),
      ...((watchesKinds || schedule.some(isTrap) || schedule.some(isAfterSend)) && { hasTraps: true }),
      ...(plan.model.toleratesDuplicateDatagrams !== true && { datagramDuplicates: undefined }),
    },
    ...(isRounds && admitsDelays(plan) && { slowSyncs, threadPauses }),
    hasFreeOutput,
  };
}

/** A slow sync or a paused thread stops a part of a node, so it needs the same claim as a pause. */
export function admitsDelays({ description }: Plan): boolean {
  return description.survives.value?.includes('pauses') === true;
}
