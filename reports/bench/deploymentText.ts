/** Describes a planned deployment, for the terminal and the page. */
import type { BenchResults, BenchSubject, Estimate, SubjectResults } from '../../harness/contract/bench.ts';
import { count, milliseconds } from '../data/format.ts';
import { visible } from '../data/text.ts';

/** Such as `1 in london, 2 in mumbai; led from mumbai`. */
export function describePlacement({ placement = [], leader }: BenchSubject): string {
  const parts = [...new Set(placement)].sort().map((region) => {
    return `${placement.filter((place) => place === region).length} in ${visible(region)}`;
  });
  return parts.join(', ') + (leader === undefined ? '' : `; led from ${visible(leader)}`);
}

export function describeLoss(
  { region, readMs, writeMs }: Estimate['losses'][number],
  leader?: string,
): string {
  const without = `Without ${visible(region)}`;
  if (readMs === null && writeMs === null) return `${without}, it stops.`;
  // The next leader may be anywhere.
  const take = region === leader ? 'take up to' : 'take';
  const [reads, writes] = [readMs, writeMs].map((ms) =>
    ms === null ? 'stop' : `${take} ${milliseconds(ms)}`,
  );
  return `${without}, reads ${reads} and writes ${writes}.`;
}

/** Empty for a subject without a placement. */
export function describeDeployment({ subject, estimate }: SubjectResults): readonly string[] {
  if (subject.placement === undefined) return [];
  const losses = (estimate?.losses ?? []).map((loss) => describeLoss(loss, subject.leader));
  return [`Nodes: ${describePlacement(subject)}.`, ...losses];
}

export function describeSearch({ search, subjects }: BenchResults): readonly string[] {
  if (search === undefined || search.deployments <= subjects.length) return [];
  const pruned =
    'The search was pruned, so a better placement may exist. Up to 7 nodes in 10 regions are searched in full.';
  return [
    `${count(search.deployments)} deployments were ranked by formula, and ${subjects.length} chosen to be measured.`,
    ...(search.isPruned ? [pruned] : []),
  ];
}
