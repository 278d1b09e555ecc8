/** Clock faults for black-box programs. Unlike the reference nodes, they need libfaketime. */
import type { OptionValues, System } from '../contract/system.ts';
import { UsageError } from '../contract/exit.ts';
import { faultsOf, survivedBy } from '../faults/index.ts';
import { missingForFaketime } from '../runtime/process/faketime.ts';

export function movesClocks(faults: readonly string[]): boolean {
  return faultsOf('clocks').some((fault) => faults.includes(fault));
}

/** The faults that the model survives, without clock faults if this machine cannot inject them. */
export function injectableSurvivedFaults(model: System, options: OptionValues): readonly string[] {
  const survived = survivedBy(model, options);
  return missingForFaketime().length === 0 ? survived : survived.filter((fault) => !movesClocks([fault]));
}

export function requireFaketime(faults: readonly string[], name: string): void {
  const missing = missingForFaketime();
  if (movesClocks(faults) && missing.length > 0)
    throw new UsageError(`the clock fault needs ${missing.join(', ')} to shift the clocks of ${name}`);
}
