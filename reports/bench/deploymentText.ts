/** Describes a planned deployment, for the terminal and the page. */
import type { BenchResults, BenchSubject, Estimate, SubjectResults } from '../../harness/contract/bench.ts';
import { count, milliseconds } from '../data/format.ts';
import { visible } from '../data/text.ts';
import type { Language } from '../../harness/contract/language.ts';
import { regionWords } from './words/region.ts';

/** Such as `1 in london, 2 in mumbai; led from mumbai`. */
export function describePlacement({ placement = [], leader }: BenchSubject, language: Language): string {
  const words = regionWords[language];
  const parts = [...new Set(placement)].sort().map((region) => {
    return words.inRegion(placement.filter((place) => place === region).length, visible(region));
  });
  return parts.join(', ') + (leader === undefined ? '' : words.ledFrom(visible(leader)));
}

export function describeLoss(
  { region, readMs, writeMs }: Estimate['losses'][number],
  language: Language,
  leader?: string,
): string {
  const words = regionWords[language];
  const lost = visible(region);
  if (readMs === null && writeMs === null) return words.stopsWithout(lost);
  // The next leader may be anywhere.
  const take = (ms: number): string =>
    region === leader ? words.takeUpTo(milliseconds(ms, language)) : words.take(milliseconds(ms, language));
  const reads = readMs === null ? words.stop : take(readMs);
  const writes = writeMs === null ? words.stop : take(writeMs);
  return words.without(lost, reads, writes);
}

/** Empty for a subject without a placement. */
export function describeDeployment(
  { subject, estimate }: SubjectResults,
  language: Language,
): readonly string[] {
  if (subject.placement === undefined) return [];
  const losses = (estimate?.losses ?? []).map((loss) => describeLoss(loss, language, subject.leader));
  return [regionWords[language].placement(describePlacement(subject, language)), ...losses];
}

export function describeSearch({ search, subjects }: BenchResults, language: Language): readonly string[] {
  const words = regionWords[language];
  if (search === undefined || search.deployments <= subjects.length) return [];
  const pruned = words.pruned;
  return [
    words.searched(count(search.deployments, language), subjects.length),
    ...(search.isPruned ? [pruned] : []),
  ];
}
