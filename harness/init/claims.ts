/** Describes what a manifest claims, from the claim that its runs will check. Pure. */
import { modelNamed } from '../../nodes/index.ts';
import { en } from '../../reports/story/en.ts';
import { workloadNamed } from '../../workloads/index.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { defaultOptions } from '../contract/options.ts';
import type { Manifest } from '../contract/submission.ts';
import { claimCheckers } from '../results/claimCheckers.ts';
import { isProxied, modelOf } from '../targets/submission/asModel.ts';
import { implies, strongest } from '../verdict/levels.ts';

/** The models that `init` offers, strongest first. */
export const offeredModels: readonly string[] = [
  'raft',
  'leader-follower',
  'quorum',
  'causal',
  'eventual',
  'crdt',
];

/** The guarantees that a run of the model's default workload checks. */
function levelsOf(manifest: Manifest): readonly Guarantee[] {
  const model = modelOf(manifest, modelNamed(manifest.model)!);
  const workload = workloadNamed(model.workloads[0]!)!;
  const options = { ...defaultOptions(model), ...model.defaultsFor?.(workload.name) };
  const claim = model.claim(model.sized?.(options, model.nodesDefault) ?? options);
  const { levels } = claimCheckers(workload, claim, null);
  // For operations on single keys, the two are the same.
  return levels.includes('linearizable') ? levels.filter((level) => level !== 'strict-serializable') : levels;
}

const defined = (level: Guarantee): string => `${level}: ${en.guarantees[level]}`;

/** In one line, what `--model` makes a manifest claim. */
export function promiseOf(model: string, manifest: Manifest = { name: model, model, run: [] }): string {
  const { options: _options, ...rest } = manifest;
  const levels = strongest(levelsOf({ ...rest, model }));
  return levels.length === 1 ? defined(levels[0]!) : levels.join(', ');
}

/** If `init` chose the model, the notes also say how to claim more or less. */
export function claimNotes(manifest: Manifest, isChosen: boolean): readonly string[] {
  const { model } = manifest;
  const levels = levelsOf(manifest);
  const isFresh = levels.some((level) => implies(level, 'regular'));
  const readers = isProxied(manifest) ? 'through the proxy' : 'at every node';
  const staleness = isFresh
    ? 'and none may be stale: a node that lags must forward or reject them'
    : 'and may be stale';
  const claim = [
    `"model" is ${model}. Reads are made ${readers}, ${staleness}. Runs check:`,
    ...levels.map((level) => `  ${defined(level)}`),
  ];
  if (!isChosen) return claim;
  if (isFresh) return [...claim, 'to claim less, pass --model'];
  const stronger =
    model === 'eventual' ? offeredModels.slice(0, offeredModels.indexOf(model)).reverse() : [model];
  return [
    ...claim,
    `if your program promises more for reads ${readers}, run init again with --force and:`,
    ...stronger.map((name) => `  --model ${name}: ${promiseOf(name, manifest)}`),
  ];
}
