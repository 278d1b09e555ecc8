/** A worker process of a campaign: receives batches of seeds and returns their trials. */
import { HarnessError, stackOf } from '../../contract/exit.ts';
import { profileOf, runTrial, type Campaign, type Trial } from '../../runtime/sim/trial.ts';
import { serveTasks } from '../workerPool.ts';
import { campaignOf, simReproLine, type CampaignOptions } from './campaign.ts';

export interface Batch {
  /** The same in every batch. */
  readonly options: CampaignOptions;
  readonly seeds: readonly number[];
}

let prepared: Campaign | undefined;

async function prepare(options: CampaignOptions): Promise<Campaign> {
  const campaign = campaignOf(options);
  await campaign.model.prepare?.(campaign.options);
  return campaign;
}

serveTasks(async ({ options, seeds }: Batch): Promise<readonly Trial[]> => {
  const campaign = (prepared ??= await prepare(options));
  return seeds.map((seed) => {
    try {
      return runTrial(campaign, seed);
    } catch (error) {
      const repro = simReproLine(options, { seed, profile: profileOf(campaign, seed).name });
      throw new HarnessError(
        `the simulator itself failed at seed ${seed}; reproduce it with\n  ${repro}\n${stackOf(error)}`,
      );
    }
  });
});
