/** The sentences that go with a recommendation: its risks, and what the next faster choice would give up. */
import type { Tolerance } from '../../../harness/contract/bench.ts';
import { availabilityText, downtimeText, percentageOf } from '../../data/availability.ts';
import { decimal, listed, milliseconds, share } from '../../data/format.ts';
import { interruptionMinMs } from '../failureOutcome.ts';
import type { Language } from '../../../harness/contract/language.ts';
import { riskWords } from '../words/risk.ts';
import type { Profile } from '../../../harness/decision/profile.ts';
import type { PricedProfile } from '../../../harness/decision/ranking.ts';
import {
  downOf,
  mayLoseWrites,
  regionsSurvived,
  survivesAnyRegion,
  unmetNeeds,
  type Need,
  type Requirements,
} from '../../../harness/decision/requirements.ts';
import type { Staleness } from '../../../harness/decision/staleness.ts';

export function describeRisks(
  best: Profile,
  requirements: Requirements,
  language: Language,
): readonly string[] {
  const words = riskWords[language];
  const { geography = [], failures, interruptionMs, staleBecause, freshAtOnce } = best;
  const notes = [...geography, describeSurvival(best, requirements, language).join(' ')];
  // What follows from the protocol needs no count to confirm it.
  if (best.tolerance === null || mayLoseWrites(best)) notes.push(...describeLostWrites(best, language));
  if (best.hasWallClocks) notes.push(words.wallClocks);
  if (failures > 0 && interruptionMs >= interruptionMinMs)
    notes.push(words.interrupted(milliseconds(interruptionMs, language)));
  if (staleBecause !== null) {
    const evidence = freshAtOnce === undefined ? '' : words.freshWithoutFaults(share(freshAtOnce, language));
    notes.push(words.mayBeStale(staleBecause, evidence));
  }
  return notes;
}

export function describeLostWrites({ lostWrites }: Profile, language: Language): readonly string[] {
  const words = riskWords[language];
  if (lostWrites === undefined) return [];
  const { lost, acknowledged } = lostWrites;
  return [lost === null ? words.lossUntested : words.lostInPartition(lost, acknowledged)];
}

export function describeStaleness(staleness: Staleness, language: Language): string {
  const words = riskWords[language];
  if (staleness === 'linearizable') return words.linearizable;
  if (staleness === 0) return words.freshAtOnce;
  return staleness === 'any' ? words.noKnownBound : words.freshAfter(staleness);
}

function describeSurvival(
  profile: Profile,
  requirements: Requirements,
  language: Language,
): readonly string[] {
  const words = riskWords[language];
  const down = downOf(profile, requirements);
  if (profile.tolerance === null || down === null)
    return [describeMeasured(profile, language), words.durabilityUnknown];
  const { regions = [] } = profile.tolerance;
  const stopping = regions.filter(({ read, write }) => !read || !write).map(({ region }) => region);
  const losing = regions.filter(({ keepsWrites }) => !keepsWrites).map(({ region }) => region);
  const percentage = decimal(String(percentageOf(requirements.failureProbability)), language);
  const risks = [
    ...(stopping.length > 0 ? [words.regionStops(anyOf(stopping, language))] : []),
    ...(losing.length > 0 ? [words.regionLosesWrites(anyOf(losing, language))] : []),
  ];
  return [
    describeLimits(profile.failures, profile.tolerance, language),
    words.availability(percentage, availabilityText(down, language), downtimeText(down, language)),
    ...(survivesAnyRegion(profile) ? [words.survivesAnyRegion] : risks),
  ];
}

function describeMeasured({ failures, isUntested }: Profile, language: Language): string {
  const words = riskWords[language];
  if (isUntested) return words.untested;
  if (failures === 0) return words.stopsAsMeasured;
  return words.servesAsMeasured(failures);
}

/** To survive is to keep serving and to lose no acknowledged write. */
function describeLimits(failures: number, tolerance: Tolerance, language: Language): string {
  const words = riskWords[language];
  if (failures === 0) return words.oneFailureStops(describeDurability(tolerance, language));
  if (tolerance.lostDisks < failures) return words.serves(failures, describeDurability(tolerance, language));
  return words.survives(failures, failures + 1, describeDurability(tolerance, language));
}

export function describeDurability({ lostDisks, crashLosesWrites }: Tolerance, language: Language): string {
  const words = riskWords[language];
  if (crashLosesWrites) return words.crashLosesWrite;
  if (lostDisks === 0) return words.oneDiskLosesWrite;
  return words.disksLoseWrite(lostDisks + 1);
}

function anyOf(names: readonly string[], language: Language): string {
  return names.length < 2
    ? names.join('')
    : riskWords[language].or(names.slice(0, -1).join(', '), names.at(-1)!);
}

/** Completes `It would …`, for a profile that misses this requirement. */
type Loss = (profile: Profile, requirements: Requirements) => string;

function lossesIn(language: Language): Partial<Record<Need['name'], Loss>> {
  const words = riskWords[language];
  return {
    staleness: (_, { staleness }) =>
      staleness === 'linearizable'
        ? words.giveUpLinearizability
        : words.giveUpFreshness(describeStaleness(staleness, language)),
    guarantee: (_, { guarantee = 'none' }) => words.giveUpGuarantee(guarantee),
    failures: ({ failures, tolerance }) => {
      const down = words.nodesDown(failures + 1);
      return tolerance ? words.stopWith(down) : words.notKnownToServe(down);
    },
    lostDisks: ({ tolerance, lostWrites }) => {
      if (lostWrites?.lost) return words.loseInPartition;
      if (tolerance === null) return words.haveUnknownDurability;
      if (tolerance.crashLosesWrites) return words.loseWithCrash;
      return words.loseWithDisks(tolerance.lostDisks + 1);
    },
    lostRegions: (profile) => {
      const regions = regionsSurvived(profile) + 1;
      return profile.tolerance ? words.notSurviveRegions(regions) : words.notKnownToSurviveRegions(regions);
    },
  };
}

export function describeNextFaster(
  best: PricedProfile,
  faster: PricedProfile,
  requirements: Requirements,
  language: Language,
): string {
  const words = riskWords[language];
  const lost = unmetNeeds(faster, requirements).flatMap(
    ({ name }) => lossesIn(language)[name]?.(faster, requirements) ?? [],
  );
  const [down, bestDown] = [downOf(faster, requirements), downOf(best, requirements)];
  if (down === null && requirements.nines > 0) lost.push(words.haveUnknownAvailability);
  if (down !== null && bestDown !== null && down > bestDown)
    lost.push(words.beDown(downtimeText(down, language)));
  const saved = milliseconds(best.meanMs - faster.meanMs, language);
  return words.nextFaster(faster.name, saved, listed(lost, language));
}
