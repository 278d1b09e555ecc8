/** The options that follow from where a reference model's nodes are. */
import type { OptionValues, System } from '../../contract/system.ts';
import { levelOptions } from './protocols.ts';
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
