/** Turns options into a campaign, and a failed trial into the command that reproduces it. */
import { flagWords } from '../../contract/flags.ts';
import { simProfiles } from '../../runtime/sim/profiles.ts';
import type { Campaign, Trial } from '../../runtime/sim/trial.ts';
import { choose } from '../../contract/choice.ts';
import { shellCommand } from '../../contract/shellQuote.ts';
import { planRun } from '../plan.ts';
import { referenceTarget } from '../../targets/reference/target.ts';
import { optionName } from '../../targets/modelOptions.ts';

/** The options that all seeds share. Plain JSON: they are sent to workers and stored in shards. */
export interface CampaignOptions {
  readonly model?: string;
  /** Model options, as `name=value`. */
  readonly set: readonly string[];
  readonly bug?: string;
  readonly workload?: string;
  readonly profile?: string;
  readonly nodes?: number;
  readonly concurrency?: number;
  readonly rate?: number;
  readonly timeLimit: number;
  readonly faults?: string;
  readonly faultInterval?: number;
  readonly schedule?: string;
  readonly latency?: string;
  readonly guarantee?: string;
}

export const simDefaults = { seeds: 100, timeLimit: 8 } as const;

/** Validates the options as a real run does. Throws UsageError. */
export function campaignOf(flags: CampaignOptions): Campaign {
  const { model, workload, config } = planRun(
    referenceTarget({
      ...flags,
      concurrency: flags.concurrency ?? 1,
      faultInterval: flags.faultInterval ?? 1,
      network: 'links',
      seed: 0,
    }),
  );
  const given = new Set(flags.set.map(optionName));
  return {
    model,
    workload,
    profile: flags.profile === undefined ? null : choose('profile', simProfiles, flags.profile),
    // The entries of a schedule may name nodes, and were validated for this cluster size.
    nodes: flags.nodes ?? (flags.schedule === undefined ? null : config.nodes),
    concurrency: flags.concurrency ?? null,
    rate: flags.rate === undefined ? 'drawn' : config.rate,
    timeLimitSeconds: config.timeLimitSeconds,
    faults: flags.faults === undefined ? null : config.faults,
    faultIntervalSeconds: flags.faultInterval ?? null,
    schedule: flags.schedule === undefined ? null : config.schedule,
    options: Object.fromEntries(Object.entries(config.options).filter(([name]) => given.has(name))),
    ...(config.latency !== undefined && { latency: config.latency }),
    guarantee: config.guarantee,
    bug: config.bug,
  };
}

/** `npm run sim -- --model raft --seeds 1 --seed 123 --profile crash`, plus any other flags given. */
export function simReproLine(
  flags: CampaignOptions,
  { seed, profile }: Pick<Trial, 'seed' | 'profile'>,
): string {
  const timeLimit = flags.timeLimit === simDefaults.timeLimit ? undefined : flags.timeLimit;
  const words = flagWords({ ...flags, seeds: 1, seed, profile, timeLimit }, [
    ...([
      'model',
      'seeds',
      'seed',
      'profile',
      'workload',
      'nodes',
      'concurrency',
      'rate',
      'timeLimit',
    ] as const),
    ...(['faults', 'faultInterval', 'schedule', 'latency', 'set', 'guarantee', 'bug'] as const),
  ]);
  return `npm run sim -- ${shellCommand(words)}`;
}
