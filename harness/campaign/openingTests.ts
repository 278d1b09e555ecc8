/**
 * The directed tests with which a program's default campaign begins. They find at once some mistakes that take random seeds long,
 * but together they cost as much as a dozen seeds, and most mistakes show in the first seed. So they alternate with the first seeds.
 */
import { expectations } from '../checkers/expectations.ts';
import { message, phraseOf, withCoded } from '../contract/messages/index.ts';
import type { System } from '../contract/system.ts';
import { testsFor } from '../directed/applicable.ts';
import { traitsOf } from '../engine/applicableTests.ts';
import { simRuntime } from '../simulator/abilities.ts';
import { flagArgs } from '../text/flags.ts';
import { describesRun, type CampaignOptions } from './campaign.ts';
import type { SeedRange } from './result.ts';
import type { Trial } from './trials/trial.ts';
import type { Campaign } from './trials/trialPlan.ts';

/** With one of these, the user has chosen the operations or the faults, which a directed test would replace. */
const narrowingFlags = [
  'profile',
  'workload',
  'concurrency',
  'rate',
  'faults',
  'faultInterval',
  'tornWrites',
  'schedule',
] as const;

/** All tests have run before this many seeds have. */
const openingSeeds = 8;

/** By the seed before which they run, and which gives them their timing. */
export type OpeningTests = ReadonlyMap<number, readonly string[]>;

/** `all` are the seeds of the whole campaign, so that its shards share the tests. A single seed is asked for to repeat it. */
export function openingTestsOf(
  { target }: Campaign<System>,
  options: CampaignOptions,
  all: SeedRange,
): Map<number, readonly string[]> {
  if (target.hasOpeningTests !== true || all.count === 1 || !isDefault(options)) return new Map();
  const names = testsFor(traitsOf(target, simRuntime)).map(({ name }) => name);
  const turns = Math.min(all.count, openingSeeds, names.length);
  const bySeed = new Map<number, readonly string[]>();
  // Neighbours in the list catch similar mistakes, so they are dealt out like cards.
  for (let turn = 0; turn < turns; turn++) {
    const share = names.filter((_, at) => at % turns === turn);
    bySeed.set(all.first + turn, share);
  }
  return bySeed;
}

/**
 * What a test counts as in a campaign. It may expect more than the program claims, such as a response within some seconds of a
 * restart. That is worth a warning, but only the claim convicts.
 */
export function asOpeningTest(trial: Trial, test: string): Trial {
  if (trial.outcome !== 'failed') return { ...trial, test, caveats: [] };
  if (trial.kind !== expectations.name || trial.others !== undefined) return { ...trial, test };
  const caveats = [
    message('expectation-unmet', { test, seed: trial.seed, what: phraseOf(trial, trial.explanation) }),
  ];
  return withCoded({ ...trial, test, outcome: 'missed', kind: null, explanation: '', caveats });
}

function isDefault(options: CampaignOptions): boolean {
  const isNarrowed = flagArgs(options, narrowingFlags).length > 0 || describesRun(options);
  return options.hasDefaultTimeLimit === true && !isNarrowed;
}
