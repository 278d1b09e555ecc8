import type { Campaign } from '../../harness/campaign/trials/trialPlan.ts';
import type { NodeModel } from '../../nodes/kernel/model.ts';

/** The same campaign on an altered model. */
export function withModel(campaign: Campaign, model: NodeModel): Campaign {
  return { ...campaign, target: { ...campaign.target, model } };
}
