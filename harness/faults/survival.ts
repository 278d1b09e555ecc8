/** Answers whether a system claims to survive a fault, for a planned run and a stored one alike. */
import type { RunConfig } from '../contract/config.ts';
import type { SystemDescription } from '../contract/systemDescription.ts';
import { faultsOf } from './index.ts';
import { isCoveredBy } from './triggered.ts';

export interface Claimant {
  readonly config: Pick<RunConfig, 'system'>;
  readonly description: Pick<SystemDescription, 'survives' | 'customFaults'>;
}

export function claimsToSurvive({ config, description }: Claimant, fault: string): boolean {
  const { survives, customFaults } = description;
  // A database or a user's test rejects the faults that do not apply to it.
  if (config.system !== undefined || survives.value === undefined) return true;
  return isCoveredBy([...faultsOf(...survives.value), ...customFaults], fault);
}

/** Whether the system has to recover from the run's faults. */
export function claimsToSurviveAll(run: Claimant & { readonly config: Pick<RunConfig, 'faults'> }): boolean {
  return run.config.faults.every((fault) => claimsToSurvive(run, fault));
}
