/** What a user needs from a configuration, and how well a configuration does on each of these needs. */
import { worstUnavailability } from '../availability.ts';
import type { Profile } from './profile.ts';
import { strictnessOf, type Staleness } from './staleness.ts';

export interface Requirements {
  readonly readPercent: number;
  /** The probability that a node is down. */
  readonly failureProbability: number;
  readonly staleness: Staleness;
  readonly failures: number;
  /** Of availability: 3 is 99.9 %, and 0 accepts any. */
  readonly nines: number;
  readonly lostDisks: number;
  /** 1 if any region may be lost, otherwise 0. */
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
    score: (profile) => Number(survivesAnyRegion(profile)),
    scoreMin: ({ lostRegions }) => lostRegions,
  },
];

export function unmetNeeds(profile: Profile, requirements: Requirements): readonly Need[] {
  return needs.filter((need) => need.score(profile, requirements) < need.scoreMin(requirements));
}
