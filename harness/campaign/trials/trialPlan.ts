/**
 * Plans one seed of a campaign. The seed's profile supplies the settings that the user left open, and the planner of real
 * runs does the rest. The same campaign and seed give the same plan in any process, on any machine.
 */
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { createPrng, type Prng } from '../../base/prng.ts';
import { paceOf, stretchOf } from '../../contract/pace.ts';
import { searchName } from '../../contract/statement.ts';
import type { System } from '../../contract/system.ts';
import type { Phrase } from '../../contract/messages/index.ts';
import type { SearchAction } from '../../directed/search/actions.ts';
import {
  withOpeningFault,
  withScriptedPowerLosses,
  withSkewedClocks,
  withTimedPowerLosses,
} from '../../engine/addedFaults.ts';
import { planSearch, type SearchSource } from '../../engine/searchPlan.ts';
import { networkNamed } from '../../latency/networks.ts';
import { simRuntime } from '../../simulator/abilities.ts';
import type { HostFlaw } from '../../simulator/flaws.ts';
import type { Duplicates } from '../../simulator/network.ts';
import { quietPersonality, type Personality, type SlowSyncs } from '../../simulator/personality.ts';
import type { CallLimit } from '../../simulator/simulation.ts';
import { optionName } from '../../targets/modelOptions.ts';
import type { SystemUnderTest } from '../../targets/systemUnderTest.ts';
import { planRun, type Plan, type PlanSettings } from '../../engine/plan.ts';
import { laggardRounds } from '../laggards/lapse.ts';
import { laggardsProfile } from '../laggards/profile.ts';
import type { Session } from '../session/session.ts';
import type { RunParameters, SimProfile } from './simProfile.ts';
import { randomLoad, usualLoad, type Load } from './load.ts';
import { maelstromProfile } from './maelstromProfile.ts';
import { faultsOfSeed } from './ownFaults.ts';
import { busier, randomRounds, withFollowers } from './randomRounds.ts';
import { networkFor, roundCount, roundsProfile, syncsProfile } from './roundsProfile.ts';
import { claimsToSurviveAll } from '../../faults/survival.ts';
import { faultyPhase } from '../../faults/schedule.ts';
import { isAfterSend, isTrap } from '../../faults/triggered.ts';
import { atTimes, burstTimesNs } from '../../generator/bursts.ts';
import type { Workload } from '../../generator/workload.ts';
import { planDirected } from '../../engine/directedPlan.ts';

/** Stands for the profile of a directed test, which brings its own faults. */
export const directedProfile = 'directed';

/** What all seeds of a campaign share. */
export interface Campaign<Model extends System = NodeModel> {
  readonly target: SystemUnderTest<Model>;
  /** Each seed picks the settings that are absent here. */
  readonly settings: PlanSettings & { readonly workload: string };
  /** Some seeds have another size than `settings.nodes` (../sizes.ts). */
  readonly variesSize?: true;
  /** Consecutive seeds use these in turn. */
  readonly profiles: readonly SimProfile[];
  /** This seed has the profile `maelstrom` instead. */
  readonly measuredSeed?: number | undefined;
  /** If set, a few operations come in bursts during this time, instead of at a steady rate. */
  readonly burstSeconds?: number;
  /** A directed test that every seed runs instead. */
  readonly test?: string | undefined;
  readonly flaw?: HostFlaw;
  /** Set where only the workload's own operations may decide, as in grading. */
  readonly skipsEdgeCases?: true;
  /** About the faults that the user wrote. */
  readonly warnings?: readonly Phrase[];
}

/** A plan, and the simulated world in which it runs. */
export interface SimPlan<Model extends System = System> extends Plan<Model> {
  readonly personality: Personality;
  /** The source of the latencies and timeouts. */
  readonly prng: Prng;
  readonly flaw?: HostFlaw;
  readonly callLimit?: CallLimit | undefined;
  readonly excessMessagesMax?: number | undefined;
  readonly stepCpuMs?: number | undefined;
  /** Set if a person's moves drive the run, instead of the workload and the schedule. */
  readonly session?: Session;
}

/** Everything that a seed determines. */
export interface TrialPlan<Model extends System = System> extends SimPlan<Model> {
  readonly simProfile: Pick<SimProfile, 'name'>;
  /** Set for a seed with random faults, which may have none. A directed test or a session stands alone. */
  readonly inCampaign?: true;
  /** As in `JudgedPlan`. */
  readonly isMeasured?: boolean;
  /** The faults that the profile asked for, including those that do not apply. Absent if the user chose the faults. */
  readonly profileFaults?: readonly string[];
  /** Set for a run of a search. */
  readonly actions?: readonly SearchAction[];
}

/** A bad network recovers this long after the time limit. Otherwise all final reads would fail in about one seed in a thousand. */
const quietAfterMs = 5_000;

/** The other seeds keep the order of threads that real runs nearly always have. */
const preemptingShare = 0.4;

/** What a graded or generated run may spend on a storm of requests. In Python that is about 100,000 calls. */
export const excessMessagesMax = 4000;

/** The mean rate of operations that come in bursts. */
const burstRate = 10;

/**
 * This share of a slow program's seeds has three nodes, whatever the profile drew. Five cost more than twice as much, and fail
 * only a little more often. The other seeds remain for the bugs that need five.
 */
const shrunkClusterShare = 0.5;

/** Progress cannot be demanded in these seeds of rounds, since the members are then unknown. */
const changingMembersShare = 0.15;
/** Far longer than a round takes on average. It only stops a run that hangs. */
const roundSecondsMax = 60;
/** The same for all the rounds of a seed of `laggards`. */
const laggardsSecondsMax = 3600;
/** Long enough for the leader to change while a node is still writing. */
const slowSyncs: SlowSyncs = { share: 0.08, longestMs: 3000 };
/** The other seeds remain for the bugs that need several rounds to end at exactly the right message. */
const threadPausesShare = 0.75;

/** A shorter seed may end before its first fault. */
const shortenedSecondsMin = 0.375;

export function profileOf({ profiles, measuredSeed }: Campaign<System>, seed: number): SimProfile {
  if (seed === measuredSeed) return maelstromProfile;
  const profile = profiles[seed % profiles.length];
  if (profile === undefined) throw new RangeError('there are no profiles');
  return profile;
}

export function planTrial<Model extends System>(campaign: Campaign<Model>, seed: number): TrialPlan<Model> {
  return {
    ...withThreadPauses(planSeed(campaign, seed), campaign),
    asksEdgeCases: campaign.test === undefined && campaign.skipsEdgeCases !== true,
  };
}

function planSeed<Model extends System>(campaign: Campaign<Model>, seed: number): TrialPlan<Model> {
  if (campaign.test !== undefined) return planTest(campaign.target, campaign.test, seed);
  const profile = profileOf(campaign, seed);
  if (profile === roundsProfile) return withPowerLosses(planRounds(campaign, seed));
  if (profile === syncsProfile) return withSlowSyncs(withPowerLosses(planRounds(campaign, seed)), campaign);
  if (profile === laggardsProfile)
    return withSlowSyncs(withPowerLosses(planLaggards(campaign, seed)), campaign);
  const plan =
    profile === maelstromProfile
      ? planMeasured(campaign, seed)
      : withAddedFaults(planProfile(campaign, seed), campaign);
  return claimsToSurviveAll(plan) ? { ...plan, stalls: { atEnd: 'if-stuck' }, awaitsCatchUp: true } : plan;
}

/** The settings of a real run, on a network that has only their latency. The seed decides the operations, faults and timing. */
function planMeasured<Model extends System>(campaign: Campaign<Model>, seed: number): TrialPlan<Model> {
  const { target } = campaign;
  const { timeLimit: _, hasDefaultTimeLimit, ...untimed } = campaign.settings;
  const own = hasDefaultTimeLimit && untimed.entries === undefined ? untimed : campaign.settings;
  const plan = planRun(target, { ...target.settings, ...own, seed }, simRuntime);
  return {
    ...plan,
    simProfile: maelstromProfile,
    inCampaign: true,
    isMeasured: true,
    personality: quietAt(plan.config.latency),
    prng: createPrng(`${maelstromProfile.name}/${seed}`),
  };
}

function quietAt(latency: string | undefined): Personality {
  if (latency === undefined) return quietPersonality;
  return { ...quietPersonality, network: { ...quietPersonality.network, travel: networkNamed(latency) } };
}

/** For a timed seed. A given schedule stays as it is, and given faults get no others. */
function withAddedFaults<Model extends System>(
  drawn: TrialPlan<Model>,
  { settings }: Campaign<Model>,
): TrialPlan<Model> {
  if (settings.entries !== undefined) return withKinds(drawn);
  const prng = drawn.prng.fork('added-faults');
  const isMixed = settings.faults === undefined;
  const opened = withOpeningFault(drawn, prng.fork('opening'));
  const plan = isMixed ? withSkewedClocks(opened, prng.fork('skew')) : opened;
  if (!isMixed || plan.description.durability.value !== 'power-loss') return plan;
  return withKinds(withTimedPowerLosses(plan, prng.fork('power')));
}

/** For a seed of rounds. */
function withPowerLosses<Model extends System>(plan: TrialPlan<Model>): TrialPlan<Model> {
  if (plan.description.durability.value !== 'power-loss') return plan;
  return withKinds(withScriptedPowerLosses(plan, plan.prng.fork('after-sends')));
}

/** Power losses after sends favour rare kinds of message, so the network has to tell kinds apart. */
function withKinds<Model extends System>(plan: TrialPlan<Model>): TrialPlan<Model> {
  if (!plan.config.schedule.some(isAfterSend)) return plan;
  const network = { ...plan.personality.network, hasTraps: true, learnsKinds: true } as const;
  return { ...plan, personality: { ...plan.personality, network } };
}

/** A slow sync or a paused thread stops a part of a node, so it needs the same claim as a pause. */
export function admitsDelays(plan: TrialPlan): boolean {
  return isScripted(plan) && plan.description.survives.value?.includes('pauses') === true;
}

function drawsDelays(plan: TrialPlan, { target, settings }: Campaign<System>): boolean {
  if (target.isSimulatable || settings.faults !== undefined) return false;
  // A test gets only the faults that it lists.
  return target.onlyFaults?.includes('pause') !== false && admitsDelays(plan);
}

function withThreadPauses<Model extends System>(
  plan: TrialPlan<Model>,
  campaign: Campaign<Model>,
): TrialPlan<Model> {
  if (!drawsDelays(plan, campaign)) return plan;
  if (!plan.prng.fork('has-pauses').chance(threadPausesShare)) return plan;
  return { ...plan, personality: { ...plan.personality, threadPauses: {} } };
}

function withSlowSyncs<Model extends System>(
  plan: TrialPlan<Model>,
  campaign: Campaign<Model>,
): TrialPlan<Model> {
  const { seed } = plan.config;
  const { name, slowSyncsShare = 0 } = profileOf(campaign, seed);
  if (!drawsDelays(plan, campaign) || !createPrng(`${name}/${seed}`).fork('syncs').chance(slowSyncsShare))
    return plan;
  return { ...plan, personality: { ...plan.personality, slowSyncs } };
}

function planRounds<Model extends System>(
  { burstSeconds: _, ...campaign }: Campaign<Model>,
  seed: number,
): TrialPlan<Model> {
  const { target, settings } = campaign;
  const prng = createPrng(`rounds/${seed}`);
  const count = roundCount(settings.timeLimit ?? 0);
  const wantsChanges = prng.chance(changingMembersShare) && target.model.membership !== undefined;
  const open = {
    // Two majorities of an even number of nodes come apart soonest.
    ...(wantsChanges && { nodes: prng.pick([3, 4, 4, 4]) }),
    ...settings,
    timeLimit: count * roundSecondsMax,
  };
  const plan = planProfile({ ...campaign, settings: open }, seed);
  const { config, description, personality } = plan;
  const changesMembers = wantsChanges && description.survives.value?.includes('members') === true;
  const drawn = randomRounds(prng.fork('rounds'), { ...config, count, changesMembers });
  const busy = profileOf(campaign, seed) === syncsProfile ? busier(drawn, prng.fork('busier')) : drawn;
  const rounds = withFollowers(busy, prng.fork('followers'));
  const network = networkFor(target, personality.network, prng);
  return {
    ...plan,
    personality: { ...personality, network },
    stalls: {},
    awaitsCatchUp: claimsToSurviveAll(plan),
    script: { rounds, hasEnding: true },
  };
}

function planLaggards<Model extends System>(
  { burstSeconds: _, ...campaign }: Campaign<Model>,
  seed: number,
): TrialPlan<Model> {
  const prng = createPrng(`laggards/${seed}`);
  const settings = { ...campaign.settings, timeLimit: laggardsSecondsMax };
  const plan = planProfile({ ...campaign, settings }, seed);
  const network = networkFor(campaign.target, plan.personality.network, prng);
  const personality = { ...plan.personality, network };
  const script = { rounds: laggardRounds(prng.fork('lapses'), plan.config.faults), hasEnding: true };
  return { ...plan, personality, stalls: {}, awaitsCatchUp: claimsToSurviveAll(plan), script };
}

/** The same plan, which reports a stall early. */
export function hurried<Model extends System>(plan: TrialPlan<Model>): TrialPlan<Model> {
  return plan.stalls === undefined ? plan : { ...plan, stalls: { ...plan.stalls, isHurried: true } };
}

/** Whether rounds drive the run, instead of a schedule. */
export function isScripted({ script }: TrialPlan): boolean {
  return script !== undefined;
}

function planProfile<Model extends System>(campaign: Campaign<Model>, seed: number): TrialPlan<Model> {
  const { target, settings, burstSeconds, flaw } = campaign;
  const simProfile = profileOf(campaign, seed);
  const prng = createPrng(`sim/${seed}/${(simProfile.base ?? simProfile).name}`);
  const {
    personality,
    faults: wanted,
    faultIntervalSeconds,
    ...drawn
  } = simProfile.generate(prng.fork('character'));
  const faults = faultsOfSeed(target, simProfile, wanted, prng.fork('own-faults'));
  const load = loadOf(campaign, simProfile, prng.fork('load'));
  const isShrunk = burstSeconds !== undefined && prng.fork('size').chance(shrunkClusterShare);
  const nodes = settings.nodes ?? (isShrunk ? 3 : drawn.nodes);
  const plan = planRun(
    target,
    {
      nodes,
      concurrency: clientsOf(campaign, drawn.concurrency, load, nodes),
      rate: burstSeconds === undefined ? Math.round(load.rate * drawn.rate) : 0,
      faultInterval: faultIntervalSeconds,
      ...settings,
      ...shortenedBy(simProfile, settings),
      seed,
      set: [...randomOptions(campaign, prng.fork('options')), ...(settings.set ?? [])],
      mix: {
        faults,
        holdsFault: simProfile.holdsFault,
        tune: (entries, options) => simProfile.tune?.(entries, prng.fork('tune'), options) ?? entries,
      },
      scheduleStream: prng.fork('schedule'),
    },
    simRuntime,
  );
  const { latency, timeLimitSeconds } = plan.config;
  const world = target.isSimulatable ? personality : forPrograms(personality, prng.fork('preemption'));
  const network = {
    ...world.network,
    quietFromMs: timeLimitSeconds * 1000 + quietAfterMs,
    ...(latency !== undefined && { travel: networkNamed(latency) }),
    ...(plan.config.schedule.some(isTrap) && { hasTraps: true as const }),
    ...(target.model.toleratesDuplicateDatagrams === true && {
      datagramDuplicates: randomDuplicates(prng.fork('duplicates')),
    }),
    ...(simProfile.learnsKinds && { learnsKinds: true as const }),
  };
  const isMixed = settings.faults === undefined && settings.entries === undefined;
  return {
    ...plan,
    ...(flaw !== undefined && { flaw }),
    ...(burstSeconds !== undefined && {
      workload: inBursts(plan, burstSeconds, load, prng.fork('bursts')),
    }),
    simProfile,
    inCampaign: true,
    ...(isMixed && { profileFaults: faults }),
    personality: { ...world, network },
    prng: prng.fork('world'),
  };
}

function loadOf(campaign: Campaign<System>, { variesLoad }: SimProfile, prng: Prng): Load {
  const { settings, burstSeconds } = campaign;
  if (variesLoad !== true) return usualLoad;
  return randomLoad(prng, burstSeconds ?? settings.timeLimit ?? Infinity);
}

/** The number of clients, unless the user has set it. */
function clientsOf(
  { target }: Campaign<System>,
  drawn: RunParameters['concurrency'],
  load: Load,
  nodes: number,
): RunParameters['concurrency'] {
  if (target.model.concurrencyDefault !== undefined) return target.model.concurrencyDefault;
  if (typeof drawn !== 'number') return drawn;
  const clients = Math.round(load.clients * drawn);
  return target.needsClientPerNode === true ? Math.max(clients, nodes) : clients;
}

function shortenedBy(
  { timeShare }: SimProfile,
  { timeLimit, entries }: PlanSettings,
): { timeLimit?: number } {
  if (timeShare === undefined || timeLimit === undefined || entries !== undefined) return {};
  return { timeLimit: Math.min(timeLimit, Math.max(shortenedSecondsMin, timeShare * timeLimit)) };
}

/**
 * A directed test brings its own faults, and runs on a quiet network. The seed decides only the timing, except in a
 * search. There it draws the actions too, unless they are given.
 */
export function planTest<Model extends System>(
  target: SystemUnderTest<Model>,
  test: string,
  seed: number,
  source: SearchSource & Pick<Plan, 'omittedSteps'> = {},
): TrialPlan<Model> {
  const seeded = { ...target, settings: { ...target.settings, seed } };
  const isSearch = test === searchName;
  const plan = isSearch
    ? planSearch(seeded, simRuntime, source)
    : planDirected(seeded, test, simRuntime, source.omittedSteps);
  const preempts = isSearch && createPrng(`preemption/${seed}`).chance(preemptingShare);
  const personality = { ...quietAt(plan.config.latency), ...(preempts && { preempts }) };
  return {
    ...plan,
    ...(isSearch && { excessMessagesMax }),
    simProfile: { name: directedProfile },
    personality,
    prng: createPrng(`directed/${seed}`),
  };
}

function inBursts({ workload, config }: Plan, seconds: number, load: Load, prng: Prng): Workload {
  const stretch = stretchOf(paceOf(config));
  const count = Math.ceil(load.rate * burstRate * seconds);
  const timesNs = burstTimesNs(prng, count, faultyPhase(seconds).endMs * stretch);
  return {
    ...workload,
    generator: (options) => atTimes(timesNs, stretch * seconds * 1e9, workload.generator(options)),
  };
}

/** Users' programs may rely on what real runs provide: no loss, duplicates or clock skew without a fault. */
function forPrograms(personality: Personality, prng: Prng): Personality {
  return {
    ...personality,
    network: { ...personality.network, lossRatio: 0, duplicateRatio: 0 },
    wallSkewMs: 0,
    preempts: prng.chance(preemptingShare),
  };
}

/** A quarter of the seeds have none. A copy follows at once, after a few requests, or after an election or a restart. */
function randomDuplicates(prng: Prng): Duplicates {
  return { duplicateRatio: prng.pick([0, 0.05, 0.1, 0.2]), duplicateLagMs: prng.pick([1, 100, 1500]) };
}

/** Random values, as `name=value`, for the options that a reference model allows to vary and that nothing else sets. */
function randomOptions({ target, settings }: Campaign<System>, prng: Prng): readonly string[] {
  if (!target.isSimulatable) return [];
  const { model } = target;
  const needed = Object.keys(model.defaultsFor?.(settings.workload) ?? {});
  const fixed = new Set([...needed, ...(settings.set ?? []).map(optionName)]);
  return model.options.flatMap(({ name, default: standard, vary }) => {
    // Drawn even if it is fixed, so that setting one option does not change the others.
    const value = vary && prng.pick([standard, ...vary]);
    return value === undefined || fixed.has(name) ? [] : [`${name}=${value}`];
  });
}
