/** Turns the configuration of a benchmark into its subjects and loads. Throws UsageError. */
import { models } from '../../../nodes/index.ts';
import type { BenchResults, LoadResults, Mode, BenchSubject } from '../../contract/bench.ts';
import { oneRoundOptions } from '../../../reports/bench/findings.ts';
import { choose } from '../../text/choice.ts';
import { UsageError } from '../../contract/exit.ts';
import { planRun } from '../../engine/plan.ts';
import { withClients } from '../../latency/clients.ts';
import { networkNamed } from '../../latency/networks.ts';
import { optionsForWorkload } from '../../targets/modelOptions.ts';
import type { SystemUnderTest } from '../../targets/systemUnderTest.ts';
import type { BenchConfig } from '../config.ts';
import type { BenchSystem } from '../system.ts';
import { longEffort, shortEffort, type Effort } from './effort.ts';
import { shortlistSize } from './shortlist.ts';
import { subjectsOf, type SubjectSelection } from './subjects.ts';
import { parseSweeps } from './sweep.ts';
import { defaultModel, targetsOf, type NamedTarget } from './targets.ts';
import { applicableFaults } from '../../engine/faultChoice.ts';
import { processRuntime } from '../../runtime/process/abilities.ts';

export interface BenchPlan extends SubjectSelection {
  readonly config: BenchConfig;
  readonly targets: readonly NamedTarget[];
  readonly network: BenchResults['network'];
  /** The first is the primary load, on which recommendations and thresholds are based. */
  readonly loads: readonly Pick<LoadResults, 'readShare' | 'keys' | 'isCustom'>[];
  readonly effort: Effort;
  /** How many times each subject runs each load on real processes. */
  readonly pairs: number;
  readonly modes: Readonly<Record<Mode, boolean>>;
}

export const mixes = [
  { name: 'half', readShare: 0.5 },
  { name: 'mostly-reads', readShare: 0.95 },
] as const;
export const keyChoices = [{ name: 'uniform' }, { name: 'zipfian' }] as const;
/** On this network, quorum sizes matter more than CPU noise, and writes replicate slowly enough to cause stale reads. */
export const defaultNetwork = 'lnkd-disk';
/** The nodes of a `--system` connect directly. */
const loopback = { name: 'loopback', places: ['this machine'], between: {} };
const fullPairs = 12;

/** `loaded` is the result of `loadTarget`. */
export function planBench(config: BenchConfig, loaded?: SystemUnderTest): BenchPlan {
  if (config.sim && config.real)
    throw new UsageError('--sim and --real cannot be used together. To measure both ways, omit both');
  const targets = targetsOf(config, loaded);
  const realOnly = targets.find(({ open }) => open({}).isSimulatable !== true);
  if (realOnly !== undefined && config.sim)
    throw new UsageError(`${realOnly.name} cannot run in virtual time: omit --sim`);
  const isSystem = config.system !== undefined;
  const isShort = (isSystem || defaultSweeps(config).length > 0) && !config.full && !config.isLegacy;
  const effort = isShort ? shortEffort : longEffort;
  const links = isSystem ? loopback : networkNamed(config.latency ?? defaultNetwork);
  const network = config.clientsIn === undefined ? links : withClients(links, config.clientsIn);
  const context = { config, targets, network, effort };
  const selection = selectSubjects(context);
  const sim = config.real !== true && realOnly === undefined;
  const onProcesses = sim ? shortlistSize(selection.subjects.length) : selection.subjects.length;
  // More than three subjects have more than three comparisons.
  const { rounds } = (onProcesses > 3 ? longEffort : effort).real;
  return {
    ...context,
    ...selection,
    loads: loadsOf(config, loaded !== undefined && workloadOf(loaded) !== 'register'),
    pairs: config.full ? fullPairs : rounds,
    modes: { sim, real: config.sim !== true },
  };
}

function loadsOf(config: BenchConfig, isCustom: boolean): BenchPlan['loads'] {
  if (isCustom && config.mix !== undefined)
    throw new UsageError('--mix does not apply to a test with its own operations: change its `generate`');
  const { readShare } = choose('mix', mixes, config.mix ?? 'half');
  const { name: keys } = choose('key distribution', keyChoices, config.keys ?? 'uniform');
  const others = (isCustom ? [{ readShare }] : mixes)
    .flatMap((mix) => keyChoices.map(({ name }) => ({ readShare: mix.readShare, keys: name })))
    .filter((load) => load.readShare !== readShare || load.keys !== keys);
  const loads = [{ readShare, keys }, ...(config.full ? others : [])];
  return loads.map((load) => ({ ...load, ...(isCustom && { isCustom }) }));
}

type SystemContext = Pick<BenchPlan, 'config' | 'targets' | 'network' | 'effort'>;

function selectSubjects(context: SystemContext): SubjectSelection {
  const { config, targets } = context;
  const grid = defaultSweeps(config);
  const select = (set: readonly string[]): SubjectSelection =>
    subjectsOf({
      models: targets.map(({ name, open }) => {
        const target = open({});
        return { ...target.model, name, requiredNodes: (options) => target.requiredNodes?.(options) };
      }),
      others: config.system === undefined ? models : [],
      set,
      sweeps: parseSweeps([...config.sweep, ...grid]),
      nodes: config.nodes ?? null,
      whyNot: (subject) => whyNot(context, subject),
    });
  const { subjects, skipped } = select(config.set);
  if (grid.length === 0) return { subjects, skipped };
  const isProtocolFixed =
    config.isLegacy || Object.keys(oneRoundOptions).some((name) => isFixed(config, name));
  const oneRound = isProtocolFixed
    ? []
    : select([...config.set, ...Object.entries(oneRoundOptions).map((pair) => pair.join('='))]).subjects.map(
        (subject) => ({ ...subject, name: subject.name.replace(' ', ' one-round ') }),
      );
  const all = [...oneRound, ...subjects];
  // All combinations of r and w would take too long on real processes.
  return { subjects: config.real ? all.filter(isRepresentative) : all, skipped };
}

/** For the quorum model alone, the default is to sweep r and w. */
export function defaultSweeps(config: BenchConfig): readonly string[] {
  const { model = defaultModel, compare, submission, system, sweep } = config;
  if (sweep.length > 0 || model !== defaultModel || (compare ?? submission ?? system) !== undefined)
    return [];
  return ['r', 'w'].filter((name) => !isFixed(config, name)).map((name) => `${name}=1..n`);
}

function isFixed({ set }: BenchConfig, option: string): boolean {
  return set.some((pair) => pair.startsWith(`${option}=`));
}

/** Read one and write one, majority quorums, or read one and write all. */
function isRepresentative({ nodes, options, swept }: BenchSubject): boolean {
  const n = Number(options['n'] ?? nodes);
  const [r, w] = [Number(swept['r'] ?? options['r']), Number(swept['w'] ?? options['w'])];
  const majority = Math.floor(n / 2) + 1;
  return (r === w && (r === 1 || r === majority)) || (r === 1 && w === n);
}

function whyNot(context: SystemContext, subject: BenchSubject): string | null {
  try {
    systemOf(context, subject);
    return null;
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}

/** Reads and writes, unless a user's test brings its own operations. */
function workloadOf({ model }: SystemUnderTest): string {
  return model.workloads[0] === 'custom' ? 'custom' : 'register';
}

export function systemOf(
  { config, targets, network, effort }: SystemContext,
  subject: BenchSubject,
): BenchSystem {
  const { open } = choose('model', targets, subject.model);
  const target = open({});
  const set = Object.entries(subject.options).map(([name, value]) => `${name}=${value}`);
  const workload = workloadOf(target);
  // A user's test may request partitions, which are not possible on the loopback interface.
  const faults = target.model.faultsDefault?.filter((fault) =>
    applicableFaults(target, optionsForWorkload(target.model, set, workload), processRuntime).includes(fault),
  );
  const plan = planRun(
    open({
      ...{ workload, set, nodes: subject.nodes, seed: config.seed, concurrency: 10 },
      timeLimit: effort.real.faultSeconds,
      faultInterval: effort.real.faultSeconds / 4,
      ...(faults && { faults: faults.join(',') || 'none' }),
      ...(config.system === undefined && { latency: network.name }),
    }),
  );
  return { ...plan, subject, network };
}
