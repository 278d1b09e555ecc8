/** The worker process of a campaign with a reference model. */
import { prepareCampaign, simulatePlan } from './trials/trial.ts';
import { campaignOf } from './campaign.ts';
import { serveCampaign } from './serve.ts';

serveCampaign(async (options) => {
  const campaign = campaignOf(options);
  await prepareCampaign(campaign);
  return { campaign, simulate: simulatePlan };
});
