/** What all subjects of a benchmark share: the systems under test, the network, the loads and the effort. Throws UsageError. */
import type { BenchResults, LoadResults, BenchSubject } from '../../contract/bench.ts';
import { UsageError } from '../../contract/exit.ts';
import type { NetworkLatency } from '../../contract/latency.ts';
import { applicableFaults } from '../../engine/faultChoice.ts';
import { planRun } from '../../engine/plan.ts';
import { withClients } from '../../latency/clients.ts';
import { quoted } from '../../latency/measured.ts';
import { networkNamed, regionsOf } from '../../latency/networks.ts';
import { withPlacement } from '../../latency/placement.ts';
import { processRuntime } from '../../runtime/process/abilities.ts';
import { simRuntime } from '../../simulator/abilities.ts';
import { optionsForWorkload } from '../../targets/modelOptions.ts';
import type { SystemUnderTest } from '../../targets/systemUnderTest.ts';
import { choose } from '../../text/choice.ts';
import { flagArgs } from '../../text/flags.ts';
import { inTurnPlacement, type BenchConfig } from '../config.ts';
import { hasRegionalLevel } from '../deployment/tuning.ts';
import { isOnLoopback, loopback, type BenchSystem } from '../system.ts';
import { message } from '../../contract/messages/index.ts';
import {
  longEffort,
  longProgramEffort,
  onNetwork,
  programEffort,
  shortEffort,
  type Effort,
} from './effort.ts';
import { shareIn } from './requirements.ts';
import { defaultModel, takesQuorumSizes, targetsOf, type NamedTarget } from './targets.ts';
import { derivedOptions, roundTripOf, waitsForPeers } from '../../latency/timeouts.ts';
import { protocols } from '../deployment/protocols.ts';
import { evenReadShare, rarerShareOf, rareShares } from '../load/mix.ts';

export interface BenchSetup {
  readonly config: BenchConfig;
  readonly targets: readonly NamedTarget[];
  readonly network: BenchResults['network'];
  /** The first is the primary load, on which recommendations and thresholds are based. */
  readonly loads: readonly Pick<LoadResults, 'readShare' | 'keys' | 'isCustom'>[];
  readonly effort: Effort;
  /** Whether nodes are placed in regions by the search or by the user, and not in turn. */
  readonly isPlanned: boolean;
  /** Whether real processes run in network namespaces. */
  readonly usesNamespaces: boolean;
  /** The user's program, if it runs in virtual time. */
  readonly program?: SystemUnderTest | undefined;
}

export const mixes = [
  { name: 'half', readShare: 0.5 },
  { name: 'mostly-reads', readShare: 0.95 },
] as const;
export const keyChoices = [{ name: 'uniform' }, { name: 'zipfian' }] as const;
/** On this network, quorum sizes matter more than CPU noise, and writes replicate slowly enough to cause stale reads. */
export const defaultNetwork = 'lnkd-disk';
/**
 * For a user's program, and for a `--system`. `defaultNetwork` delays the messages that store something, which only a reference model
 * reveals. This one delays all messages alike and no disk, and varies enough to cause stale reads too.
 */
export const programNetwork = 'exponential:2ms';

/** A database takes seconds to serve again after each fault. */
const databaseFaultSeconds = 14;

/** `loaded` is the result of `loadTarget`. */
export function setupOf(config: BenchConfig, loaded?: SystemUnderTest): BenchSetup {
  const isSystem = config.system !== undefined && config.sim !== true;
  const usesNamespaces = isSystem && config.latency !== undefined;
  const program = config.sim === true ? loaded : undefined;
  const links = isSystem && !usesNamespaces ? loopback : networkNamed(config.latency ?? defaultNetwork);
  const isPlanned = plansRegions(config, links);
  const network = isPlanned ? withClientsEverywhere(links) : links;
  const isDefault = defaultSweeps(config).length > 0;
  const isShort = (isSystem || isDefault || isPlanned) && !config.full;
  const ofModels = isShort ? shortEffort : longEffort;
  const ofProgram = config.full ? longProgramEffort : programEffort;
  const effort = program === undefined ? ofModels : ofProgram;
  const isAnyModel = isPlanned && isDefault && config.model === undefined && config.set.length === 0;
  const targets = targetsOf(isAnyModel ? { ...config, compare: `${defaultModel},raft` } : config, loaded);
  const mayQueue = isPlanned || loaded !== undefined || targets.some(({ name }) => waitsForPeers(name));
  return {
    config,
    isPlanned,
    usesNamespaces,
    program,
    targets,
    network: config.clientsIn === undefined ? network : withClients(network, config.clientsIn),
    effort: mayQueue ? onNetwork(effort, network) : effort,
    loads: loadsOf(config, loaded !== undefined && workloadOf(loaded, program) !== 'register'),
  };
}

function plansRegions(config: BenchConfig, network: NetworkLatency): boolean {
  const { placement = [], leader = [] } = config;
  const hasRegions = regionsOf(network).length > 0;
  const [flag] = flagArgs(config, ['placement', 'leader']);
  if (!hasRegions && flag !== undefined) throw new UsageError(message('bench-needs-regions', { flag }));
  if (!placement.includes(inTurnPlacement)) return hasRegions;
  if (placement.length + leader.length > 1)
    throw new UsageError(message('bench-placement-conflict', { placement: inTurnPlacement }));
  return false;
}

function withClientsEverywhere(network: NetworkLatency): NetworkLatency {
  const regions = [...regionsOf(network)].sort();
  const share = Number((1 / regions.length).toPrecision(12));
  return { ...network, regions, clients: regions.map((region) => ({ region, share })) };
}

function readShareIn(mix: string): number {
  if (!/\d/.test(mix)) return choose('mix', mixes, mix).readShare;
  const share = shareIn(mix);
  if (share <= 1) return share;
  throw new UsageError(message('bench-bad-mix', { mix: quoted(mix) }));
}

function loadsOf(config: BenchConfig, isCustom: boolean): BenchSetup['loads'] {
  if (isCustom && config.mix !== undefined) throw new UsageError(message('bench-mix-of-own-test'));
  const readShare = readShareIn(config.mix ?? 'half');
  const { name: keys } = choose('key distribution', keyChoices, config.keys ?? 'uniform');
  const others = (isCustom ? [{ readShare }] : mixes)
    .flatMap((mix) => keyChoices.map(({ name }) => ({ readShare: mix.readShare, keys: name })))
    .filter((load) => load.readShare !== readShare || load.keys !== keys);
  const hasRareKind = rarerShareOf({ readShare }) < rareShares[config.sim ? 'sim' : 'real'];
  const even = hasRareKind ? [{ readShare: evenReadShare, keys }] : [];
  const loads = [{ readShare, keys }, ...(config.full ? others : even)];
  return loads.map((load) => ({ ...load, ...(isCustom && { isCustom }) }));
}

/** For the quorum model alone, the default is to sweep r and w. */
export function defaultSweeps(config: BenchConfig): readonly string[] {
  const { model = defaultModel, compare, submission, system, sweep } = config;
  if (sweep.length > 0 || model !== defaultModel || (compare ?? submission ?? system) !== undefined)
    return [];
  return ['r', 'w'].filter((name) => !isFixed(config, name)).map((name) => `${name}=1..n`);
}

/** `--nodes 3,5` is a sweep too, but one that leaves the default grids in place. */
export function sizeSweeps({ nodes }: BenchConfig): readonly string[] {
  return typeof nodes === 'string' ? [`nodes=${nodes}`] : [];
}

/** The sweeps that the user did not give. A simulated program gets the quorum model's, if it takes both sizes and neither is fixed. */
export function gridOf({ config, program }: BenchSetup): readonly string[] {
  if (program === undefined || !takesQuorumSizes(program)) return defaultSweeps(config);
  const { submission: _, ...others } = config;
  const grid = defaultSweeps(others);
  return grid.length === 2 && config.model === undefined ? grid : [];
}

export function isFixed({ set }: BenchConfig, option: string): boolean {
  return set.some((pair) => pair.startsWith(`${option}=`));
}

/** Reads and writes, unless a user's test brings its own operations, or `sim` would send the simulated `program` no writes. */
function workloadOf({ model }: SystemUnderTest, program: SystemUnderTest | undefined): string {
  if (model.workloads[0] === 'custom') return 'custom';
  if (program === undefined) return 'register';
  const { workload } = planRun(program, { ...program.settings, seed: 0 }, simRuntime);
  return workload.needs.some((actions) => actions.includes('write')) ? 'register' : workload.name;
}

export function systemOf(setup: BenchSetup, subject: BenchSubject): BenchSystem {
  const { config, targets, effort } = setup;
  const { placement, options } = subject;
  const { open } = choose('model', targets, subject.model);
  const target = open({});
  const isInTurn = config.placement?.includes(inTurnPlacement) === true;
  if (isInTurn && hasRegionalLevel(options)) throw new UsageError(message('bench-regions-unknown'));
  const network = placement ? withPlacement(setup.network, placement) : setup.network;
  const derived = target.isSimulatable ? derivedOptions(target.model, options, roundTripOf(network)) : {};
  const leading = placement && target.isSimulatable ? protocols.get(target.model.name)?.firstLeads : {};
  const set = Object.entries({ ...leading, ...derived, ...options }).map(
    ([name, value]) => `${name}=${value}`,
  );
  const workload = workloadOf(target, setup.program);
  // A user's test may request partitions, which are not possible on the loopback interface.
  const runtime = setup.program !== undefined && target.isSimulatable !== true ? simRuntime : processRuntime;
  const faults = target.model.faultsDefault?.filter((fault) =>
    applicableFaults(target, optionsForWorkload(target.model, set, workload), runtime).includes(fault),
  );
  const faultSeconds = Math.max(effort.real.faultSeconds, setup.usesNamespaces ? databaseFaultSeconds : 0);
  // Lost writes are not counted for a test's own operations, so its run with faults has to last through a failover.
  const needsWholeRun = setup.usesNamespaces && workload === 'custom';
  const opened = open({
    workload,
    set,
    nodes: subject.nodes,
    seed: config.seed,
    concurrency: 10,
    ...(isInTurn && { ignoresRegions: true }),
    ...(!needsWholeRun && { timeLimit: faultSeconds, faultInterval: faultSeconds / 4 }),
    ...(faults && { faults: faults.join(',') || 'none' }),
    ...(!isOnLoopback({ network }) && { latency: network.name }),
  });
  return { ...planRun(opened, opened.settings, runtime), subject, network, derived };
}
