/**
 * The planner: turns a system under test and its settings into a validated plan. It is the only producer of a run's
 * configuration, for every command and both runtimes. It does no I/O, so the playground runs it in a browser.
 */
import { assert } from '../base/assert.ts';
import { createPrng, type Prng } from '../base/prng.ts';
import type { RunConfig } from '../contract/config.ts';
import { UsageError } from '../contract/exit.ts';
import type { LocatedFunction } from '../contract/functionName.ts';
import type { RuntimeAbilities } from '../contract/injection.ts';
import { message } from '../contract/messages/index.ts';
import { stretchOf } from '../contract/pace.ts';
import type { Roster } from '../contract/roster.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { OptionValues, System } from '../contract/system.ts';
import {
  describeSystem,
  isLeaderless,
  type DescribedConfig,
  type SystemDescription,
} from '../contract/systemDescription.ts';
import { describeTarget } from '../contract/target.ts';
import { briefFaults, splitFaults } from '../faults/briefFaults.ts';
import { losesPower } from '../faults/disk.ts';
import { possibleAmong, usualFaults } from '../faults/index.ts';
import { generateSchedule, withoutLeader, type ScheduleOptions } from '../faults/schedule.ts';
import { situationDefaultsOf, suitsSituations } from '../faults/situationEntries.ts';
import { isCoveredBy, messageFault } from '../faults/triggered.ts';
import { networkNamed } from '../latency/networks.ts';
import { runDefaults } from '../results/repro.ts';
import type { PlannedRun } from '../run/plannedRun.ts';
import type { StallSearch } from '../run/progress/progressCheck.ts';
import type { RunnerOptions } from '../run/runnerOptions.ts';
import { drawSituations } from '../run/situations/draw.ts';
import { optionName, optionsForWorkload, sizedFor, withRegions } from '../targets/modelOptions.ts';
import type { RunPlan, SystemUnderTest } from '../targets/systemUnderTest.ts';
import { guaranteeNamed } from '../verdict/guaranteeNamed.ts';
import { expendableNodes, mayFailOver, whyNoProgress } from '../contract/replication.ts';
import { withFailover, type FailoverTiming } from './failoverPlan.ts';
import {
  asListed,
  chooseFaults,
  describedFaults,
  requireInjectable,
  requireMembership,
} from './faultChoice.ts';
import type { readSchedule } from './scheduleFile.ts';
import { chooseWorkload, requireCheckable, requireSupported } from './workloadChoice.ts';
import { implies } from '../verdict/levels.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { isBadDisk } from '../contract/diskTrouble.ts';
import { withHeldDisk } from '../faults/heldFault.ts';

export interface Plan<Model extends System = System> extends RunPlan<Model> {
  readonly target: SystemUnderTest<Model>;
  /** See `Recorded`. */
  readonly defaultFaults?: readonly string[] | undefined;
  readonly stalls?: StallSearch | undefined;
  /** As in `RunnerOptions`. */
  readonly awaitsCatchUp?: boolean | undefined;
  readonly asksEdgeCases?: boolean | undefined;
  /** Builds the run, if a script drives it instead of the workload and the schedule. */
  readonly scripted?: (options: RunnerOptions) => PlannedRun;
  /** The function that the runtime has to host for that run. */
  readonly testFunction?: LocatedFunction;
}

/** The user's settings, and those that only Ordeal supplies. */
export interface PlanSettings extends RunSettings {
  /** The schedule of an earlier plan, which is used as it is. */
  readonly entries?: readonly ScheduleEntry[];
  /** Replaces the default faults, or joins those of `entries`. Those that do not apply to the target are left out. */
  readonly mix?: FaultMix;
  /** The random stream of the schedule. Default: one that is derived from the seed. */
  readonly scheduleStream?: Prng;
  readonly directed?: Directed;
  /** Situations replace timed faults, if they suit the run and the user has not set its timing. */
  readonly prefersSituations?: true;
  /** `timeLimit` is a campaign's default, not the user's choice. */
  readonly hasDefaultTimeLimit?: true;
  /** The model is not told the regions of `latency`, as for nodes that are placed in turn. */
  readonly ignoresRegions?: boolean;
}

interface SeededSettings extends PlanSettings {
  readonly seed: number;
  /** Opens the file that `schedule` names. */
  readonly readSchedule?: typeof readSchedule;
}

/** A directed test, which injects its faults itself. */
interface Directed {
  readonly name: string;
  readonly faults: readonly string[];
  /** The level that it checks. If the claim includes that level, the whole claim is checked. */
  readonly level?: Guarantee;
}

export interface FaultMix {
  readonly faults: readonly string[];
  /** The run ends with a held fault, whoever chose the time limit. */
  readonly holdsFault?: true | undefined;
  /** Rewrites the generated schedule. */
  tune?(entries: readonly ScheduleEntry[], options: ScheduleOptions): readonly ScheduleEntry[];
}

/** Throws UsageError. */
export function planSeeded<Model extends System>(
  target: SystemUnderTest<Model>,
  settings: SeededSettings,
  runtime: RuntimeAbilities,
): Plan<Model> {
  const { model } = target;
  const {
    set = [],
    concurrency = model.concurrencyDefault ?? runDefaults.concurrency,
    rate = model.rateDefault ?? runDefaults.rate,
    timeLimit: timeLimitSeconds = runDefaults.timeLimitSeconds,
    faultInterval: faultIntervalSeconds = runDefaults.faultIntervalSeconds,
    seed,
  } = settings;

  const workload = chooseWorkload(target, settings, settings.directed !== undefined);
  const unsized = optionsForWorkload(model, set, workload.name);
  const nodes = clusterSize(target, settings.nodes, unsized);
  const placed = settings.ignoresRegions ? unsized : withRegions(model, unsized, nodes, settings.latency);
  const options = sizedFor(model, placed, nodes);
  const identity = target.describe(options, workload.name, nodes);
  const profile = target.profile(options);
  requireSupported(target, workload, options);
  const guarantee = chooseGuarantee(target, settings, workload, options);
  const description = descriptionOf(target, { options, nodes, ...identity }, workload.name);

  const { faults, schedule, defaultFaults } = planFaults(target, settings, runtime, {
    ...{ options, nodes, seed, faultIntervalSeconds, timeLimitSeconds },
    description,
    name: describeTarget({ model: model.name, ...identity }).name,
    hasLeader: profile.leader !== undefined || !isLeaderless(description),
    hasSituations: allowsSituations(settings) && suitsSituations({ ...identity, nodes, timeLimitSeconds }),
  });
  target.validateFaults?.(faults);
  const isScripted = (settings.entries ?? settings.schedule) !== undefined;
  const stretch = isScripted ? 1 : stretchOf(description.pace.value);
  const config: RunConfig = {
    version: 1,
    model: model.name,
    workload: workload.name,
    nodes,
    concurrency: typeof concurrency === 'number' ? concurrency : Number.parseInt(concurrency, 10) * nodes,
    rate: rate === 0 ? null : rate / stretch,
    timeLimitSeconds: timeLimitSeconds * stretch,
    faults,
    faultIntervalSeconds,
    ...(settings.tornWrites === true && { tornWrites: true }),
    seed,
    network: runtime.networkOf(target),
    ...(settings.sandbox === true && { sandbox: true }),
    ...(settings.latency !== undefined && { latency: networkNamed(settings.latency).name }),
    options,
    guarantee: guarantee === null ? null : guaranteeNamed<never>(guarantee),
    bug: null,
    ...identity,
    schedule: schedule.map((entry) => stretched(entry, stretch)),
    ...(settings.schedule !== undefined && { scheduleFile: settings.schedule }),
    ...(settings.directed && { test: settings.directed.name }),
  };
  return {
    target,
    model,
    // Asking for a fault may state that it has to be survived.
    description: descriptionOf(target, config, workload.name),
    workload,
    profile,
    config: withFailover(
      { config: withSituationDefaults(config, model, settings), model, description },
      timingOf(settings, isScripted),
    ),
    defaultFaults,
  };
}

function descriptionOf(
  target: SystemUnderTest,
  config: DescribedConfig,
  workload: string,
): SystemDescription {
  const claim = target.claimFor?.(config.options, workload);
  const definition = { ...target.model, ...(claim && { claim: () => claim }) };
  return describeSystem(definition, config, target.profile(config.options));
}

/** Null if the system's whole claim is to be checked. Throws UsageError. */
function chooseGuarantee(
  target: SystemUnderTest,
  { guarantee, directed }: PlanSettings,
  workload: Plan['workload'],
  options: OptionValues,
): string | null {
  const level = directed?.level;
  const requested = guarantee ?? level ?? target.defaultGuarantee?.(options, workload.name) ?? null;
  if (requested === null) requireCheckable(target, workload, options);
  const isClaimed =
    level !== undefined && target.model.claim(options).guarantees.some((one) => implies(one, level));
  return isClaimed ? (guarantee ?? null) : requested;
}

function withSituationDefaults(config: RunConfig, model: System, settings: PlanSettings): RunConfig {
  if (settings.prefersSituations !== true) return config;
  const chosen = (settings.set ?? []).map(optionName);
  const open = Object.entries(situationDefaultsOf(config, model)).filter(([name]) => !chosen.includes(name));
  return { ...config, options: { ...config.options, ...Object.fromEntries(open) } };
}

function allowsSituations({ prefersSituations, faultInterval }: PlanSettings): boolean {
  return prefersSituations === true && faultInterval === undefined;
}

function timingOf(settings: PlanSettings, isScripted: boolean): FailoverTiming {
  const { timeLimit, hasDefaultTimeLimit, mix, set = [] } = settings;
  const choices = { hasOwnFaults: settings.faults !== undefined, chosen: set.map(optionName) };
  if (mix?.holdsFault === true) return { ...choices, isOwnTiming: isScripted, holdsFault: true };
  const hasOwnLimit = timeLimit !== undefined && hasDefaultTimeLimit !== true;
  return { ...choices, isOwnTiming: isScripted || hasOwnLimit, holdsFault: mix === undefined };
}

/** A slow program gets the same operations and faults in slow motion. Otherwise no fault would outlast its timeouts. */
function stretched(entry: ScheduleEntry, stretch: number): ScheduleEntry {
  return { ...entry, atMs: entry.atMs * stretch, durationMs: entry.durationMs * stretch };
}

function clusterSize(target: SystemUnderTest, requested: number | undefined, options: OptionValues): number {
  const required = target.requiredNodes?.(options);
  if (required !== undefined && requested !== undefined && requested !== required)
    throw new UsageError(message('cluster-size', { name: target.model.name, required, requested }));
  const nodes = requested ?? required ?? target.model.nodesDefault;
  target.validateSize?.(nodes);
  return nodes;
}

/** What has been decided by the time the faults are planned. */
interface Decided extends Pick<
  RunConfig,
  'options' | 'nodes' | 'seed' | 'faultIntervalSeconds' | 'timeLimitSeconds'
> {
  readonly description: SystemDescription;
  /** How the user knows the target. */
  readonly name: string;
  readonly hasLeader: boolean;
  readonly hasSituations: boolean;
}

function planFaults(
  target: SystemUnderTest,
  settings: SeededSettings,
  runtime: RuntimeAbilities,
  decided: Decided,
): Pick<RunConfig, 'faults' | 'schedule'> & Pick<Plan, 'defaultFaults'> {
  const { model } = target;
  const { options, nodes, seed, faultIntervalSeconds, timeLimitSeconds, name, hasLeader } = decided;
  const { roster, durability } = decided.description;
  const { all: members } = roster;
  const adapted = (entries: readonly ScheduleEntry[]): readonly ScheduleEntry[] =>
    target.adaptSchedule?.(entries, nodes) ?? entries;

  const loaded = loadedSchedule(settings, roster, model);
  const scripted = settings.directed ? [] : (settings.entries ?? (loaded && adapted(loaded)));
  const claimed = describedFaults(target, decided.description, runtime);
  const isAsked = target.access.isHosted === true && claimed.includes('disk') && settings.mix !== undefined;
  const applicable = isAsked ? [...claimed, ...settings.mix.faults.filter(isBadDisk)] : claimed;
  if (scripted !== undefined) {
    const mixed = (settings.mix?.faults ?? []).filter(
      (fault) => settings.faults !== undefined || isCoveredBy(applicable, fault),
    );
    const faults = settings.directed?.faults ?? [
      ...new Set([...mixed, ...scripted.map(({ fault }) => fault)]),
    ];
    requireInjectable(faults, target, runtime, name);
    // One schedule may serve several reference models. Those with a fixed membership skip its changes.
    if (!target.access.isHosted) requireMembership(scripted, model, { options, nodes }, runtime);
    return { faults, schedule: scripted };
  }

  const mix = settings.faults === undefined ? settings.mix : undefined;
  const usual = usualFaults(
    decided.hasSituations && target.isSimulatable === true,
    durability.value === 'power-loss',
  );
  const wanted =
    mix?.faults.filter((fault) => isCoveredBy(applicable, fault)) ??
    chooseFaults(settings.faults, applicable, model, asListed(usual, target.onlyFaults));
  const defaultFaults = (settings.faults ?? model.faultsDefault) === undefined ? wanted : undefined;
  const faults = defaultFaults ? possibleAmong(members.length, wanted) : wanted;
  requireInjectable(faults, target, runtime, name);
  const scheduleOptions: ScheduleOptions = {
    ...{ nodes: members, faults, faultIntervalSeconds, timeLimitSeconds },
    customFaults: model.customFaults,
    hasFixedNodes: model.memberHooks !== undefined,
    damages: damagesOf(settings, target.access.isHosted !== true, faults),
    expendable: faults.some(isBadDisk) ? expendableNodes(model, options, decided.description) : undefined,
    duplicates: target.toleratesDuplicates === true,
    exchangeMs: model.claim(options).converges?.intervalMs,
  };
  const stream = settings.scheduleStream ?? createPrng(seed).fork('schedule');
  const timed = mix ? faults.filter((fault) => fault !== messageFault) : faults;
  const { plain, aimed } = splitFaults(timed, model.declaredFaults);
  const requested = [...plain.map((fault) => ({ fault, params: {} })), ...aimed];
  requireMembership(requested, model, { options, nodes }, runtime);
  const plainOptions = { ...scheduleOptions, faults: plain };
  const generated = decided.hasSituations
    ? situationSchedule(target, decided, stream, plainOptions)
    : generateSchedule(stream, plainOptions);
  // A fault that a test aims must not strike anywhere else.
  const unaimed = splitFaults(faults, model.declaredFaults).plain;
  const entries =
    mix?.tune?.(generated, scheduleOptions).filter(({ fault }) => unaimed.includes(fault)) ?? generated;
  const brief = briefFaults(stream.fork('brief'), plainOptions, {
    roles: model.rolesAt === undefined ? [] : Object.keys(roster.roles),
    declared: aimed,
    firstId: Math.max(-1, ...entries.map(({ id }) => id)) + 1,
  });
  const schedule = adapted([...(hasLeader ? entries : withoutLeader(entries)), ...brief]);
  const others = roster.nodes.filter((node) => scheduleOptions.expendable?.nodes.includes(node) !== true);
  const mustServe = aimed.length === 0 && whyNoProgress(decided.description, others) === undefined;
  return { faults, defaultFaults, schedule: mustServe ? withHeldDisk(schedule, timeLimitSeconds) : schedule };
}

/** The kinds of fault that no situation uses, such as changes of members, strike at random times beside the situations. */
function situationSchedule(
  { state }: SystemUnderTest,
  { nodes, description }: Decided,
  stream: Prng,
  options: ScheduleOptions,
): readonly ScheduleEntry[] {
  const traits = {
    nodes,
    hasLeader: !isLeaderless(description),
    mayFailOver: mayFailOver(description.leadership, nodes),
    showsLogs: state?.logExtent !== undefined,
  };
  const drawn = drawSituations(stream.fork('situations'), traits, options);
  const faults = options.faults.filter((name) => !drawn.some(({ fault }) => fault === name));
  const timed = generateSchedule(stream, { ...options, faults });
  return [...drawn, ...timed.map((entry) => ({ ...entry, id: drawn.length + entry.id }))];
}

/** Few programs claim to survive torn writes, so they get them only on request. Throws UsageError. */
function damagesOf(
  { tornWrites = false, mix }: SeededSettings,
  onlyIfAsked: boolean,
  faults: readonly string[],
): ScheduleOptions['damages'] {
  // A seed may draw only some of its campaign's faults.
  if (tornWrites && mix === undefined && !losesPower(faults))
    throw new UsageError('--torn-writes needs --faults disk');
  if (tornWrites) return ['tear'];
  return onlyIfAsked ? ['cut'] : undefined;
}

function loadedSchedule(
  { schedule, faults, tornWrites = false, readSchedule }: SeededSettings,
  { all, roles }: Roster,
  { customFaults }: System,
): readonly ScheduleEntry[] | undefined {
  if (schedule === undefined) return undefined;
  if (faults !== undefined) throw new UsageError('--faults and --schedule cannot be used together');
  if (tornWrites) throw new UsageError('--torn-writes and --schedule cannot be used together');
  assert(readSchedule !== undefined, 'a schedule file needs a reader');
  return readSchedule(schedule, all, customFaults, roles);
}
