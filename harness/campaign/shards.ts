/** Splits a campaign across machines, and merges the parts into the result that one machine would have produced. */
import { readFileSync } from 'node:fs';
import { releaseIn } from '../build/identity.ts';
import { messageOf, UsageError } from '../contract/exit.ts';
import { message, withCoded, type Coded, type Phrase } from '../contract/messages/index.ts';
import { schemaProblems } from '../contract/schemas/validate.ts';
import { StatementTally } from '../simulator/statements.ts';
import type { Trial } from './trials/trial.ts';
import { Tally } from './trials/tally.ts';
import { anyFailures, FailureLimit, firstFailure } from './failureLimit.ts';
import { refusalCaveatOf, withCaveat } from './fallback.ts';
import { simResultOf, type SeedRange, type SimResult, type SimShard } from './result.ts';
import { ProvenStalls } from './stallSearch.ts';
import { upgradeTrial } from './stored/shardTrial.ts';

type ShardResult = Required<Pick<SimResult, 'shard' | 'seedsPerMinute'>> & Coded;

/** Consecutive seeds stay together, so that every shard runs all profiles. */
export function seedsOfShard(
  { first, count }: SeedRange,
  { number, of }: Pick<SimShard, 'number' | 'of'>,
): SeedRange {
  const startOf = (part: number): number => Math.floor((count * (part - 1)) / of);
  return { first: first + startOf(number), count: startOf(number + 1) - startOf(number) };
}

/** The statements of every seed would be most of a shard's output, so its first trial holds their union. */
export function addToShard(trials: Trial[], { statements, ...trial }: Trial): void {
  trials.push(trial);
  if (statements === undefined) return;
  const first = trials[0]!;
  const union = new StatementTally();
  for (const file of [...(first.statements ?? []), ...statements]) union.add(file);
  trials[0] = { ...first, statements: union.all() };
}

/** Reads the output of `sim --shard --json`. Throws UsageError. */
export function readShard(file: string): ShardResult {
  let result: unknown;
  try {
    result = JSON.parse(readFileSync(file, 'utf8'));
  } catch (error) {
    throw new UsageError(`cannot read ${file}: ${messageOf(error)}`);
  }
  const [problem] = schemaProblems('sim', result);
  const { shard } = problem === undefined ? (result as SimResult) : {};
  if (shard !== undefined)
    return { ...(result as ShardResult), shard: { ...shard, trials: shard.trials.map(upgradeTrial) } };
  throw new UsageError(
    `${file} is not the output of sim --shard --json${problem === undefined ? '' : `: ${problem}`}`,
  );
}

/** Throws UsageError if a shard is missing, repeated, incomplete or from another campaign. */
export function mergeShards(results: readonly ShardResult[]): SimResult {
  const shards = results.map(({ shard }) => shard);
  const [first] = shards;
  if (first === undefined) throw new UsageError('no shards to merge');
  const { flags, of, seeds } = first;
  const fallback = commonFallback(results);
  const releases = [...new Set(shards.map(({ release }) => release))];
  if (releases.length > 1)
    throw new UsageError(
      `cannot merge these shards: all must be run with the same Ordeal version, but they have ${releases.join(' and ')}`,
    );
  if (new Set(shards.map(campaignKey)).size > 1)
    throw new UsageError(
      'cannot merge these shards: all must be run with the same flags, --seed and --seeds',
    );
  const numbers = Array.from({ length: of }, (_, at) => at + 1);
  const missing = numbers.filter((number) => !shards.some((shard) => shard.number === number));
  if (missing.length > 0)
    throw new UsageError(`shards are missing: ${missing.map((number) => `${number}/${of}`).join(', ')}`);
  if (shards.length > of) throw new UsageError('a shard is given twice');
  const tally = new Tally();
  const stalls = new ProvenStalls();
  const trials = shards.flatMap((shard) => shard.trials).sort((one, other) => one.seed - other.seed);
  const limit = new FailureLimit(first.stopsAtFailure ? firstFailure : anyFailures);
  const last = trials.find((trial) => limit.isReachedWith(trial));
  const counted = last === undefined ? trials : trials.slice(0, trials.indexOf(last) + 1);
  // A directed test runs before its seed.
  const needed =
    last === undefined ? seeds.count : last.seed - seeds.first + (last.test === undefined ? 1 : 0);
  for (const trial of counted) tally.add(stalls.settle(trial));
  if (tally.seeds < needed)
    throw new UsageError(
      `${needed - tally.seeds} seeds are missing because a shard was interrupted; run that shard again`,
    );
  const seedsPerMinute = results.reduce((sum, result) => sum + result.seedsPerMinute, 0);
  const summary = needed < seeds.count ? limit.judged(tally.summary()) : tally.summary();
  const caveats: Phrase[] = [...summary.caveats];
  if (needed < seeds.count) caveats.push(limit.note(seeds.count));
  const options = { ...flags, release: releaseIn(first.release) };
  return withCaveat(simResultOf(withCoded({ ...summary, caveats }), seedsPerMinute, options), fallback);
}

/** A refusal in one shard moves the whole campaign to the native guest. Throws UsageError if a shard did not run there. */
function commonFallback(results: readonly ShardResult[]): Phrase | undefined {
  const ordered = results.toSorted((one, other) => one.shard.number - other.shard.number);
  const [why] = ordered.flatMap((result) => refusalCaveatOf(result) ?? []);
  const behind = ordered.filter(({ shard }) => shard.flags.native !== true);
  if (why === undefined || behind.length === 0) return why;
  const shards = behind.map(({ shard }) => `--shard ${shard.number}/${shard.of}`).join(', ');
  throw new UsageError(message('shards-need-native', { shards, why }));
}

function campaignKey({ flags, seeds, of, stopsAtFailure }: SimShard): string {
  return JSON.stringify([flags, seeds, of, stopsAtFailure]);
}
