/** Orders the subjects for a short table: the recommendation, then those that meet the requirements, the fastest first. */
import type { Language } from '../../harness/contract/language.ts';
import { decisionOf } from './decision/data.ts';
import { priced, type PricedProfile } from '../../harness/decision/ranking.ts';
import { unmetNeeds } from '../../harness/decision/requirements.ts';
import type { BenchView, SubjectView } from './view.ts';
import { viewsBySize } from './sizes.ts';
import { regionWords } from './words/region.ts';

export interface Standing {
  readonly subject: SubjectView;
  /** Undefined if it was not measured, had errors or violated its guarantee. */
  readonly profile: PricedProfile | undefined;
  readonly isSuitable: boolean;
}

export function standingsOf(view: BenchView): readonly Standing[] {
  const decisions = viewsBySize(view).map((one) => ({ ...decisionOf(one), subjects: one.subjects }));
  const standings = view.subjects.map((subject) => {
    const { profiles, initial } = decisions.find(({ subjects }) => subjects.includes(subject))!;
    const found = profiles.find(({ name }) => name === subject.name);
    const unmet = found ? unmetNeeds(found, initial).length : Number.MAX_SAFE_INTEGER;
    const profile = found && priced(found, initial.readPercent);
    return { subject, profile, isSuitable: unmet === 0, rank: subject.isRecommended ? -1 : unmet };
  });
  return standings.sort((a, b) => a.rank - b.rank || (a.profile?.meanMs ?? 0) - (b.profile?.meanMs ?? 0));
}

/** The worst that the loss of one region does. */
export function describeRegionLoss({ tolerance }: SubjectView, language: Language): string {
  const words = regionWords[language];
  const regions = tolerance?.regions;
  if (regions === undefined) return '–';
  if (regions.some(({ read, write }) => !read && !write)) return words.mayStop;
  if (regions.some(({ write }) => !write)) return words.noWrites;
  if (regions.some(({ read }) => !read)) return words.noReads;
  return regions.every(({ keepsWrites }) => keepsWrites) ? words.survives : words.losesData;
}
