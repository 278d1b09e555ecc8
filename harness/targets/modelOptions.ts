/** Validates `--model`, `--set` and `--bug`, the same way for every command. All functions throw UsageError. */
import type { Prng } from '../base/prng.ts';
import { models } from '../../nodes/index.ts';
import type { NodeModel } from '../../nodes/kernel/model.ts';
import { message, phraseOfError } from '../contract/messages/index.ts';
import type { OptionValues, System } from '../contract/system.ts';
import { OptionsError, parseOptions } from '../contract/options.ts';
import { plantableBugs } from '../../nodes/kernel/processConfig.ts';
import { choose, namesOf } from '../text/choice.ts';
import { UsageError } from '../contract/exit.ts';
import type { ModelSettings } from '../contract/runOptions.ts';
import { nodeIds } from '../base/ids.ts';
import type { NetworkLatency } from '../contract/latency.ts';
import { networkNamed, placeOf, regionsOf } from '../latency/networks.ts';

export interface ChosenModel {
  readonly model: NodeModel;
  readonly options: OptionValues;
  readonly bug: string | null;
}

export function chosenModel(settings: ModelSettings, candidates: readonly NodeModel[] = models): ChosenModel {
  const model = modelIn(settings, candidates);
  const options = optionsOf(model, settings.set ?? []);
  return { model, options, bug: chosenBug(model, options, settings.bug) };
}

export function modelIn({ model }: ModelSettings, candidates: readonly NodeModel[] = models): NodeModel {
  if (model === undefined) throw new UsageError(message('cli.no-model', { models: namesOf(candidates) }));
  return choose('model', candidates, model);
}

export function chosenBug(model: NodeModel, options: OptionValues, name: string | undefined): string | null {
  if (name === undefined) return null;
  const { name: bug } = choose(`${model.name} bug`, plantableBugs(model), name);
  const isNodeBug = model.bugs.some((one) => one.name === bug);
  if (!isNodeBug && !model.front?.of(options)) throw new UsageError(message('proxy-bug', { bug }));
  return bug;
}

/** Resolves the options that depend on the cluster size, such as quorums. */
export function sizedFor(model: System, options: OptionValues, nodes: number): OptionValues {
  return withUsageErrors(() => model.sized?.(options, nodes) ?? options);
}

/** Tells a model that asks for them the regions of its nodes on the network `latency`, unless the user has set them. */
export function withRegions(
  model: System,
  options: OptionValues,
  nodes: number,
  latency: string | undefined,
): OptionValues {
  const asks = model.options.some(({ name, isDeployment }) => name === 'regions' && isDeployment === true);
  if (!asks || latency === undefined) return options;
  const network = networkNamed(latency);
  return regionsOf(network).length === 0 ? options : { regions: regionsOption(network, nodes), ...options };
}

/** The value of the option `regions`. Commas within a name are percent-encoded. */
export function regionsOption(network: Pick<NetworkLatency, 'places'>, nodes: number): string {
  return nodeIds(nodes)
    .map((node) => placeOf(network, node).replace(/[%,]/g, encodeURIComponent))
    .join(',');
}

/** Parses the user's options. Unset options default to the values that the workload needs. */
export function optionsForWorkload(model: System, set: readonly string[], workload: string): OptionValues {
  const given = new Set(set.map(optionName));
  const needed = Object.entries(model.defaultsFor?.(workload) ?? {}).filter(([name]) => !given.has(name));
  return { ...optionsOf(model, set), ...Object.fromEntries(needed) };
}

/** The name in a `name=value` pair. */
export function optionName(pair: string): string {
  return pair.slice(0, pair.indexOf('='));
}

function optionsOf(model: System, pairs: readonly string[]): OptionValues {
  return withUsageErrors(() => parseOptions(model, pairs));
}

function withUsageErrors(options: () => OptionValues): OptionValues {
  try {
    return options();
  } catch (error) {
    throw error instanceof OptionsError ? new UsageError(phraseOfError(error)) : error;
  }
}

/** Random values, as `name=value`, for the options that a reference model allows to vary and that nothing else sets. */
export function randomOptions(
  model: System,
  { workload, set = [] }: { readonly workload: string; readonly set?: readonly string[] },
  prng: Prng,
): readonly string[] {
  const needed = Object.keys(model.defaultsFor?.(workload) ?? {});
  const fixed = new Set([...needed, ...set.map(optionName)]);
  return model.options.flatMap(({ name, default: standard, vary }) => {
    // Drawn even if it is fixed, so that setting one option does not change the others.
    const value = vary && prng.pick([standard, ...vary]);
    return value === undefined || fixed.has(name) ? [] : [`${name}=${value}`];
  });
}
