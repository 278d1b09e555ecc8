/** Turns the configuration of a benchmark into its subjects and loads. Throws UsageError. */
import { models } from '../../../nodes/index.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { BenchResults, LoadResults, Mode, Subject } from '../../contract/bench.ts';
import { choose } from '../../contract/choice.ts';
import { UsageError } from '../../contract/exit.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import { planRun } from '../../engine/plan.ts';
import { networkNamed } from '../../latency/networks.ts';
import { referenceTarget } from '../../targets/reference/target.ts';
import { readSubmission } from '../../targets/submission/manifest.ts';
import { submissionTarget } from '../../targets/submission/target.ts';
import type { SystemUnderTest } from '../../targets/systemUnderTest.ts';
import type { BenchConfig } from '../config.ts';
import type { System } from '../system.ts';
import { subjectsOf, type SubjectSelection } from './subjects.ts';
import { parseSweeps, type Sweep } from './sweep.ts';

export interface BenchPlan extends SubjectSelection {
  readonly config: BenchConfig;
  readonly targets: readonly NamedTarget[];
  readonly network: BenchResults['network'];
  /** The first is the primary load, on which recommendations and thresholds are based. */
  readonly loads: readonly Pick<LoadResults, 'readShare' | 'keys'>[];
  /** How many times each subject runs each load on real processes. */
  readonly pairs: number;
  readonly modes: Readonly<Record<Mode, boolean>>;
}

/** One system under test. A sweep makes several subjects of it, whose `model` is this name. */
interface NamedTarget {
  readonly name: string;
  readonly open: (settings: RunSettings) => SystemUnderTest<NodeModel>;
}

export const mixes = [
  { name: 'half', readShare: 0.5 },
  { name: 'mostly-reads', readShare: 0.95 },
] as const;
export const keyChoices = [{ name: 'uniform' }, { name: 'zipfian' }] as const;
/** On this network, quorum sizes matter more than CPU noise, and writes replicate slowly enough to cause stale reads. */
export const defaultNetwork = 'lnkd-disk';
const defaultModel = 'quorum';

/** Eight pairs are the fewest with which six comparisons can all be significant. */
const defaultPairs = 8;
const fullPairs = 12;

/** The run with faults that checks a subject's claimed guarantee. */
const faultRun = { workload: 'register', concurrency: 10, timeLimit: 8, faultInterval: 2 } as const;

export function planBench(config: BenchConfig): BenchPlan {
  if (config.sim && config.real)
    throw new UsageError('--sim and --real cannot be used together. To measure both ways, omit both');
  const targets = targetsOf(config);
  const realOnly = targets.find(({ open }) => open({}).isSimulatable !== true);
  if (realOnly !== undefined && config.sim)
    throw new UsageError(`${realOnly.name} cannot run in virtual time: omit --sim`);
  const network = networkNamed(config.latency ?? defaultNetwork);
  const { readShare } = choose('mix', mixes, config.mix ?? 'half');
  const { name: keys } = choose('key distribution', keyChoices, config.keys ?? 'uniform');
  const otherLoads = mixes
    .flatMap((mix) => keyChoices.map(({ name }) => ({ readShare: mix.readShare, keys: name })))
    .filter((load) => load.readShare !== readShare || load.keys !== keys);
  const sweeps = sweepsOf(config);
  const { subjects, skipped } = subjectsOf({
    models: targets.map(({ name, open }) => ({ ...open({}).model, name })),
    others: models,
    set: config.set,
    sweeps,
    nodes: config.nodes ?? null,
    whyNot: (subject) => whyNot({ config, targets, network }, subject),
  });
  const isDefaultSweep = sweeps.length > config.sweep.length;
  return {
    config,
    targets,
    // All combinations of r and w would take half an hour on real processes.
    subjects: config.real && isDefaultSweep ? subjects.filter(isRepresentative) : subjects,
    skipped,
    network,
    loads: [{ readShare, keys }, ...(config.full ? otherLoads : [])],
    pairs: config.full ? fullPairs : defaultPairs,
    modes: { sim: config.real !== true && realOnly === undefined, real: config.sim !== true },
  };
}

/** The submission, if there is one, and then the reference models. */
function targetsOf(config: BenchConfig): readonly NamedTarget[] {
  const references = modelNamesOf(config).map((name): NamedTarget => ({
    name,
    open: (settings) => referenceTarget({ ...settings, model: name }),
  }));
  if (config.submission === undefined) return references;
  const submission = readSubmission(config.submission, models);
  const { name, client } = submission.manifest;
  if (client !== undefined)
    throw new UsageError(`${name} uses a client adapter, which bench does not support`);
  if (references.some((reference) => reference.name === name))
    throw new UsageError(
      `the submission has the same name as the model ${name}: rename it in submission.json`,
    );
  return [{ name, open: (settings) => submissionTarget(submission, settings) }, ...references];
}

function modelNamesOf({ model, compare, submission }: BenchConfig): readonly string[] {
  if (model !== undefined && compare !== undefined)
    throw new UsageError('--model and --compare cannot be used together: list all models in --compare');
  const list = compare ?? model ?? (submission === undefined ? defaultModel : undefined);
  const names = list?.split(',').map((name) => name.trim()) ?? [];
  if (names.length > 1 && names.includes(''))
    throw new UsageError(`'${list}' has an extra comma. Example: raft,quorum`);
  return [...new Set(names)].map((name) => choose('model', models, name).name);
}

/** For the quorum model alone, the default is to sweep r and w. */
function sweepsOf({ model = defaultModel, compare, submission, set, sweep }: BenchConfig): readonly Sweep[] {
  const isQuorumAlone = compare === undefined && submission === undefined && model === defaultModel;
  if (sweep.length > 0 || !isQuorumAlone) return parseSweeps(sweep);
  const isFixed = (name: string): boolean => set.some((pair) => pair.startsWith(`${name}=`));
  return parseSweeps(['r', 'w'].filter((name) => !isFixed(name)).map((name) => `${name}=1..n`));
}

/** Read one and write one, majority quorums, or read one and write all. */
function isRepresentative({ nodes, options, swept }: Subject): boolean {
  const n = Number(options['n'] ?? nodes);
  const [r, w] = [Number(swept['r'] ?? options['r']), Number(swept['w'] ?? options['w'])];
  const majority = Math.floor(n / 2) + 1;
  return (r === w && (r === 1 || r === majority)) || (r === 1 && w === n);
}

type SystemContext = Pick<BenchPlan, 'config' | 'targets' | 'network'>;

function whyNot(context: SystemContext, subject: Subject): string | null {
  try {
    systemOf(context, subject);
    return null;
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}

export function systemOf({ config, targets, network }: SystemContext, subject: Subject): System {
  const target = choose('model', targets, subject.model).open({
    ...faultRun,
    nodes: subject.nodes,
    set: Object.entries(subject.options).map(([name, value]) => `${name}=${value}`),
    latency: network.name,
    seed: config.seed,
  });
  return { ...planRun(target), subject, network };
}
