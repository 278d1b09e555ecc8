/** Turns options into a campaign, and a failed trial into the command that reproduces it. */
import type { System } from '../../contract/system.ts';
import { flagArgs } from '../../text/flags.ts';
import { simProfiles } from '../../runtime/sim/profiles.ts';
import type { Campaign, Trial } from '../../runtime/sim/trial.ts';
import { choose } from '../../text/choice.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import { planRun, type Plan } from '../plan.ts';
import { referenceTarget } from '../../targets/reference/target.ts';
import { optionName } from '../../targets/modelOptions.ts';

/** The options that all seeds share. Plain JSON: they are sent to workers and stored in shards. */
export interface CampaignOptions {
  readonly model?: string;
  readonly submission?: string;
  readonly maelstrom?: string;
  /** The arguments of a Maelstrom program. */
  readonly args?: readonly string[];
  readonly challenge?: string;
  readonly topology?: string;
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

export function selectsProgram({ submission, maelstrom }: Partial<CampaignOptions>): boolean {
  return submission !== undefined || maelstrom !== undefined;
}

/** The campaign of a reference model. Validates the options as a real run does, and throws UsageError. */
export function campaignOf(flags: CampaignOptions): Campaign {
  return campaignFrom(planRun(referenceTarget(settingsOf(flags))), flags);
}

/** A real run with these options, with placeholders for what each seed decides. */
export function settingsOf(flags: CampaignOptions): RunSettings {
  return { concurrency: 1, faultInterval: 1, ...flags, network: 'links', seed: 0 };
}

export function campaignFrom<Model extends System>(
  { model, workload, config }: Plan<Model>,
  flags: CampaignOptions,
): Campaign<Model> {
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
  const { args = [] } = flags;
  const words = flagArgs({ ...flags, seeds: 1, seed, profile, timeLimit }, [
    ...(['model', 'submission', 'maelstrom', 'challenge', 'seeds', 'seed', 'profile'] as const),
    ...(['workload', 'topology', 'nodes', 'concurrency', 'rate', 'timeLimit'] as const),
    ...(['faults', 'faultInterval', 'schedule', 'latency', 'set', 'guarantee', 'bug'] as const),
  ]);
  return `npm run sim -- ${shellCommand([...words, ...(args.length > 0 ? ['--', ...args] : [])])}`;
}
