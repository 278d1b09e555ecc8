/** Says which requirements to relax if no configuration meets them all. */
import type { Profile } from './profile.ts';
import { relaxations } from './ranking.ts';
import { downOf, meanMsOf, regionsSurvived, type Need, type Requirements } from './requirements.ts';
import { availabilityText } from '../../data/availability.ts';
import { listed, milliseconds, plural } from '../../data/format.ts';
import { describeDurability } from './tradeOffs.ts';

/** Completes `If you accept …`, for a profile that falls short. */
type Concession = (profile: Profile, requirements: Requirements) => string;

const concessions: Partial<Record<Need['name'], Concession>> = {
  failures: ({ failures, isUntested, tolerance }) => {
    if (isUntested) return 'that no node failure was tested';
    if (failures === 0) return 'that one node failure stops it';
    if (tolerance === null) return `that it was only seen to serve with ${plural(failures, 'node')} down`;
    return `that ${failures + 1} node failures stop it`;
  },
  nines: (profile, requirements) => {
    const down = downOf(profile, requirements);
    return down === null ? 'an unknown availability' : `an availability of ${availabilityText(down)}`;
  },
  lostDisks: ({ tolerance }) => {
    if (tolerance === null) return 'an unknown durability';
    if (tolerance.crashLosesWrites) return 'that a crash can lose a write';
    return `that ${plural(tolerance.lostDisks + 1, 'lost disk')} can lose a write`;
  },
  lostRegions: (profile) => {
    if (profile.tolerance === null) return 'that it may depend on one region';
    const regions = regionsSurvived(profile);
    return regions === 0 ? 'depending on one region' : `surviving only ${plural(regions, 'lost region')}`;
  },
  latencyMs: (profile, { readPercent }) =>
    `a mean latency of ${milliseconds(meanMsOf(profile, readPercent))}`,
};

export function describeRelaxations(
  profiles: readonly Profile[],
  requirements: Requirements,
): readonly string[] {
  return relaxations(profiles, requirements).map(({ needs, profile }) => {
    const accepted = needs.flatMap(({ name }) => concessions[name]?.(profile, requirements) ?? []);
    const { name, tolerance } = profile;
    const relaxes = (wanted: Need['name']): boolean => needs.some((need) => need.name === wanted);
    return [
      `If you accept ${listed(accepted)}, choose ${name}.`,
      ...(profile.geography ?? []).slice(0, 1),
      ...(tolerance?.lostDisks === 0 && !relaxes('lostDisks') ? [describeDurability(tolerance)] : []),
    ].join(' ');
  });
}
