/** Describes what a manifest claims, from the claim that its runs will check. Pure. */
import { modelNamed } from '../../nodes/index.ts';
import { languages } from '../../reports/story/languages.ts';
import { workloadNamed } from '../../workloads/index.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { defaultOptions } from '../contract/options.ts';
import type { Manifest } from '../contract/submission.ts';
import { claimCheckers } from '../results/claimCheckers.ts';
import { isProxied, modelOf } from '../targets/submission/asModel.ts';
import { implies, strongest } from '../verdict/levels.ts';
import type { Language } from '../contract/language.ts';
import { message, type Phrase } from '../contract/messages/index.ts';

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

function defined(level: Guarantee, language: Language): string {
  return `${level}: ${languages[language].guarantees[level]}`;
}

/** In one line, what `--model` makes a manifest claim. */
export function promiseOf(
  model: string,
  language: Language,
  manifest: Manifest = { name: model, model, run: [] },
): string {
  const { options: _options, ...rest } = manifest;
  const levels = strongest(levelsOf({ ...rest, model }));
  // One definition fills the line.
  return levels.map((level, at) => (at === 0 ? defined(level, language) : level)).join('; ');
}

/** If `init` chose the model, the notes also say how to claim more or less. */
export function claimNotes(manifest: Manifest, isChosen: boolean, language: Language): readonly Phrase[] {
  const { model } = manifest;
  const levels = levelsOf(manifest);
  const isFresh = levels.some((level) => implies(level, 'regular'));
  const direct = manifest.clients === 'leader' ? 'init.at-first' : 'init.at-every-node';
  const readers = message(isProxied(manifest) ? 'init.through-proxy' : direct);
  const claim = [
    message(isFresh ? 'init.fresh-claim' : 'init.stale-claim', { model, readers }),
    ...levels.map((level) => `  ${defined(level, language)}`),
  ];
  // No other model has a counter.
  if (!isChosen || model === 'crdt') return claim;
  if (isFresh) return [...claim, message('init.claim-less')];
  const stronger =
    model === 'eventual' ? offeredModels.slice(0, offeredModels.indexOf(model)).reverse() : [model];
  return [
    ...claim,
    model !== 'eventual' && manifest.options !== undefined
      ? message('init.claim-weakened', { model, readers })
      : message('init.claim-more', { readers }),
    ...stronger.map((name) => `  --model ${name}: ${promiseOf(name, language, manifest)}`),
  ];
}
