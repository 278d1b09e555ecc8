/** Answers whether a system claims to survive a fault, for a planned run and a stored one alike. */
import type { MaelstromProgram, RunConfig } from '../contract/config.ts';
import type { FaultKind, System } from '../contract/system.ts';
import { faultsOf, survivedBy } from './index.ts';
import { isCoveredBy } from './triggered.ts';

export interface Claimant {
  readonly config: Pick<RunConfig, 'options' | 'system' | 'maelstrom'>;
  /** The system's definition. A run folder does not hold that of a database, a user's test or a Maelstrom program. */
  readonly model?: Pick<System, 'survives' | 'customFaults'> | undefined;
}

export function claimsToSurvive({ config, model }: Claimant, fault: string): boolean {
  // A database or a user's test rejects the faults that do not apply to it.
  if (config.system !== undefined) return true;
  if (model !== undefined) return isCoveredBy(survivedBy(model, config.options), fault);
  if (config.maelstrom === undefined) return true;
  return isCoveredBy(faultsOf(...maelstromSurvives(config.maelstrom)), fault);
}

/** Whether the system has to recover from the run's faults. */
export function claimsToSurviveAll(run: Claimant & { readonly config: Pick<RunConfig, 'faults'> }): boolean {
  return run.config.faults.every((fault) => claimsToSurvive(run, fault));
}

export type Durability = Pick<MaelstromProgram, 'isDurable' | 'survivesPowerLoss'>;

/** What a Maelstrom program claims to survive. */
export function maelstromSurvives({ isDurable, survivesPowerLoss }: Durability): readonly FaultKind[] {
  const kinds: FaultKind[] = ['partitions', 'poor-links', 'pauses'];
  if (isDurable) kinds.push('crashes');
  if (survivesPowerLoss) kinds.push('disks');
  return kinds;
}
