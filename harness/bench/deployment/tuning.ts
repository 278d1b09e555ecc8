/** The options that follow from where a reference model's nodes are. */
import type { NetworkLatency } from '../../contract/latency.ts';
import type { OptionValues, System } from '../../contract/system.ts';
import { roundTripMs } from '../../latency/networks.ts';
import { levelOptions, protocols } from './protocols.ts';
import { lengthenedTimeouts, timeoutNames } from '../../latency/timeouts.ts';
import { regionsOption } from '../../targets/modelOptions.ts';

/** Tells the nodes their regions, if the `given` options make them matter. */
export function regionOptions(model: System, given: OptionValues, places: readonly string[]): OptionValues {
  const hasRing = Number(given['n']) < places.length;
  if (model.name !== 'quorum' || places.length === 0 || !(hasRing || hasRegionalLevel(given))) return {};
  return { regions: regionsOption({ places }, places.length) };
}

export function hasRegionalLevel(options: OptionValues): boolean {
  return levelOptions.some((name) => /^(?:LOCAL|EACH)_/.test(String(options[name])));
}

/**
 * Makes n1 the first leader, and lengthens timeouts that are too short for the distances, as an operator would. If the
 * user has `given` one of them, all are left alone, because they depend on each other.
 */
export function tunedOptions(model: System, given: OptionValues, network: NetworkLatency): OptionValues {
  const { firstLeads = {} } = protocols.get(model.name) ?? {};
  if (timeoutNames(model.name).some((name) => name in given)) return firstLeads;
  const { places } = network;
  const longestMs = Math.max(...places.flatMap((from) => places.map((to) => roundTripMs(network, from, to))));
  const defaults = Object.fromEntries(model.options.map((option) => [option.name, option.default]));
  return { ...firstLeads, ...lengthenedTimeouts(model.name, defaults, longestMs) };
}
