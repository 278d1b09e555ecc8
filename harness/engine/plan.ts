/** From the flags of a command to the configuration of a run: everything drawn from the seed, everything checked. */
import { randomInt } from 'node:crypto';
import type { NodeId } from '../../nodes/kernel/ids.ts';
import {
  guarantees,
  type Claim,
  type NodeModel,
  type OptionValues,
  type System,
} from '../../nodes/kernel/model.ts';
import { createPrng } from '../../nodes/kernel/prng.ts';
import { rosterOf } from '../../nodes/kernel/roster.ts';
import { workloadNamed } from '../../workloads/index.ts';
import { networkKinds, type NetworkKind, type RunConfig } from '../contract/config.ts';
import { UsageError } from '../contract/exit.ts';
import { faults as allFaults, faultsDefault } from '../faults/index.ts';
import { isObserver } from '../contract/action.ts';
import { seesNothing } from '../run/claimCheckers.ts';
import { serviceOf } from '../client/profile.ts';
import { networkNamed } from '../latency/networks.ts';
import { runDefaults } from '../run/repro.ts';
import { drawSchedule, withoutLeader } from '../faults/schedule.ts';
import type { Workload } from '../generator/workload.ts';
import { guaranteeNamed } from '../contract/guaranteeNamed.ts';
import { choose, namesOf } from '../contract/choice.ts';
import { readSchedule } from './scheduleFile.ts';
import { servingOptions, sizedFor } from '../cli/modelFlags.ts';
import { testedModel, testedSubmission, type Tested } from '../targets/systemUnderTest.ts';
import { isServed, needsOf, whyNot, workloadsOf } from './workloadSupport.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import type { Submission } from '../contract/submission.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { RunTimings } from '../run/runnerOptions.ts';
import type { NodeClient } from '../runtime/process/nodeClient.ts';
import type { ProcessCluster } from '../runtime/process/processCluster.ts';
import { seedMax, type Clients, type PlanFlags } from '../cli/jepsen/planFlags.ts';

/** What a run takes: its processes, and who asks them. */
export interface Started {
  readonly cluster: ProcessCluster;
  readonly client: NodeClient;
  /** What was noticed, while they are still there. */
  readonly warnings?: () => Promise<readonly string[]>;
  readonly close: () => Promise<void>;
}

/** How a database is started, or a program written for Maelstrom, and how long it may take. */
export interface Others {
  readonly timings: Partial<RunTimings>;
  start(folder: string, signal: AbortSignal): Promise<Started>;
}

export interface Plan<Model extends System = System> {
  readonly model: Model;
  readonly workload: Workload;
  readonly config: RunConfig;
  /** How clients speak to the nodes. */
  readonly profile: ApiProfile;
  /** Who is no server that speaks HTTP or gRPC. */
  readonly others?: Others;
}

function clientsFor(wanted: Clients, nodes: number): number {
  return typeof wanted === 'number' ? wanted : Number.parseInt(wanted, 10) * nodes;
}

/**
 * Checks the flags against the registries and draws the schedule. A submission stands in the place of the model that
 * it names. Throws UsageError.
 */
export function planRun(flags: PlanFlags, submission?: Submission): Plan<NodeModel> {
  if (submission === undefined) return planFor(testedModel(flags), flags);
  return planFor(testedSubmission(submission, flags, networkOf(flags)), flags);
}

/** As `planRun`, of anything that is tested. */
export function planFor<Model extends System>(tested: Tested<Model>, flags: PlanFlags): Plan<Model> {
  const { model, bug, offering } = tested;
  const network = networkOf(flags);
  const profileOf = tested.profileOf.bind(tested);
  const workload = chosenWorkload(offering, profileOf, flags.workload ?? usualWorkload(tested, flags));
  const chosen = servingOptions(model, flags, workload.name);
  const nodes = nodesOf(tested, flags.nodes, chosen);
  const options = sizedFor(model, chosen, nodes);
  const profile = profileOf(options);
  checkNeeds(model, workload, options, profileOf);
  const judged = flags.guarantee ?? tested.judged?.(workload.name, options) ?? undefined;
  if (judged === undefined) checkSees(model.claim(options), workload, model.name, profile);
  const { all: members, fronts } = rosterOf(model, options, nodes);
  const given = givenSchedule(flags, members);
  const faults =
    given === null
      ? chosenFaults(flags.faults, tested.survived(options))
      : [...new Set(given.map(({ fault }) => fault))];
  tested.refuseFaults(faults, { isFronted: fronts.length > 0, isGiven: given !== null });
  const seed = flags.seed ?? randomInt(seedMax);
  const plan = {
    version: 1 as const,
    model: model.name,
    workload: workload.name,
    nodes,
    concurrency: clientsFor(flags.concurrency, nodes),
    rate: flags.rate === 0 ? null : (flags.rate ?? runDefaults.rate),
    timeLimitSeconds: flags.timeLimit,
    faults,
    faultIntervalSeconds: flags.faultInterval,
    seed,
    network,
    ...(flags.sandbox === true && { sandbox: true as const }),
    ...(flags.latency !== undefined && { latency: networkNamed(flags.latency).name }),
    options,
    guarantee: judged === undefined ? null : guaranteeNamed(judged),
    bug,
    ...tested.named(options, workload.name),
  };
  const drawn = (): readonly ScheduleEntry[] =>
    drawSchedule(createPrng(seed).fork('schedule'), {
      nodes: members,
      faults,
      faultIntervalSeconds: flags.faultInterval,
      timeLimitSeconds: flags.timeLimit,
      duplicates: tested.takesDuplicates === true,
      exchangeMs: model.claim(options).converges?.intervalMs,
    });
  const isUntold = profile.leader === undefined && model.firstLeads !== true;
  const planned = given ?? (isUntold ? withoutLeader(drawn()) : drawn());
  const schedule = tested.played?.(planned) ?? planned;
  const scheduleFile = flags.schedule === undefined ? {} : { scheduleFile: flags.schedule };
  return { model, workload, profile, config: { ...plan, schedule, ...scheduleFile } };
}

function nodesOf(tested: Tested, given: number | undefined, options: OptionValues): number {
  const wanted = tested.nodesWith?.(options);
  if (wanted !== undefined && given !== undefined && given !== wanted)
    throw new UsageError(
      `with these options there are ${given} nodes where ${tested.model.name} has ${wanted}: leave --nodes out`,
    );
  const nodes = given ?? wanted ?? tested.model.nodesDefault;
  tested.refuseSize?.(nodes);
  return nodes;
}

/**
 * A model may serve a workload with some of its options alone: a set cannot be asked to count, and the service of gRPC
 * knows no statements. Says which options, and what would do.
 */
function checkNeeds(
  model: System,
  workload: Workload,
  options: OptionValues,
  profileOf: (options: OptionValues) => ApiProfile,
): void {
  const isServedWith = (chosen: OptionValues): boolean => isServed(workload, profileOf(chosen));
  if (isServedWith(options)) return;
  const changed = model.options.filter(({ name, default: usual }) => options[name] !== usual);
  const given = changed.map(({ name }) => `${name}=${options[name]}`).join(' ');
  const ways = changed
    .filter(({ name, default: usual }) => isServedWith({ ...options, [name]: usual }))
    .map(({ name, default: usual }) => `${name}=${usual}`);
  throw new UsageError(
    `the workload ${workload.name} needs ${needsOf(workload)}; ${model.name}${given === '' ? '' : ` with ${given}`} does not do that` +
      (ways.length === 0 ? '' : `, but with ${ways.join(', or with ')} it does`),
  );
}

/** A run that cannot show anything of what is claimed would take its time and decide nothing, or decide wrongly. */
function checkSees(claim: Claim, workload: Workload, name: string, profile: ApiProfile): void {
  const misjudged = workload.misjudges?.(serviceOf(profile), claim.guarantees) ?? null;
  if (misjudged !== null)
    throw new UsageError(`the workload ${workload.name} misjudges ${name}: ${misjudged}`);
  if (!seesNothing(workload, claim)) return;
  const judged = guarantees.filter((level) => workload.checker(level) !== null);
  throw new UsageError(
    `${name} with these options claims ${claim.guarantees.join(', ')}, which the workload ${workload.name} cannot check; ` +
      `choose another workload, or a level that it can check: --guarantee ${judged.join(', ')}`,
  );
}

function givenSchedule(flags: PlanFlags, nodes: readonly NodeId[]): readonly ScheduleEntry[] | null {
  if (flags.schedule === undefined) return null;
  if (flags.faults !== undefined)
    throw new UsageError('--faults and --schedule exclude each other: give one of them');
  return readSchedule(flags.schedule, nodes);
}

/**
 * The model's first one, unless that shows nothing with these options: who keeps a set cannot count. Of a queue, only what
 * follows from the claim can be seen.
 */
function usualWorkload(tested: Tested, flags: PlanFlags): string {
  const { model, offering } = tested;
  const served = workloadsOf(offering, tested.profileOf.bind(tested)).flatMap((workload) => {
    const options = servingOptions(model, flags, workload.name);
    return isServed(workload, tested.profileOf(options)) ? [{ workload, claim: model.claim(options) }] : [];
  });
  const chosen =
    served.find(({ workload, claim }) =>
      claim.guarantees.some((level) => workload.checker(level) !== null),
    ) ??
    served.find(
      ({ workload, claim }) =>
        !seesNothing(workload, claim) && workload.needs.flat().some((kind) => !isObserver(kind)),
    );
  return chosen?.workload.name ?? model.workloads[0] ?? '';
}

/** One of those that the model runs. Says why it does not run another one that there is. */
function chosenWorkload(
  model: System,
  profileOf: (options: OptionValues) => ApiProfile,
  name: string,
): Workload {
  const served = workloadsOf(model, profileOf);
  const other = served.some((workload) => workload.name === name) ? undefined : workloadNamed(name);
  if (other === undefined) return choose(`workload of ${model.name}`, served, name);
  throw new UsageError(
    `${model.name} does not run the workload ${name}: ${whyNot(model, other, profileOf)}. It runs ${namesOf(served)}`,
  );
}

/** Unless somebody chose them, faults that the model does not claim to survive are left out. */
function chosenFaults(text: string | undefined, survived: readonly string[]): readonly string[] {
  if (text === undefined) return faultsDefault.filter((fault) => survived.includes(fault));
  if (text === 'none') return [];
  if (text === 'all') return allFaults.map(({ name }) => name).filter((name) => survived.includes(name));
  const chosen = text.split(',').map((name) => choose('fault', allFaults, name.trim()).name);
  return [...new Set(chosen)];
}

export function networkOf({ network, sandbox }: Pick<PlanFlags, 'network' | 'sandbox'>): NetworkKind {
  const kinds = networkKinds.map((name) => ({ name }));
  const { name } = choose('network', kinds, network);
  if (sandbox === true && name !== 'netns')
    throw new UsageError('--sandbox needs --network netns: without it a node reaches all of this machine');
  return name;
}
