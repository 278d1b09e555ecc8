import { campaignOf, type CampaignOptions } from '../harness/campaign/campaign.ts';
import type { Campaign } from '../harness/campaign/trials/trialPlan.ts';

/** A campaign whose seeds all have a schedule and a steady load, for tests that rely on those. */
export function timedCampaignOf(options: CampaignOptions): Campaign {
  const campaign = campaignOf(options);
  return { ...campaign, profiles: [...new Set(campaign.profiles)].filter(({ name }) => name !== 'rounds') };
}
