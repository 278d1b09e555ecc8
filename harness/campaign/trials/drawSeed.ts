/**
 * Draws the scenario of one seed. The seed's profile supplies the settings that the user left open, and the planner of real runs
 * makes the schedule. The same campaign and seed give the same scenario in any process, on any machine.
 */
import { createPrng, type Prng } from '../../base/prng.ts';
import { searchName } from '../../contract/statement.ts';
import type { System } from '../../contract/system.ts';
import {
  withOpeningFault,
  withPowerLossesAfterSends,
  withSkewedClocks,
  withTimedPowerLosses,
} from '../../engine/addedFaults.ts';
import { planDirected } from '../../engine/directedPlan.ts';
import { planRun, type Plan, type PlanSettings } from '../../engine/plan.ts';
import { planSearch } from '../../engine/searchPlan.ts';
import { simRuntime } from '../../simulator/abilities.ts';
import type { Duplicates } from '../../simulator/network.ts';
import { quietPersonality, type Personality, type SlowSyncs } from '../../simulator/personality.ts';
import { randomOptions } from '../../targets/modelOptions.ts';
import { laggardRounds } from '../laggards/lapse.ts';
import { laggardsProfile } from '../laggards/profile.ts';
import { randomLoad, usualLoad, type Load } from './load.ts';
import { maelstromProfile } from './maelstromProfile.ts';
import { faultsOfSeed } from './ownFaults.ts';
import { admitsDelays, withSeed } from './planScenario.ts';
import { scriptedProfiles } from './profiles.ts';
import { busier, randomRounds, withFollowers } from './randomRounds.ts';
import { networkFor, roundCount, syncsProfile } from './roundsProfile.ts';
import type { Scenario } from './scenario.ts';
import type { RunParameters, SimProfile } from './simProfile.ts';
import type { Campaign, TrialPlan } from './simPlan.ts';

export interface DrawnSeed {
  readonly scenario: Scenario;
  readonly intent: Intent;
}

/** What the seed was drawn to test. It has no effect on the run, and decides only what a pass has to have shown. */
export interface Intent extends Pick<TrialPlan, 'profileFaults' | 'defaultFaults' | 'isMeasured'> {
  readonly config: Pick<Plan['config'], 'failover' | 'faultIntervalSeconds'>;
}

/** A seed while it is drawn. Its plan has the cluster, the load and the schedule. */
interface Draft
  extends
    Plan,
    Pick<Intent, 'profileFaults' | 'isMeasured'>,
    Pick<TrialPlan, 'simProfile'>,
    Pick<Scenario, 'world' | 'options' | 'script' | 'bursts' | 'slowSyncs' | 'threadPauses'> {}

/** Stands for the profile of a directed test, which brings its own faults. */
export const directedProfile = 'directed';

/** The other seeds keep the order of threads that real runs nearly always have. */
const preemptingShare = 0.4;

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
/** The same for all the rounds of `laggards`. */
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

/** Throws UsageError. */
export function drawSeed(campaign: Campaign<System>, seed: number): DrawnSeed {
  const draft = draftOf(campaign, seed);
  const { config, simProfile, world, options, script, bursts, slowSyncs, threadPauses } = draft;
  const { nodes, concurrency, faults, schedule, rate, failover, faultIntervalSeconds } = config;
  const { profileFaults, defaultFaults, isMeasured } = draft;
  const hasEpilogue = campaign.test === undefined;
  return {
    scenario: {
      seed,
      profile: simProfile.name,
      world,
      timing: 0,
      options,
      nodes,
      concurrency,
      timeLimitMs: config.timeLimitSeconds * 1000,
      script,
      faults,
      schedule,
      operations: null,
      rate,
      bursts,
      hasFinalReads: true,
      demandsCatchUp: hasEpilogue,
      asksEdgeCases: hasEpilogue && campaign.skipsEdgeCases !== true,
      ...(slowSyncs && { slowSyncs }),
      threadPauses,
    },
    intent: {
      config: { faultIntervalSeconds, ...(failover && { failover }) },
      profileFaults,
      defaultFaults,
      isMeasured,
    },
  };
}

function draftOf(campaign: Campaign<System>, seed: number): Draft {
  if (campaign.test !== undefined) return draftTest(campaign, campaign.test, seed);
  const profile = profileOf(campaign, seed);
  if (profile === maelstromProfile) return draftMeasured(campaign, seed);
  if (!scriptedProfiles.includes(profile)) return withAddedFaults(draftProfile(campaign, seed), campaign);
  // Rounds time their own operations.
  const { burstSeconds: _, ...untimed } = campaign;
  const draft = profile === laggardsProfile ? draftLaggards(untimed, seed) : draftRounds(untimed, seed);
  const losesPower = draft.description.durability.value === 'power-loss';
  const prng = createPrng(draft.world.stream).fork('after-sends');
  return withDelays(losesPower ? withPowerLossesAfterSends(draft, prng) : draft, campaign, profile);
}

/** A directed test runs on a quiet network. The seed decides only the timing, except in a search, where it draws the actions too. */
function draftTest({ target }: Campaign<System>, test: string, seed: number): Draft {
  const common = { simProfile: { name: directedProfile }, options: [] };
  const world = { stream: `directed/${seed}`, ...quietPersonality };
  if (test !== searchName) {
    const plan = planDirected(withSeed(target, seed), test, simRuntime);
    return { ...plan, ...common, world, script: { kind: 'test', omittedSteps: [] } };
  }
  const { actions, ...plan } = planSearch(withSeed(target, seed), simRuntime);
  // Only then can a thread be held inside a statement.
  const holdsThreads = actions.some((action) => 'holdsThreads' in action);
  const preempts = holdsThreads || createPrng(`preemption/${seed}`).chance(preemptingShare);
  return { ...plan, ...common, world: { ...world, preempts }, script: { kind: 'search', steps: actions } };
}

/** The settings of a real run, on a network that has only their latency. The seed decides the operations, faults and timing. */
function draftMeasured({ target, settings }: Campaign<System>, seed: number): Draft {
  const { timeLimit: _, hasDefaultTimeLimit, ...untimed } = settings;
  const own = hasDefaultTimeLimit && untimed.entries === undefined ? untimed : settings;
  return {
    ...planRun(target, { ...target.settings, ...own, seed }, simRuntime),
    simProfile: maelstromProfile,
    world: { stream: `${maelstromProfile.name}/${seed}`, ...quietPersonality },
    options: [],
    script: { kind: 'schedule' },
    isMeasured: true,
  };
}

/** For a timed seed. A given schedule stays as it is, and given faults get no others. */
function withAddedFaults(drawn: Draft, { settings }: Campaign<System>): Draft {
  if (settings.entries !== undefined) return drawn;
  const prng = createPrng(drawn.world.stream).fork('added-faults');
  const isMixed = settings.faults === undefined;
  const opened = withOpeningFault(drawn, prng.fork('opening'));
  const draft = isMixed ? withSkewedClocks(opened, prng.fork('skew')) : opened;
  if (!isMixed || draft.description.durability.value !== 'power-loss') return draft;
  return withTimedPowerLosses(draft, prng.fork('power'));
}

/** Slow syncs and pauses of threads, for the rounds of a user's program. */
function withDelays(
  draft: Draft,
  { target, settings }: Campaign<System>,
  { name, slowSyncsShare = 0 }: SimProfile,
): Draft {
  // A test gets only the faults that it lists.
  const mayPause = settings.faults === undefined && target.onlyFaults?.includes('pause') !== false;
  if (target.isSimulatable || !mayPause || !admitsDelays(draft)) return draft;
  return {
    ...draft,
    ...(createPrng(`${name}/${draft.config.seed}`).fork('syncs').chance(slowSyncsShare) && { slowSyncs }),
    ...(createPrng(draft.world.stream).fork('has-pauses').chance(threadPausesShare) && { threadPauses: {} }),
  };
}

function draftRounds(campaign: Campaign<System>, seed: number): Draft {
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
  const draft = draftProfile({ ...campaign, settings: open }, seed);
  const { config, description, world } = draft;
  const changesMembers = wantsChanges && description.survives.value?.includes('members') === true;
  const drawn = randomRounds(prng.fork('rounds'), { ...config, count, changesMembers });
  const busy = profileOf(campaign, seed) === syncsProfile ? busier(drawn, prng.fork('busier')) : drawn;
  return {
    ...draft,
    world: target.isSimulatable ? { ...world, network: networkFor(world.network, prng) } : world,
    script: { kind: 'rounds', steps: withFollowers(busy, prng.fork('followers')) },
  };
}

function draftLaggards(campaign: Campaign<System>, seed: number): Draft {
  const settings = { ...campaign.settings, timeLimit: laggardsSecondsMax };
  const draft = draftProfile({ ...campaign, settings }, seed);
  const steps = laggardRounds(createPrng(`laggards/${seed}`).fork('lapses'), draft.config.faults);
  return { ...draft, script: { kind: 'rounds', steps } };
}

function draftProfile(campaign: Campaign<System>, seed: number): Draft {
  const { target, settings, burstSeconds } = campaign;
  const profile = profileOf(campaign, seed);
  const stream = `sim/${seed}/${(profile.base ?? profile).name}`;
  const prng = createPrng(stream);
  const drawn = profile.generate(prng.fork('character'));
  const faults = faultsOfSeed(target, profile, drawn.faults, prng.fork('own-faults'));
  const load = loadOf(campaign, profile, prng.fork('load'));
  const isShrunk = burstSeconds !== undefined && prng.fork('size').chance(shrunkClusterShare);
  const nodes = settings.nodes ?? (isShrunk ? 3 : drawn.nodes);
  const options = target.isSimulatable ? randomOptions(target.model, settings, prng.fork('options')) : [];
  const mix: NonNullable<PlanSettings['mix']> = {
    faults,
    holdsFault: profile.holdsFault,
    tune: (entries, given) => profile.tune?.(entries, prng.fork('tune'), given) ?? entries,
  };
  const plan = planRun(
    target,
    {
      nodes,
      concurrency: clientsOf(campaign, drawn.concurrency, load, nodes),
      rate: burstSeconds === undefined ? Math.round(load.rate * drawn.rate) : 0,
      faultInterval: drawn.faultIntervalSeconds,
      ...settings,
      ...shortenedBy(profile, settings),
      seed,
      set: [...options, ...(settings.set ?? [])],
      ...(settings.entries === undefined && { mix }),
      scheduleStream: prng.fork('schedule'),
    },
    simRuntime,
  );
  const isMixed = settings.faults === undefined && settings.entries === undefined;
  const machines = target.isSimulatable ? drawn.personality : forPrograms(drawn.personality, prng);
  return {
    ...plan,
    simProfile: profile,
    world: { stream: `${stream}/world`, ...machines },
    options,
    script: { kind: 'schedule' },
    ...(burstSeconds !== undefined && {
      bursts: {
        stream: `${stream}/bursts`,
        count: Math.ceil(load.rate * burstRate * burstSeconds),
        seconds: burstSeconds,
      },
    }),
    ...(isMixed && { profileFaults: faults }),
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

/** Users' programs may rely on what real runs provide: no loss, duplicates or clock skew without a fault. */
function forPrograms(personality: Personality, prng: Prng): Personality {
  const datagramDuplicates = randomDuplicates(prng.fork('duplicates'));
  return {
    ...personality,
    network: { ...personality.network, lossRatio: 0, duplicateRatio: 0, datagramDuplicates },
    wallSkewMs: 0,
    preempts: prng.fork('preemption').chance(preemptingShare),
  };
}

/**
 * For a program that tolerates them. A quarter of the seeds have none. A copy follows at once, after a few requests, or after an
 * election or a restart.
 */
function randomDuplicates(prng: Prng): Duplicates {
  return { duplicateRatio: prng.pick([0, 0.05, 0.1, 0.2]), duplicateLagMs: prng.pick([1, 100, 1500]) };
}
