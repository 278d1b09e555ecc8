/** From the config of a benchmark to what is measured, and how each subject is run. Throws UsageError. */
import { models } from '../../../nodes/index.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { BenchResults, LoadResults, Subject } from '../../contract/bench.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Submission } from '../../contract/submission.ts';
import { subjectsOf, type SubjectSelection } from './subjects.ts';
import { parseSweeps, type Sweep } from './sweep.ts';
import type { System } from '../system.ts';
import { networkNamed } from '../../latency/networks.ts';
import { readSubmission } from '../../targets/submission/manifest.ts';
import type { BenchConfig } from '../config.ts';
import { choose } from '../../contract/choice.ts';
import { planRun, type Plan } from '../../engine/plan.ts';
import { submissionTarget } from '../../targets/submission/target.ts';
import { referenceTarget } from '../../targets/reference/target.ts';

export interface BenchPlan {
  readonly config: BenchConfig;
  readonly subjects: readonly Subject[];
  readonly skipped: SubjectSelection['skipped'];
  readonly network: BenchResults['network'];
  /** The first one is the headline. */
  readonly loads: readonly Pick<LoadResults, 'readShare' | 'keys'>[];
  /** On real processes each load is run so often by each subject. */
  readonly pairs: number;
  readonly modes: { readonly sim: boolean; readonly real: boolean };
  /** One of the subjects, or several with different options; their model has its name. */
  readonly submission: Submission | null;
}

export const mixes = [
  { name: 'half', readShare: 0.5 },
  { name: 'mostly-reads', readShare: 0.95 },
] as const;
export const keyChoices = [{ name: 'uniform' }, { name: 'zipfian' }] as const;
/** Quorum sizes weigh more on it than the noise of a processor, and writes spread slowly enough for stale reads. */
export const defaultNetwork = 'lnkd-disk';
const defaultModel = 'quorum';

/** With eight pairs six comparisons can all be significant. */
const defaultPairs = 8;
const fullPairs = 12;

/** A run with faults that decides whether a subject keeps its claim. */
const faultRunSeconds = 8;

export function planBench(config: BenchConfig): BenchPlan {
  if (config.sim && config.real)
    throw new UsageError('--sim and --real each mean this one alone: leave out both to have both');
  const submission = config.submission === undefined ? null : readSubmission(config.submission, models);
  if (submission !== null && config.sim)
    throw new UsageError(
      '--submission and --sim exclude each other: virtual time knows reference models alone',
    );
  const network = networkNamed(config.latency ?? defaultNetwork);
  const mix = choose('mix', mixes, config.mix ?? 'half');
  const keys = choose('choice of keys', keyChoices, config.keys ?? 'uniform');
  const first = { readShare: mix.readShare, keys: keys.name };
  const others = mixes.flatMap(({ readShare }) => keyChoices.map(({ name }) => ({ readShare, keys: name })));
  const chosen = chosenModels(config);
  if (chosen.some(({ name }) => name === submission?.manifest.name))
    throw new UsageError(
      `the submission has the name of the model ${submission?.manifest.name}, beside which it is to be measured: give it another one`,
    );
  const { subjects, skipped } = subjectsOf({
    models: [...(submission === null ? [] : [modelNamed(submission)]), ...chosen],
    others: models,
    set: config.set,
    sweeps: sweepsOf(config),
    nodes: config.nodes ?? null,
    whyNot: (subject) => whyNot(subject, { submission, network }),
  });
  const isDefaultSweep = sweepsOf(config).length > config.sweep.length;
  return {
    config,
    // The whole plane would take half an hour on real processes.
    subjects: config.real && isDefaultSweep ? subjects.filter(isRepresentative) : subjects,
    skipped,
    network,
    loads: config.full
      ? [first, ...others.filter((load) => load.readShare !== first.readShare || load.keys !== first.keys)]
      : [first],
    pairs: config.full ? fullPairs : defaultPairs,
    modes: { sim: config.real !== true && submission === null, real: config.sim !== true },
    submission,
  };
}

/** The model that a submission follows, under the name of the submission. */
function modelNamed(submission: Submission): NodeModel {
  return { ...submissionTarget(submission).model, name: submission.manifest.name };
}

/** A submission may stand alone, or beside reference models. */
function chosenModels({ model, compare, submission }: BenchConfig): readonly NodeModel[] {
  if (model !== undefined && compare !== undefined)
    throw new UsageError('--model and --compare exclude each other: put all models into --compare');
  if (submission !== undefined && model === undefined && compare === undefined) return [];
  const names = (compare ?? model ?? defaultModel).split(',').map((name) => name.trim());
  if (names.length > 1 && names.includes(''))
    throw new UsageError(
      `'${names.join(',')}' has a comma too many: between models stands one, as in raft,quorum`,
    );
  return [...new Set(names)].map((name) => choose('model', models, name));
}

/** Without a sweep a single quorum store shows its whole plane, r × w. */
function sweepsOf({ model = defaultModel, compare, submission, set, sweep }: BenchConfig): readonly Sweep[] {
  const isPlain = compare === undefined && submission === undefined && model === defaultModel;
  if (sweep.length > 0 || !isPlain) return parseSweeps(sweep);
  const isFixed = (name: string): boolean => set.some((pair) => pair.startsWith(`${name}=`));
  return parseSweeps(['r', 'w'].filter((name) => !isFixed(name)).map((name) => `${name}=1..n`));
}

/** Of a plane r × w: one replica each, majorities, and writes to all for the sake of reads. */
function isRepresentative({ nodes, options, swept }: Subject): boolean {
  const n = Number(options['n'] ?? nodes);
  const [r, w] = [Number(swept['r'] ?? options['r']), Number(swept['w'] ?? options['w'])];
  const majority = Math.floor(n / 2) + 1;
  return (r === w && (r === 1 || r === majority)) || (r === 1 && w === n);
}

/** Reads and writes of registers are what is measured. */
const workload = 'register';

type Setting = Pick<BenchPlan, 'submission' | 'network'>;

function whyNot(subject: Subject, setting: Setting): string | null {
  try {
    runOf(subject, setting, 0);
    return null;
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}

function runOf(
  { model, nodes, options }: Subject,
  { submission, network }: Setting,
  seed: number,
): Plan<NodeModel> {
  const isSubmitted = submission !== null && model === submission.manifest.name;
  const flags = {
    nodes,
    set: Object.entries(options).map(([name, value]) => `${name}=${value}`),
    workload,
    latency: network.name,
    concurrency: 10,
    timeLimit: faultRunSeconds,
    faultInterval: 2,
    seed,
    network: 'links',
  };
  return planRun(isSubmitted ? submissionTarget(submission, flags) : referenceTarget({ ...flags, model }));
}

/** The subject with all it takes to run it. */
export function systemOf(plan: BenchPlan, subject: Subject): System {
  return { ...runOf(subject, plan, plan.config.seed), subject, network: plan.network };
}
