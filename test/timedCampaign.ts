import { campaignOf, type CampaignOptions } from '../harness/campaign/campaign.ts';
import { timedProfiles } from '../harness/campaign/trials/profiles.ts';
import type { Campaign } from '../harness/campaign/trials/trialPlan.ts';

/** A campaign whose seeds all have a schedule and a steady load, for tests that rely on those. */
export function timedCampaignOf(options: CampaignOptions): Campaign {
  const campaign = campaignOf(options);
  return {
    ...campaign,
    profiles: [...new Set(campaign.profiles)].filter((one) => timedProfiles.includes(one)),
  };
}
