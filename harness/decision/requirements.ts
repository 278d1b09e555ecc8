/** What a user needs from a configuration, and how well a configuration does on each of these needs. */
import { defaultFailureProbability, worstUnavailability } from './availability.ts';
import type { Latencies, Profile } from './profile.ts';
import { strictnessOf, type Staleness } from './staleness.ts';
import type { BenchRequirements } from '../contract/bench.ts';

export interface Requirements extends Omit<BenchRequirements, 'lostDisks'> {
  readonly readPercent: number;
  /** The probability that a node is down. */
  readonly failureProbability: number;
  readonly staleness: Staleness;
  /** Reads and writes must succeed with this many nodes down. */
  readonly failures: number;
  /** Of availability: 3 is 99.9 %, and 0 accepts any. */
  readonly nines: number;
  /** Unless the user gives a number, the nodes that fail may take their disks with them. */
  readonly lostDisks: number | 'as-failures';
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
  // Equal figures may be summed in different ways.
  return tolerance && Number(worstUnavailability(tolerance, failureProbability).toPrecision(12));
}

export function survivesAnyRegion({ tolerance }: Profile): boolean {
  return tolerance?.regions?.every(({ read, write, keepsWrites }) => read && write && keepsWrites) ?? false;
}

/** Whether a partition lost acknowledged writes; or whether that was not tested, and does not follow from the protocol. */
export function mayLoseWrites({ lostWrites, tolerance }: Profile): boolean {
  if (lostWrites === undefined) return false;
  return lostWrites.lost === null ? tolerance === null : lostWrites.lost > 0;
}

export function regionsSurvived(profile: Profile): number {
  return profile.tolerance?.lostRegions ?? 0;
}

/** Assumes that the latency of each kind of operation does not depend on the mix. Infinity if one that it needs is not known. */
export function meanMsOf({ readMs, writeMs }: Latencies, readPercent: number): number {
  const weighted = (ms: number | null, percent: number): number =>
    percent === 0 ? 0 : percent * (ms ?? Infinity);
  return (weighted(readMs, readPercent) + weighted(writeMs, 100 - readPercent)) / 100;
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
    // The durability of a database or of a user's program cannot be computed, and a default must not rule it out for that.
    score: (profile, { lostDisks, failures }) => {
      if (mayLoseWrites(profile)) return 0;
      return profile.tolerance?.lostDisks ?? (lostDisks === 'as-failures' ? failures : 0);
    },
    scoreMin: ({ lostDisks, failures }) => (lostDisks === 'as-failures' ? failures : lostDisks),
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

export function isConsistentEnough(profile: Profile, requirements: Requirements): boolean {
  return unmetNeeds(profile, requirements).every(({ name }) => name !== 'staleness' && name !== 'guarantee');
}

/**
 * Completes the user's requirements. By default a configuration has to be linearizable, and to survive what a majority of the
 * fewest `copies` of a key survives, but at least one failure. Null stands for a system whose survival is only measured, which
 * may be with a single failure.
 */
export function withDefaults(
  { guarantee = 'linearizable', ...given }: Partial<Requirements>,
  copies: readonly (number | null)[],
): Requirements {
  const fewest = copies.length === 0 ? 1 : Math.min(...new Set(copies.map((count) => count ?? 1)));
  return {
    readPercent: 50,
    failureProbability: defaultFailureProbability,
    ...(guarantee === 'linearizable' ? { staleness: guarantee } : { staleness: 'any', guarantee }),
    failures: Math.max(1, Math.floor((fewest - 1) / 2)),
    nines: 0,
    lostDisks: 'as-failures',
    lostRegions: 0,
    ...given,
  };
}
