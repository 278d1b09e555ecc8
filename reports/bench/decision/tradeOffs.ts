/** The sentences that go with a recommendation: its risks, and what the next faster choice would give up. */
import type { Tolerance } from '../../../harness/contract/bench.ts';
import { availabilityText, downtimeText, percentageOf } from '../../data/availability.ts';
import { listed, milliseconds, plural, share } from '../../data/format.ts';
import { interruptionMinMs } from '../failureOutcome.ts';
import type { Profile } from './profile.ts';
import type { PricedProfile } from './ranking.ts';
import {
  downOf,
  regionsSurvived,
  survivesAnyRegion,
  unmetNeeds,
  type Need,
  type Requirements,
} from './requirements.ts';
import type { Staleness } from './staleness.ts';

export function describeRisks(best: Profile, requirements: Requirements): readonly string[] {
  const { geography = [], failures, interruptionMs, staleBecause, freshAtOnce } = best;
  const notes = [...geography, describeSurvival(best, requirements).join(' ')];
  if (failures > 0 && interruptionMs >= interruptionMinMs)
    notes.push(`A node failure interrupted it for ${milliseconds(interruptionMs)}.`);
  if (staleBecause !== null) {
    const evidence =
      freshAtOnce === undefined ? '' : ` Without faults, ${share(freshAtOnce)} saw a write at once.`;
    notes.push(`Reads may be stale: ${staleBecause}.${evidence}`);
  }
  return notes;
}

export function describeStaleness(staleness: Staleness): string {
  if (staleness === 'linearizable') return staleness;
  if (staleness === 0) return 'fresh at once';
  return staleness === 'any' ? 'no known bound' : `99.9 % fresh after ${staleness} ms`;
}

function describeSurvival(profile: Profile, requirements: Requirements): readonly string[] {
  const down = downOf(profile, requirements);
  if (profile.tolerance === null || down === null)
    return [describeMeasured(profile), 'Whether its writes outlive a lost disk is not known.'];
  const { regions = [] } = profile.tolerance;
  const stopping = regions.filter(({ read, write }) => !read || !write).map(({ region }) => region);
  const losing = regions.filter(({ keepsWrites }) => !keepsWrites).map(({ region }) => region);
  const risks = [
    ...(stopping.length > 0 ? [`Losing ${anyOf(stopping)} stops its reads or writes.`] : []),
    ...(losing.length > 0 ? [`Losing ${anyOf(losing)} can lose acknowledged writes.`] : []),
  ];
  return [
    describeLimits(profile.failures, profile.tolerance),
    `If each node is down ${percentageOf(requirements.failureProbability)} % of the time, it is available ${availabilityText(down)} of the time: down ${downtimeText(down)} a year.`,
    ...(survivesAnyRegion(profile) ? ['It survives the loss of any region.'] : risks),
  ];
}

function describeMeasured({ failures, isUntested }: Profile): string {
  if (isUntested) return 'No node failure was tested.';
  if (failures === 0) return 'As measured, one node failure stops it.';
  return `As measured, it keeps serving with ${plural(failures, 'node')} down.`;
}

/** To survive is to keep serving and to lose no acknowledged write. */
function describeLimits(failures: number, tolerance: Tolerance): string {
  if (failures === 0) return `One node failure can stop it. ${describeDurability(tolerance)}`;
  if (tolerance.lostDisks < failures)
    return `It keeps serving with ${plural(failures, 'node')} down. ${describeDurability(tolerance)}`;
  return `It survives ${plural(failures, 'node failure')}; ${failures + 1} can stop it. ${describeDurability(tolerance)}`;
}

export function describeDurability({ lostDisks, crashLosesWrites }: Tolerance): string {
  if (crashLosesWrites) return 'A crash can lose an acknowledged write, even if no disk is lost.';
  if (lostDisks === 0) return 'One lost disk can lose an acknowledged write.';
  return `It takes ${lostDisks + 1} lost disks to lose an acknowledged write.`;
}

function anyOf(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`;
}

/** Completes `It would …`, for a profile that misses this requirement. */
type Loss = (profile: Profile, requirements: Requirements) => string;

const losses: Partial<Record<Need['name'], Loss>> = {
  staleness: (_, { staleness }) =>
    staleness === 'linearizable'
      ? 'give up linearizability'
      : `give up being ${describeStaleness(staleness)}`,
  guarantee: (_, { guarantee }) => `give up the guarantee ${guarantee}`,
  failures: ({ failures, tolerance }) => {
    const down = `${plural(failures + 1, 'node')} down`;
    return tolerance ? `stop with ${down}` : `not be known to serve with ${down}`;
  },
  lostDisks: ({ tolerance }) => {
    if (tolerance === null) return 'have an unknown durability';
    return `lose writes with ${tolerance.crashLosesWrites ? 'a crash' : plural(tolerance.lostDisks + 1, 'lost disk')}`;
  },
  lostRegions: (profile) =>
    `not ${profile.tolerance ? '' : 'be known to '}survive ${plural(regionsSurvived(profile) + 1, 'lost region')}`,
};

export function describeNextFaster(
  best: PricedProfile,
  faster: PricedProfile,
  requirements: Requirements,
): string {
  const lost = unmetNeeds(faster, requirements).flatMap(
    ({ name }) => losses[name]?.(faster, requirements) ?? [],
  );
  const [down, bestDown] = [downOf(faster, requirements), downOf(best, requirements)];
  if (down === null && requirements.nines > 0) lost.push('have an unknown availability');
  if (down !== null && bestDown !== null && down > bestDown)
    lost.push(`be down ${downtimeText(down)} a year`);
  const saved = milliseconds(best.meanMs - faster.meanMs);
  return `The next faster, ${faster.name}, would save ${saved}, but ${listed(lost)}.`;
}
