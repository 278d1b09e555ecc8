/** Turns options that select a user's program into a campaign. The program is not loaded here. */
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { rosterOf } from '../../contract/roster.ts';
import type { System } from '../../contract/system.ts';
import { parseCommand } from '../../runtime/guest/javascript/command.ts';
import type { VirtualProgram } from '../../runtime/guest/transport.ts';
import { openTarget } from '../../targets/index.ts';
import { campaignFor, type CampaignOptions } from './campaign.ts';
import { planTrial, type Campaign } from './trials/trialPlan.ts';

export interface ProgramCampaign {
  readonly campaign: Campaign<System>;
  readonly program: VirtualProgram;
}

/** Throws UsageError. */
export async function openProgram(options: CampaignOptions): Promise<ProgramCampaign> {
  const target = await openTarget(options);
  const program = await target.virtual?.(options.isolation);
  if (program === undefined) throw new UsageError(message('not-simulatable', { name: target.model.name }));
  if (program.isolation !== options.isolation)
    throw new UsageError('--sandbox applies only to a submission that serves HTTP or gRPC');
  return { campaign: campaignFor(target, options, program.isResizable), program };
}

/**
 * Whether a request costs milliseconds. That holds for Python's HTTP and gRPC libraries, but not for JavaScript's, nor for
 * the lines that a Maelstrom program reads.
 */
export function isSlow({ campaign, program }: ProgramCampaign): boolean {
  const { model, config } = planTrial(campaign, 0);
  if (config.submission === undefined) return false;
  const commands = rosterOf(model, config.options, config.nodes).all.map(
    (node) => program.programOf(node, config).command,
  );
  return commands.some((command) => orElse(() => parseCommand(command, program.folder), null) === null);
}
