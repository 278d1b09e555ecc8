/** Which configurations meet the requirements, best first; and if none does, what to relax. */
import { cheapestOf, type Priced } from './cost.ts';
import type { Profile } from './profile.ts';
import { unmetNeeds, type Need, type Requirements } from './requirements.ts';

export type PricedProfile = Profile & Priced;

/** Assumes that the latency of each kind of operation does not depend on the mix. */
export function priced(profile: Profile, readPercent: number): PricedProfile {
  const meanMs = (readPercent * profile.readMs + (100 - readPercent) * profile.writeMs) / 100;
  return { ...profile, meanMs, isLinearizable: profile.staleness === 'linearizable' };
}

/** The first `count`, by the rule of the recommendations. */
export function ranked(
  profiles: readonly Profile[],
  requirements: Requirements,
  count: number,
): readonly PricedProfile[] {
  return cheapest(
    profiles.filter((profile) => unmetNeeds(profile, requirements).length === 0),
    requirements,
    count,
  );
}

function cheapest(
  profiles: readonly Profile[],
  { readPercent }: Requirements,
  count: number,
): PricedProfile[] {
  let rest = profiles.map((profile) => priced(profile, readPercent)).sort((a, b) => a.meanMs - b.meanMs);
  const found: PricedProfile[] = [];
  for (let best = cheapestOf(rest); best && found.length < count; best = cheapestOf(rest)) {
    found.push(best);
    rest = rest.filter((other) => !found.includes(other));
  }
  return found;
}

export interface Relaxation {
  readonly needs: readonly Need[];
  /** It qualifies once these needs are lowered to what it offers. */
  readonly profile: Profile;
}

/** Each way to get a result by lowering as few requirements as possible, and those as little as possible. */
export function relaxations(profiles: readonly Profile[], requirements: Requirements): readonly Relaxation[] {
  const all = profiles.map((profile) => ({ profile, needs: unmetNeeds(profile, requirements) }));
  const fewest = Math.min(...all.map(({ needs }) => needs.length));
  const groups = new Map<string, Relaxation[]>();
  for (const one of all.filter(({ needs }) => needs.length === fewest && fewest > 0)) {
    const key = one.needs.map(({ name }) => name).join();
    groups.set(key, [...(groups.get(key) ?? []), one]);
  }
  return [...groups.values()].flatMap((group) => {
    const needs = group[0]?.needs ?? [];
    let closest = group.map(({ profile }) => profile);
    for (const need of needs) {
      const most = Math.max(...closest.map((profile) => need.score(profile, requirements)));
      closest = closest.filter((profile) => need.score(profile, requirements) === most);
    }
    return cheapest(closest, requirements, 1).map((profile) => ({ needs, profile }));
  });
}
