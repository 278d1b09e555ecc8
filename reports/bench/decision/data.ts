/** The input of a decision, from the page's view. The page carries it for its script. */
import type { Recommendation } from '../../../harness/contract/bench.ts';
import { defaultFailureProbability } from '../availability.ts';
import { isFresh, isLinearizable, recommendedFreshAfterMs } from '../choice.ts';
import { profileOf, readPercentOf, type Profile } from './profile.ts';
import { ranked } from './ranking.ts';
import { downOf, withDefaults, type Requirements } from './requirements.ts';
import { availabilityText } from '../../data/availability.ts';
import { listed, milliseconds } from '../../data/format.ts';
import { visible } from '../../data/text.ts';
import type { BenchView } from '../view.ts';
import type { DecisionData } from './choice.tsx';
import { describeRelaxations } from './relaxations.ts';
import { describeTradeOffs } from './tradeOffs.ts';

/** The initial requirements are those of the first recommendation. */
export function decisionOf({ results, subjects }: BenchView): DecisionData {
  const [load] = subjects.flatMap((subject) => subject.load ?? []);
  const profiles = subjects
    .filter(({ isBroken, failed }) => !isBroken && failed === null)
    .flatMap(({ name, results, measured }) => (measured && profileOf(name, results, measured)) ?? [])
    .map(withVisibleText);
  const given = {
    ...results.requirements,
    readPercent: load ? readPercentOf(load) : 50,
    failureProbability: results.failureProbability ?? defaultFailureProbability,
  };
  return { profiles, initial: withDefaults(given, profiles, ['failures']) };
}

function withVisibleText({ staleBecause, tolerance, ...profile }: Profile): Profile {
  const regions = tolerance?.regions?.map((one) => ({ ...one, region: visible(one.region, 60) }));
  return {
    ...profile,
    staleBecause: staleBecause === null ? null : visible(staleBecause, 200),
    tolerance: tolerance && { ...tolerance, ...(regions && { regions }) },
  };
}

/** What the controls say for the requirements of a recommendation. */
export function tradeOffsOf(
  { question, subject, runnerUp }: Recommendation,
  view: BenchView,
): readonly string[] {
  const { profiles, initial } = decisionOf(view);
  const wanted: Requirements = {
    ...initial,
    staleness: question === 'fresh' ? recommendedFreshAfterMs : initial.staleness,
  };
  if (subject === null) {
    // What lacks evidence may still qualify.
    const isOpen =
      view.results.requirements === undefined &&
      view.subjects.some(
        ({ results }) =>
          (question === 'fresh' ? isFresh(results, recommendedFreshAfterMs) : isLinearizable(results)) ===
          'unknown',
      );
    return isOpen ? [] : describeRelaxations(profiles, wanted);
  }
  const [best, second] = [subject, runnerUp].map((id) => {
    const found = view.subjects.find(({ results }) => results.subject.name === id);
    return profiles.find(({ name }) => name === found?.name);
  });
  if (best === undefined) return [];
  return [
    ...describeTradeOffs(best, second, wanted),
    ...describeMostAvailable(profiles, wanted, [best, second]),
    ...describeLeaders(view),
  ];
}

/** The fastest is often not the most available, and the terminal has no chart to show that. */
function describeMostAvailable(
  profiles: readonly Profile[],
  wanted: Requirements,
  named: readonly (Profile | undefined)[],
): readonly string[] {
  const downtime = (profile: Profile | undefined): number => (profile && downOf(profile, wanted)) ?? Infinity;
  const [most] = [...ranked(profiles, wanted, profiles.length)].sort((a, b) => downtime(a) - downtime(b));
  if (!most || named.some((profile) => downtime(profile) <= downtime(most))) return [];
  return [
    `The most available is ${most.name}: ${availabilityText(downtime(most))}, with a mean latency of ${milliseconds(most.meanMs)}.`,
  ];
}

/** Elections put a leader in any region, and a benchmark has too few runs to average that out. */
function describeLeaders({ subjects }: BenchView): readonly string[] {
  const led = subjects
    .filter(({ results }) => results.subject.leader === undefined)
    .filter(({ load }) => load?.regions?.some(({ hasLeader }) => hasLeader));
  if (led.length === 0) return [];
  const names = led.length > 3 ? 'each configuration with a leader' : listed(led.map(({ name }) => name));
  return [
    `The latency of ${names} depends on the leader’s region, which varies with the seed. Compare several seeds.`,
  ];
}
