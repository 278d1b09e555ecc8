/** Answers whether a system claims to survive a fault, for a planned run and a stored one alike. */
import type { RunConfig } from '../contract/config.ts';
import type { SystemDescription } from '../contract/systemDescription.ts';
import { faultsOf } from './index.ts';
import { isCoveredBy } from './triggered.ts';

export interface Claimant {
  readonly config: Pick<RunConfig, 'system'>;
  readonly description: Pick<SystemDescription, 'survives' | 'customFaults'>;
}

/** The names of the faults that it is stated to survive. */
export function faultsSurvived({ survives, customFaults }: Claimant['description']): readonly string[] {
  return [...faultsOf(...(survives.value ?? [])), ...customFaults];
}

export function claimsToSurvive({ config, description }: Claimant, fault: string): boolean {
  // A database or a user's test rejects the faults that do not apply to it.
  if (config.system !== undefined || description.survives.basis === 'unknown') return true;
  return isCoveredBy(faultsSurvived(description), fault);
}

/** Whether the system has to recover from the run's faults. */
export function claimsToSurviveAll(run: Claimant & { readonly config: Pick<RunConfig, 'faults'> }): boolean {
  return run.config.faults.every((fault) => claimsToSurvive(run, fault));
}
