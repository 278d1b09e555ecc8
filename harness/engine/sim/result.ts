/** The result of a campaign, and its verdict. */
import type { Explanation } from '../../contract/explanation.ts';
import type { Results } from '../../contract/results.ts';
import type { Validity } from '../../contract/verdict.ts';
import { validityOf, type Summary } from './trials/tally.ts';
import type { Trial } from './trials/trial.ts';
import { simReproLine, type CampaignOptions } from './campaign.ts';

export interface SeedRange {
  readonly first: number;
  readonly count: number;
}

export interface SimFailure extends Pick<Trial, 'seed' | 'profile' | 'kind' | 'explanation'> {
  /** The command that reproduces it. */
  readonly repro: string;
  /** Only for the first failure: the run folder of its shrunk form. */
  readonly folder?: string;
  readonly shrunk?: ShrunkFailure;
}

export interface ShrunkFailure {
  readonly nodes: number;
  readonly faults: number;
  readonly operations: number;
  readonly explanation: string;
  /** The explanation in its report. Absent after a crash or a broken invariant, which need not show in the history. */
  readonly diagnosis?: Pick<Explanation, 'headline' | 'what' | 'rows'>;
  /** The command that replays it. */
  readonly repro: string;
}

/** The replay of a scenario from the playground. It is stored whatever its verdict. */
export interface PlaygroundReplay
  extends Pick<Results, 'valid' | 'reasons' | 'warnings'>, Pick<ShrunkFailure, 'diagnosis' | 'repro'> {
  readonly folder: string;
  readonly moves: number;
}

/** The data that `mergeShards` needs from one part of a campaign. */
export interface SimShard {
  /** 1-based. */
  readonly number: number;
  readonly of: number;
  readonly release: string;
  readonly flags: CampaignOptions;
  /** The seeds of the whole campaign. */
  readonly seeds: SeedRange;
  /** The trials of this part only. */
  readonly trials: readonly Trial[];
}

/** The output of `sim --json`, plus `valid` and `firstUnknown`. */
export interface SimResult extends Omit<Summary, 'failures'> {
  readonly valid: Validity;
  /** In seed order. */
  readonly failures: readonly SimFailure[];
  readonly seedsPerMinute: number;
  /** The command that reproduces the first seed without a verdict. */
  readonly unknownRepro?: string;
  readonly shard?: SimShard;
  readonly playground?: PlaygroundReplay;
}

export function simResultOf(summary: Summary, seedsPerMinute: number, options: CampaignOptions): SimResult {
  const failures = summary.failures.map(({ seed, profile, kind, explanation }) => ({
    seed,
    profile,
    kind,
    explanation,
    repro: simReproLine(options, { seed, profile }),
  }));
  const unknownRepro = summary.firstUnknown
    ? simReproLine(options, { seed: summary.firstUnknown.seed, profile: options.profile })
    : undefined;
  return {
    valid: validityOf(summary),
    ...summary,
    failures,
    seedsPerMinute,
    ...(unknownRepro !== undefined && { unknownRepro }),
  };
}
