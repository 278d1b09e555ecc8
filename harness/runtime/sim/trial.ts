/**
 * A trial is one seed of a campaign: its run is planned from the seed, simulated and checked. The same campaign and seed give
 * the same trial in any process, on any machine.
 */
import type { Guarantee } from '../../contract/guarantee.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { OptionValues, System } from '../../contract/system.ts';
import { createPrng, type Prng } from '../../base/prng.ts';
import { nodeBudget } from '../../checkers/budget.ts';
import { rosterOf } from '../../contract/roster.ts';
import type { RunConfig } from '../../contract/config.ts';
import type { Op } from '../../contract/event.ts';
import { checkRun } from '../../results/checkRun.ts';
import { apiProfileOf } from '../../client/profiles/index.ts';
import type { Results } from '../../contract/results.ts';
import { Runner } from '../../run/runner.ts';
import type { RunnerOptions, RunTimings } from '../../run/runnerOptions.ts';
import { survivedBy } from '../../faults/index.ts';
import { generateSchedule, withoutLeader, type ScheduleOptions } from '../../faults/schedule.ts';
import type { Workload } from '../../generator/workload.ts';
import { networkNamed } from '../../latency/networks.ts';
import type { HostFlaw } from './flaws.ts';
import type { Personality } from './personality.ts';
import { simProfiles, type SimProfile } from './profiles.ts';
import { simulate, type RunSetup, type Simulated } from './simulation.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import type { Trace } from './trace.ts';
import { settlingFor } from '../../run/sessions.ts';

/** The settings that all seeds of a campaign share. Each seed picks the values that are null or absent. */
export interface Campaign<Model extends System = NodeModel> {
  readonly model: Model;
  /** For a user's program: the fields of config.json that identify it. */
  readonly program?: Pick<RunConfig, 'submission' | 'maelstrom'>;
  readonly workload: Workload;
  readonly profile: SimProfile | null;
  readonly nodes: number | null;
  readonly concurrency: number | null;
  /** Operations per second, null for no limit. */
  readonly rate: number | null | 'drawn';
  readonly timeLimitSeconds: number;
  readonly faults: readonly string[] | null;
  readonly faultIntervalSeconds: number | null;
  /** A fixed schedule instead of a random one. */
  readonly schedule?: readonly ScheduleEntry[] | null;
  /** The options that were given. A seed may vary the others, as long as the claim stays the same. */
  readonly options: OptionValues;
  /** A named network instead of a random one. */
  readonly latency?: string;
  readonly guarantee: Guarantee | null;
  readonly bug: string | null;
  readonly flaw?: HostFlaw;
}

/** The outcome of one seed. */
export interface Trial {
  readonly seed: number;
  readonly profile: string;
  /** `crash`, the name of an invariant, or the checker that found a violation; null if nothing failed. */
  readonly kind: string | null;
  /** A sentence or two about the violation; empty if there is none. */
  readonly explanation: string;
  /** Why there is no verdict; null if there is one. */
  readonly unknown: string | null;
  /** There was nothing to check: some kind of operation never succeeded. */
  readonly vacuous: boolean;
  readonly operations: number;
  readonly hash: string;
  readonly probes: Readonly<Record<string, number>>;
}

/** The search budget that all checkers of a run share, many times what a typical run needs. */
const searchNodesMax = 2_000_000;

/** Shorter than in real runs, since no machine is overloaded here. With `--latency`, the real timeouts apply. */
const timings: Partial<RunTimings> = { attemptTimeoutMs: 400, operationTimeoutMs: 1200, leaderPollMs: 1000 };

/** How long recovery and final reads may take on top of the time limit. */
const recoveryMs = 60_000;

/** A bad network recovers this long after the time limit. Otherwise all final reads would fail in about one seed in a thousand. */
const quietAfterMs = 5_000;

/** Everything that a seed determines. */
export interface TrialPlan {
  readonly profile: SimProfile;
  readonly config: RunConfig;
  readonly personality: Personality;
  readonly workload: Workload;
  /** The source of the latencies and timeouts. */
  readonly prng: Prng;
}

export function profileOf(campaign: Campaign<System>, seed: number): SimProfile {
  const { model, program, options } = campaign;
  // The `crash` profile would inject nothing into a program that does not claim to survive crashes.
  const isIdle = ({ name }: SimProfile): boolean =>
    name === 'crash' && program !== undefined && !model.survives(options).includes('crashes');
  const profiles = simProfiles.filter((one) => (!one.changesMembers || model.membership) && !isIdle(one));
  const rotated = profiles[seed % profiles.length];
  if (rotated === undefined) throw new RangeError('there are no profiles');
  return campaign.profile ?? rotated;
}

export function planTrial(campaign: Campaign<System>, seed: number): TrialPlan {
  const profile = profileOf(campaign, seed);
  const prng = streamOf(seed, profile);
  const parameters = profile.generate(prng.fork('character'));
  const nodeCount = campaign.nodes ?? parameters.nodes;
  const options = randomOptions(campaign, nodeCount, prng.fork('options'));
  const survived = new Set(survivedBy(campaign.model, options));
  // Faults that the user chose are injected whether or not the model claims to survive them.
  const faults = campaign.faults ?? parameters.faults.filter((fault) => survived.has(fault));
  const faultIntervalSeconds = campaign.faultIntervalSeconds ?? parameters.faultIntervalSeconds;
  const { timeLimitSeconds } = campaign;
  const { all: nodes } = rosterOf(campaign.model, options, nodeCount);
  const exchangeMs = campaign.model.claim(options).converges?.intervalMs;
  const schedule =
    campaign.schedule ??
    scheduleOf(campaign, profile, prng, {
      nodes,
      faults,
      faultIntervalSeconds,
      timeLimitSeconds,
      exchangeMs,
    }).filter(({ fault }) => campaign.faults !== null || survived.has(fault));
  const config: RunConfig = {
    version: 1,
    model: campaign.model.name,
    workload: campaign.workload.name,
    nodes: nodeCount,
    concurrency: campaign.concurrency ?? parameters.concurrency,
    rate: campaign.rate === 'drawn' ? parameters.rate : campaign.rate,
    timeLimitSeconds,
    faults,
    faultIntervalSeconds,
    seed,
    network: 'links',
    ...(campaign.latency !== undefined && { latency: campaign.latency }),
    options,
    guarantee: campaign.guarantee,
    bug: campaign.bug,
    ...campaign.program,
    schedule,
  };
  const personality = campaign.program ? forPrograms(parameters.personality) : parameters.personality;
  const network = {
    ...personality.network,
    quietFromMs: timeLimitSeconds * 1000 + quietAfterMs,
    ...(campaign.latency !== undefined && { travel: networkNamed(campaign.latency) }),
  };
  const { workload } = campaign;
  return { profile, config, personality: { ...personality, network }, workload, prng: prng.fork('world') };
}

/** Users' programs may rely on what real runs provide: no loss, duplicates or clock skew without a fault. */
function forPrograms(personality: Personality): Personality {
  return {
    ...personality,
    network: { ...personality.network, lossRatio: 0, duplicateRatio: 0 },
    wallSkewMs: 0,
  };
}

function scheduleOf(
  campaign: Campaign<System>,
  profile: SimProfile,
  prng: Prng,
  options: ScheduleOptions,
): readonly ScheduleEntry[] {
  const generated = generateSchedule(prng.fork('schedule'), {
    ...options,
    duplicates: campaign.program === undefined,
  });
  // Faults that the user chose are scheduled as in a real run, without tuning.
  const isTuned = campaign.faults === null && profile.tune !== undefined;
  const schedule = isTuned ? (profile.tune?.(generated, prng.fork('tune'), options) ?? generated) : generated;
  return campaign.model.leaderless ? withoutLeader(schedule) : schedule;
}

/** Runs one seed of a reference model to its verdict. */
export function runTrial(campaign: Campaign, seed: number): Trial {
  const plan = planTrial(campaign, seed);
  return trialOf(campaign, plan, simulatePlan(campaign, plan));
}

export function trialOf(campaign: Campaign<System>, plan: TrialPlan, simulated: Simulated): Trial {
  const { history, hash, probes, failure, abandoned } = simulated;
  const shared = {
    seed: plan.config.seed,
    profile: plan.profile.name,
    operations: history.filter(({ type }) => type === 'invoke').length,
    hash,
    probes: Object.fromEntries(probes),
  };
  if (failure !== null) {
    const [first, ...more] = failure.explanation.split('\n');
    const explanation = [`${first} (at ${Math.round(failure.timeNs / 1e6)} ms)`, ...more].join('\n');
    return { ...shared, kind: failure.kind, explanation, unknown: null, vacuous: false };
  }
  const verdict = verdictOf(checkPlan(campaign, plan, history));
  // A prefix of a history can show a violation, but not the absence of one.
  const isUnknown = abandoned !== undefined && verdict.kind === null;
  return { ...shared, ...verdict, ...(isUnknown && { unknown: abandoned, vacuous: false }) };
}

export function simulatePlan(campaign: Campaign, plan: TrialPlan, trace?: Trace): Simulated {
  const { model, flaw } = campaign;
  const { options, bug, nodes, latency } = plan.config;
  const clients = { profile: apiProfileOf(model, options), ...(latency === undefined && { timings }) };
  return simulate({
    ...runSetupOf(model, plan, clients),
    ...{ model, options, bug, trace },
    ...(flaw !== undefined && { flaw }),
    nodes: rosterOf(model, options, nodes).nodes,
  });
}

export function runSetupOf(
  model: System,
  { config, workload, personality, prng }: TrialPlan,
  clients: Pick<RunnerOptions, 'profile' | 'timings' | 'leader'>,
): RunSetup {
  const settlingMs = settlingFor(model.claim(config.options), config.guarantee)?.deadlineMs ?? 0;
  const limitMs = config.timeLimitSeconds * 1000 + recoveryMs + settlingMs;
  return { run: new Runner({ config, workload, model, ...clients }), personality, prng, limitMs };
}

export function checkPlan(
  { model }: Campaign<System>,
  { config, workload }: TrialPlan,
  history: readonly Op[],
): Results {
  const claim = model.claim(config.options);
  const budget = nodeBudget(searchNodesMax);
  return checkRun({
    history,
    config,
    claim,
    workload,
    budget,
    isBrief: true,
    inCampaign: true,
    faults: {},
    model,
  });
}

function verdictOf(results: Results): Pick<Trial, 'kind' | 'explanation' | 'unknown' | 'vacuous'> {
  const checkers = Object.entries(results.checkers);
  const [violated] = checkers.filter(([, { valid }]) => valid === false);
  const vacuous = results.checkers['stats']?.valid === 'unknown';
  if (results.valid === false && violated !== undefined) {
    const [kind, { anomalies }] = violated;
    return { kind, explanation: anomalies[0]?.explanation ?? '', unknown: null, vacuous };
  }
  const unknown = results.valid === 'unknown' && !vacuous ? results.reasons.join('; ') : null;
  return { kind: null, explanation: '', unknown, vacuous };
}

/** Picks random values for the options that the model allows to vary, unless they were given. */
function randomOptions(
  { model, workload, options }: Campaign<System>,
  nodes: number,
  prng: Prng,
): OptionValues {
  const values: Record<string, string | number> = {};
  const needed = model.defaultsFor?.(workload.name) ?? {};
  for (const option of model.options) {
    const varied = option.vary === undefined ? option.default : prng.pick([option.default, ...option.vary]);
    values[option.name] = options[option.name] ?? needed[option.name] ?? varied;
  }
  return model.sized?.(values, nodes) ?? values;
}

function streamOf(seed: number, profile: SimProfile): Prng {
  return createPrng(`sim/${seed}/${profile.name}`);
}
