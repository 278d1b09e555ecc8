/** Turns options that select a user's program into a campaign. The program is not loaded here. */
import type { System } from '../../contract/system.ts';
import { UsageError } from '../../contract/exit.ts';
import type { VirtualProgram } from '../../runtime/guest/transport.ts';
import type { Campaign } from './trials/trialPlan.ts';
import { openTarget } from '../../targets/index.ts';
import { campaignFor, type CampaignOptions } from './campaign.ts';

export interface ProgramCampaign {
  readonly campaign: Campaign<System>;
  readonly program: VirtualProgram;
}

/** Throws UsageError. */
export async function openProgram(options: CampaignOptions): Promise<ProgramCampaign> {
  const target = await openTarget(options);
  const program = await target.virtual?.();
  if (program === undefined) throw new UsageError(`${target.model.name} cannot be simulated`);
  return { campaign: campaignFor(target, options, program.isResizable), program };
}
