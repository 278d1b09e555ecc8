/** The worker process of a campaign with a reference model. */
import { simulatePlan } from '../../runtime/sim/trial.ts';
import { campaignOf } from './campaign.ts';
import { serveCampaign } from './serve.ts';

serveCampaign(async (options) => {
  const campaign = campaignOf(options);
  await campaign.model.prepare?.(campaign.options);
  return { campaign, simulate: (plan, trace) => simulatePlan(campaign, plan, trace) };
});
