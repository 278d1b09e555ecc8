import type { ApiProfile } from '../../../harness/contract/apiProfile.ts';
import type { Claim } from '../../../harness/contract/claim.ts';
import type { SystemConfig } from '../../../harness/contract/config.ts';
import {
  describeSystem,
  type Definition,
  type SystemDescription,
} from '../../../harness/contract/systemDescription.ts';

export interface Undescribed {
  readonly config: SystemConfig;
  readonly model?: Definition | undefined;
  /** Replaces that of the model. */
  readonly claim?: Claim | undefined;
  readonly profile?: ApiProfile | undefined;
}

/** Adds the description that the planner would give to a plan or a run that a test has made or changed by itself. */
export function described<Run extends Undescribed>(run: Run): Run & { description: SystemDescription } {
  const { config, model, claim, profile } = run;
  const definition = { ...model, ...(claim && { claim: () => claim }) };
  return { ...run, description: describeSystem(definition, config, profile) };
}
