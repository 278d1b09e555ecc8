/** Says which requirements to relax if no configuration meets them all. */
import type { Language } from '../../../harness/contract/language.ts';
import { answerWords } from '../words/answer.ts';
import type { Profile } from '../../../harness/decision/profile.ts';
import { relaxations } from '../../../harness/decision/ranking.ts';
import {
  downOf,
  mayLoseWrites,
  meanMsOf,
  regionsSurvived,
  type Need,
  type Requirements,
} from '../../../harness/decision/requirements.ts';
import { availabilityText } from '../../data/availability.ts';
import { listed, milliseconds } from '../../data/format.ts';
import { describeDurability, describeLostWrites } from './tradeOffs.ts';

/** Completes `If you accept …`, for a profile that falls short. */
type Concession = (profile: Profile, requirements: Requirements) => string;

function concessionsIn(language: Language): Partial<Record<Need['name'], Concession>> {
  const words = answerWords[language];
  return {
    failures: ({ failures, isUntested, tolerance }) => {
      if (isUntested) return words.acceptUntested;
      if (failures === 0) return words.acceptOneFailure;
      if (tolerance === null) return words.acceptMeasured(failures);
      return words.acceptFailures(failures + 1);
    },
    nines: (profile, requirements) => {
      const down = downOf(profile, requirements);
      return down === null
        ? words.acceptUnknownAvailability
        : words.acceptAvailability(availabilityText(down, language));
    },
    lostDisks: (profile) => {
      const { tolerance, lostWrites } = profile;
      if (lostWrites?.lost) return words.acceptLostWrites(lostWrites.lost);
      if (mayLoseWrites(profile)) return words.acceptUntestedLoss;
      if (tolerance === null) return words.acceptUnknownDurability;
      if (tolerance.crashLosesWrites) return words.acceptCrash;
      return words.acceptLostDisks(tolerance.lostDisks + 1);
    },
    lostRegions: (profile) => {
      if (profile.tolerance === null) return words.acceptUnknownRegions;
      const regions = regionsSurvived(profile);
      return regions === 0 ? words.acceptOneRegion : words.acceptRegions(regions);
    },
    latencyMs: (profile, { readPercent }) =>
      words.acceptLatency(milliseconds(meanMsOf(profile, readPercent), language)),
  };
}

export function describeRelaxations(
  profiles: readonly Profile[],
  requirements: Requirements,
  language: Language,
): readonly string[] {
  return relaxations(profiles, requirements).map(({ needs, profile }) => {
    const accepted = needs.flatMap(
      ({ name }) => concessionsIn(language)[name]?.(profile, requirements) ?? [],
    );
    const { name, tolerance } = profile;
    const relaxes = (wanted: Need['name']): boolean => needs.some((need) => need.name === wanted);
    return [
      answerWords[language].ifYouAccept(listed(accepted, language), name),
      ...(profile.geography ?? []).slice(0, 1),
      ...(relaxes('lostDisks') || !mayLoseWrites(profile) ? [] : describeLostWrites(profile, language)),
      ...(tolerance?.lostDisks === 0 && !relaxes('lostDisks')
        ? [describeDurability(tolerance, language)]
        : []),
    ].join(' ');
  });
}
