/** Turns options that select a user's program into a campaign. The program is not loaded here. */
import type { System } from '../../contract/system.ts';
import { UsageError } from '../../contract/exit.ts';
import type { VirtualProgram } from '../../runtime/guest/transport.ts';
import type { Campaign } from '../../runtime/sim/trial.ts';
import { openTarget } from '../../targets/index.ts';
import type { SystemUnderTest } from '../../targets/systemUnderTest.ts';
import { planRun } from '../plan.ts';
import { campaignFrom, settingsOf, type CampaignOptions } from './campaign.ts';
import { simRuntime } from '../../runtime/sim/abilities.ts';

export interface ProgramCampaign {
  readonly campaign: Campaign<System>;
  readonly target: SystemUnderTest;
  readonly program: VirtualProgram;
}

/** Throws UsageError. */
export async function openProgram(options: CampaignOptions): Promise<ProgramCampaign> {
  const target = await openTarget(settingsOf(options));
  const program = await target.virtual?.();
  if (program === undefined) throw new UsageError(`${target.model.name} cannot be simulated`);
  const plan = planRun(target, target.settings, simRuntime);
  const { config } = plan;
  const { submission, maelstrom } = config;
  const { nodes, faults } = target.settings;
  const fixed = {
    ...(nodes !== undefined || !program.isResizable ? { nodes: config.nodes } : {}),
    ...(faults !== undefined && { faults }),
    ...(options.challenge !== undefined && { rate: config.rate ?? 0 }),
  };
  const campaign = {
    ...campaignFrom(plan, { ...options, ...fixed }),
    options: config.options,
    program: { ...(submission && { submission }), ...(maelstrom && { maelstrom }) },
  };
  return { campaign, target, program };
}
