/**
 * Which configurations meet the requirements, best first; and if none does, what to relax.
 *
 * The cost is the mean latency: the time that clients spend waiting and, by Little's law, the number of requests in flight.
 */
import type { Profile } from './profile.ts';
import {
  downOf,
  isConsistentEnough,
  meanMsOf,
  needs as allNeeds,
  unmetNeeds,
  type Need,
  type Requirements,
} from './requirements.ts';

interface Priced {
  readonly meanMs: number;
}

export type PricedProfile = Profile & Priced;

/** Latencies that differ by less than this share tie. */
const latencyTolerance = 0.05;

export function isAboutAsFast(one: Priced, other: Priced): boolean {
  return one.meanMs <= other.meanMs * (1 + latencyTolerance);
}

export function priced<P extends Profile>(profile: P, readPercent: number): P & Priced {
  return { ...profile, meanMs: meanMsOf(profile, readPercent) };
}

/** The fastest first. Equal latencies go by name, so that the order of the input never matters. */
function byLatency<P extends Profile>(profiles: readonly P[], { readPercent }: Requirements): (P & Priced)[] {
  const nameOf = ({ name }: Profile): string => name.split(' ').sort().join(' ');
  return profiles
    .map((profile) => priced(profile, readPercent))
    .sort((a, b) => a.meanMs - b.meanMs || nameOf(a).localeCompare(nameOf(b), 'en'));
}

/** Those that meet the requirements, the fastest first. */
export function suitable<P extends Profile>(
  profiles: readonly P[],
  requirements: Requirements,
): (P & Priced)[] {
  const meeting = profiles.filter((profile) => unmetNeeds(profile, requirements).length === 0);
  return byLatency(meeting, requirements);
}

/** The best `count` of those that meet the requirements. */
export function ranked<P extends Profile>(
  profiles: readonly P[],
  requirements: Requirements,
  count: number,
): readonly (P & Priced)[] {
  return cheapest(suitable(profiles, requirements), requirements, count);
}

/** The best `count`, whether or not they meet the requirements. */
export function cheapest<P extends Profile>(
  profiles: readonly P[],
  requirements: Requirements,
  count: number,
): (P & Priced)[] {
  const rest = byLatency(profiles, requirements);
  const found: (P & Priced)[] = [];
  while (rest.length > 0 && found.length < count) {
    const tied = rest.filter((one) => isAboutAsFast(one, rest[0]!));
    const best = winnerOfTie(tied, requirements);
    found.push(best);
    rest.splice(rest.indexOf(best), 1);
  }
  return found;
}

/** What is not known counts as the worst. */
interface Merits extends Priced {
  readonly down: number;
  readonly lostDisks: number;
}

/** Of those that no other dominates: the smallest cluster, then the most available, then the most durable. */
function winnerOfTie<P extends PricedProfile>(tied: readonly P[], requirements: Requirements): P {
  const all = tied.map((profile) => ({
    profile,
    meanMs: profile.meanMs,
    // Without a figure, more failures survived still mean less downtime.
    down: downOf(profile, requirements) ?? 1 + 1 / (1 + profile.failures),
    lostDisks: profile.tolerance?.lostDisks ?? 0,
    isLinearizable: Number(profile.staleness === 'linearizable'),
  }));
  all.sort(
    (a, b) =>
      a.profile.nodes - b.profile.nodes ||
      a.down - b.down ||
      b.lostDisks - a.lostDisks ||
      b.isLinearizable - a.isLinearizable,
  );
  return all.find((one) => !all.some((other) => isAsGood(other, one) && !isAsGood(one, other)))!.profile;
}

function isAsGood(one: Merits, other: Merits): boolean {
  return one.meanMs <= other.meanMs && one.down <= other.down && one.lostDisks >= other.lostDisks;
}

/** The slowest of those that are clearly faster than `best`. One is passed over if a still faster one offers as much. */
export function nextFaster(
  profiles: readonly Profile[],
  requirements: Requirements,
  best: PricedProfile,
): PricedProfile | undefined {
  const faster = byLatency(profiles, requirements).filter(
    (one) => !isAboutAsFast(best, one) && !best.indistinguishable?.includes(one.name),
  );
  return faster.findLast(
    (one, at) => !faster.slice(0, at).some((other) => offersAsMuch(other, one, requirements)),
  );
}

function offersAsMuch(one: Profile, other: Profile, requirements: Requirements, needs = allNeeds): boolean {
  return needs.every((need) => need.score(one, requirements) >= need.score(other, requirements));
}

/** Those that some requirements would lead to: no other is about as fast and offers more, or is faster and offers as much. */
export function worthChoosing(profiles: readonly Profile[], requirements: Requirements): PricedProfile[] {
  const all = byLatency(profiles, requirements);
  const needs = allNeeds.filter(({ name }) => name !== 'latencyMs');
  const beats = (one: PricedProfile, other: PricedProfile): boolean => {
    if (!offersAsMuch(one, other, requirements, needs)) return false;
    const offersMore = !offersAsMuch(other, one, requirements, needs);
    return offersMore ? isAboutAsFast(one, other) : all.indexOf(one) < all.indexOf(other);
  };
  return all.filter((one) => !all.some((other) => beats(other, one)));
}

export interface Relaxation<P extends Profile = Profile> {
  readonly needs: readonly Need[];
  /** They qualify once these needs are lowered to what they offer. */
  readonly closest: readonly P[];
  /** The best of them. */
  readonly profile: P;
}

/**
 * Each way to get a result by lowering as few requirements as possible, and those as little as possible. Consistency is never
 * among them: only the user knows whether the application can do with less.
 */
export function relaxations<P extends Profile>(
  profiles: readonly P[],
  requirements: Requirements,
): readonly Relaxation<P>[] {
  const all = profiles
    .filter((profile) => isConsistentEnough(profile, requirements))
    .map((profile) => ({ profile, needs: needsToLower(profile, requirements) }));
  const fewest = Math.min(...all.map(({ needs }) => needs.length));
  const groups = new Map<string, typeof all>();
  for (const one of all.filter(({ needs }) => needs.length === fewest && fewest > 0)) {
    const key = one.needs.map(({ name }) => name).join();
    groups.set(key, [...(groups.get(key) ?? []), one]);
  }
  return [...groups.keys()].sort().flatMap((key) => {
    const group = groups.get(key)!;
    const needs = group[0]?.needs ?? [];
    let closest = group.map(({ profile }) => profile);
    for (const need of [...needs, ...allNeeds]) {
      const offerOf = (profile: P): number =>
        Math.min(need.score(profile, requirements), need.scoreMin(requirements));
      const most = Math.max(...closest.map(offerOf));
      closest = closest.filter((profile) => offerOf(profile) === most);
    }
    return cheapest(closest, requirements, 1).map((profile) => ({ needs, closest, profile }));
  });
}

/** Lowering the failures also lowers the lost disks that go with them. */
function needsToLower(profile: Profile, requirements: Requirements): readonly Need[] {
  const lowered = { ...requirements, failures: Math.min(profile.failures, requirements.failures) };
  const remaining = unmetNeeds(profile, lowered);
  return unmetNeeds(profile, requirements).filter(
    (need) => need.name === 'failures' || remaining.includes(need),
  );
}
