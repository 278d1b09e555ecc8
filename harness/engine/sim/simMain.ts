/** A worker process of a campaign: receives batches of seeds and returns their trials. It exits when the IPC channel closes. */
import { runTrial, type Campaign, type Trial } from '../../runtime/sim/trial.ts';
import { campaignOf, type CampaignOptions } from './campaign.ts';

/** The parent sends the options once, then batches of seeds. */
export type ToJob = { readonly options: CampaignOptions } | { readonly seeds: readonly number[] };

/** The trials of the last batch (none after the options), or the stack of a bug in the simulator itself. */
export type FromJob =
  | { readonly trials: readonly Trial[] }
  | { readonly seed: number; readonly defect: string };

let prepared: Promise<Campaign>;

async function prepare(options: CampaignOptions): Promise<Campaign> {
  const campaign = campaignOf(options);
  await campaign.model.prepare?.(campaign.options);
  return campaign;
}

function run(campaign: Campaign, seeds: readonly number[]): FromJob {
  const trials: Trial[] = [];
  for (const seed of seeds) {
    try {
      trials.push(runTrial(campaign, seed));
    } catch (error) {
      return { seed, defect: error instanceof Error ? (error.stack ?? error.message) : String(error) };
    }
  }
  return { trials };
}

process.on('message', (message: ToJob) => {
  if ('options' in message) prepared = prepare(message.options);
  void prepared.then((campaign) => process.send?.(run(campaign, 'seeds' in message ? message.seeds : [])));
});
// Ctrl-C reaches the whole process group; the parent decides when a worker stops.
process.on('SIGINT', () => undefined);
