/** A search runs the seeds of a campaign until one fails, and measures the CPU time of this process. */
import { campaignOf, type CampaignOptions } from '../../campaign/campaign.ts';
import { runTrial } from '../../campaign/trials/trial.ts';

export interface SearchTask {
  readonly options: CampaignOptions;
  readonly firstSeed: number;
  /** No seed starts after this much CPU time. */
  readonly budgetMs: number;
}

export interface Effort {
  readonly seeds: number;
  readonly cpuMs: number;
}

export interface Search extends Effort {
  readonly firstSeed: number;
  /** Null if the budget ran out. */
  readonly failure: { readonly seed: number; readonly profile: string; readonly kind: string } | null;
  readonly profiles: Readonly<Record<string, Effort>>;
}

export function search(task: SearchTask, nowMs: () => number = processCpuMs): Search {
  const { options, firstSeed, budgetMs } = task;
  const campaign = campaignOf(options);
  const profiles: Record<string, Effort> = {};
  let total: Effort = { seeds: 0, cpuMs: 0 };
  let failure: Search['failure'] = null;
  while (failure === null && total.cpuMs < budgetMs) {
    const startedMs = nowMs();
    const { seed, profile, kind } = runTrial(campaign, firstSeed + total.seeds);
    const effort = { seeds: 1, cpuMs: nowMs() - startedMs };
    total = totalOf([total, effort]);
    profiles[profile] = totalOf([profiles[profile], effort]);
    if (kind !== null) failure = { seed, profile, kind };
  }
  return { firstSeed, ...total, failure, profiles };
}

export function totalOf(efforts: readonly (Effort | undefined)[]): Effort {
  const spent = efforts.filter((effort) => effort !== undefined);
  return {
    seeds: spent.reduce((sum, { seeds }) => sum + seeds, 0),
    cpuMs: spent.reduce((sum, { cpuMs }) => sum + cpuMs, 0),
  };
}

function processCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
