/** Which configurations meet the requirements, best first; and if none does, what to relax. */
import { cheapestOf, type Priced } from './cost.ts';
import type { Profile } from './profile.ts';
import { meanMsOf, unmetNeeds, type Need, type Requirements } from './requirements.ts';

export type PricedProfile = Profile & Priced;

export function priced<P extends Profile>(profile: P, readPercent: number, position = 0): P & Priced {
  const meanMs = meanMsOf(profile, readPercent);
  return { ...profile, meanMs, position, isLinearizable: profile.staleness === 'linearizable' };
}

/** The first `count`, by the rule of the recommendations. */
export function ranked<P extends Profile>(
  profiles: readonly P[],
  requirements: Requirements,
  count: number,
): readonly (P & Priced)[] {
  return cheapest(
    profiles.filter((profile) => unmetNeeds(profile, requirements).length === 0),
    requirements,
    count,
  );
}

export function cheapest<P extends Profile>(
  profiles: readonly P[],
  { readPercent }: Requirements,
  count: number,
): (P & Priced)[] {
  let rest = profiles
    .map((profile, at) => priced(profile, readPercent, at))
    .sort((a, b) => a.meanMs - b.meanMs);
  const found: (P & Priced)[] = [];
  for (let best = cheapestOf(rest); best && found.length < count; best = cheapestOf(rest)) {
    found.push(best);
    rest = rest.filter((other) => !found.includes(other));
  }
  return found;
}

export interface Relaxation<P extends Profile = Profile> {
  readonly needs: readonly Need[];
  /** It qualifies once these needs are lowered to what it offers. */
  readonly profile: P;
}

/** Each way to get a result by lowering as few requirements as possible, and those as little as possible. */
export function relaxations<P extends Profile>(
  profiles: readonly P[],
  requirements: Requirements,
): readonly Relaxation<P>[] {
  const all = profiles.map((profile) => ({ profile, needs: unmetNeeds(profile, requirements) }));
  const fewest = Math.min(...all.map(({ needs }) => needs.length));
  const groups = new Map<string, Relaxation<P>[]>();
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
