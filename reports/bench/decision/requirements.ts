/** What a user needs from a configuration, and how well a configuration does on each of these needs. */
import { defaultFailureProbability, worstUnavailability } from '../availability.ts';
import type { Profile } from './profile.ts';
import { strictnessOf, type Staleness } from './staleness.ts';
import type { BenchRequirements } from '../../../harness/contract/bench.ts';

export interface Requirements extends BenchRequirements {
  readonly readPercent: number;
  /** The probability that a node is down. */
  readonly failureProbability: number;
  readonly staleness: Staleness;
  readonly failures: number;
  /** Of availability: 3 is 99.9 %, and 0 accepts any. */
  readonly nines: number;
  readonly lostDisks: number;
  readonly lostRegions: number;
}

export interface Need {
  readonly name: Exclude<keyof Requirements, 'readPercent' | 'failureProbability'>;
  /** Higher is better. What is not known scores the lowest. */
  score(profile: Profile, requirements: Requirements): number;
  scoreMin(requirements: Requirements): number;
}

/** The share of the time during which reads or writes fail; null if it is not known. */
export function downOf({ tolerance }: Profile, { failureProbability }: Requirements): number | null {
  return tolerance && worstUnavailability(tolerance, failureProbability);
}

export function survivesAnyRegion({ tolerance }: Profile): boolean {
  return tolerance?.regions?.every(({ read, write, keepsWrites }) => read && write && keepsWrites) ?? false;
}

/** Results of earlier releases cover only the loss of one region. */
export function regionsSurvived(profile: Profile): number {
  return profile.tolerance?.lostRegions ?? Number(survivesAnyRegion(profile));
}

/** Assumes that the latency of each kind of operation does not depend on the mix. */
export function meanMsOf({ readMs, writeMs }: Profile, readPercent: number): number {
  return (readPercent * readMs + (100 - readPercent) * writeMs) / 100;
}

/** So that exactly 99.99 % counts as four nines, despite rounding. */
const ninesSlack = 1e-9;

export const needs: readonly Need[] = [
  {
    name: 'staleness',
    score: ({ staleness }) => strictnessOf(staleness),
    scoreMin: ({ staleness }) => strictnessOf(staleness),
  },
  {
    name: 'failures',
    score: ({ failures }) => failures,
    scoreMin: ({ failures }) => failures,
  },
  {
    name: 'nines',
    score: (profile, requirements) => -Math.log10(downOf(profile, requirements) ?? 1),
    scoreMin: ({ nines }) => nines - ninesSlack,
  },
  {
    name: 'lostDisks',
    score: ({ tolerance }) => tolerance?.lostDisks ?? 0,
    scoreMin: ({ lostDisks }) => lostDisks,
  },
  {
    name: 'lostRegions',
    score: (profile) => regionsSurvived(profile),
    scoreMin: ({ lostRegions }) => lostRegions,
  },
  {
    name: 'guarantee',
    score: ({ guarantees = [] }, { guarantee = 'none' }) =>
      Number(guarantee === 'none' || guarantees.includes(guarantee)),
    scoreMin: () => 1,
  },
  {
    name: 'latencyMs',
    score: (profile, { readPercent }) => -meanMsOf(profile, readPercent),
    scoreMin: ({ latencyMs = 0 }) => (latencyMs === 0 ? -Infinity : -latencyMs),
  },
];

export function unmetNeeds(profile: Profile, requirements: Requirements): readonly Need[] {
  return needs.filter((need) => need.score(profile, requirements) < need.scoreMin(requirements));
}

/**
 * Completes the user's requirements. By default a configuration has to be linearizable, and to survive one failure of
 * each kind in `survived` if any with the right guarantee does.
 */
export function withDefaults(
  { guarantee = 'linearizable', ...given }: Partial<Requirements>,
  profiles: readonly Profile[],
  survived: readonly ('failures' | 'lostRegions')[],
): Requirements {
  const least: Requirements = {
    readPercent: 50,
    failureProbability: defaultFailureProbability,
    ...(guarantee === 'linearizable' ? { staleness: guarantee } : { staleness: 'any', guarantee }),
    failures: 0,
    nines: 0,
    lostDisks: 0,
    lostRegions: 0,
  };
  const consistent = profiles.filter((profile) => unmetNeeds(profile, least).length === 0);
  const pool = consistent.length > 0 ? consistent : profiles;
  const attainable = needs.filter(
    (need) => survived.some((name) => name === need.name) && pool.some((one) => need.score(one, least) > 0),
  );
  return { ...least, ...Object.fromEntries(attainable.map(({ name }) => [name, 1])), ...given };
}
