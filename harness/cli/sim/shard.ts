/**
 * A campaign on several machines: each simulates a part of the seeds, and says all that is needed to sum them up as if one had
 * simulated them all.
 */
import type { Trial } from '../../runtime/sim/trial.ts';
import { UsageError } from '../../contract/exit.ts';
import { Tally, type Summary } from '../../runtime/sim/summary.ts';
import type { Shard } from '../shard.ts';
import type { SimFlags } from './plan.ts';

export interface CampaignOutcome {
  readonly summary: Summary;
  readonly seedsPerMinute: number;
  readonly flags: SimFlags;
}

export interface Seeds {
  readonly first: number;
  readonly count: number;
}

export interface SimShard extends Shard {
  readonly release: string;
  readonly flags: SimFlags;
  /** Of the whole campaign. */
  readonly seeds: Seeds;
  /** Those of this part. */
  readonly trials: readonly Trial[];
}

/** Neighbours stay together, so that every part has all profiles. */
export function seedsOfShard({ first, count }: Seeds, { number, of }: Shard): Seeds {
  const startOf = (part: number): number => Math.floor((count * (part - 1)) / of);
  return { first: first + startOf(number), count: startOf(number + 1) - startOf(number) };
}

/** The whole campaign. Throws UsageError where parts are missing, or belong to another one. */
export function mergedShards(
  parts: readonly (SimShard & Pick<CampaignOutcome, 'seedsPerMinute'>)[],
): CampaignOutcome {
  const [first] = parts;
  if (first === undefined) throw new UsageError('there is nothing to merge');
  const { flags, of } = first;
  if (new Set(parts.map(campaignOf)).size > 1)
    throw new UsageError(
      'these are not parts of one campaign: flags, seeds and releases have to be the same',
    );
  const numbers = Array.from({ length: of }, (_, at) => at + 1);
  const missing = numbers.filter((number) => !parts.some((part) => part.number === number));
  if (missing.length > 0)
    throw new UsageError(`shards are missing: ${missing.map((number) => `${number}/${of}`).join(', ')}`);
  if (parts.length > of) throw new UsageError('some shard is given twice');
  const tally = new Tally();
  for (const trial of parts.flatMap(({ trials }) => trials)) tally.add(trial);
  if (tally.seeds < first.seeds.count)
    throw new UsageError(
      `${first.seeds.count - tally.seeds} seeds are missing: a shard was interrupted. Run it again`,
    );
  const seedsPerMinute = parts.reduce((sum, part) => sum + part.seedsPerMinute, 0);
  return { summary: tally.summary(), seedsPerMinute, flags };
}

function campaignOf({ flags, seeds, of, release }: SimShard): string {
  return JSON.stringify([flags, seeds, of, release]);
}
