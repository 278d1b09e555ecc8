/** Splits a benchmark of several cluster sizes. Each gets its own recommendation, since a larger one should survive more. */
import type { BenchSubject } from '../../harness/contract/bench.ts';
import { copiesOf } from '../../harness/decision/profile.ts';
import type { BenchView } from './view.ts';

/** The option by which the user compares sizes. What a key survives depends on `n`, so that comes first. */
export function sweptSize(subjects: readonly BenchSubject[]): 'n' | 'nodes' | undefined {
  const requested = subjects.filter(({ isAlternative }) => !isAlternative);
  return (['n', 'nodes'] as const).find(
    (option) => new Set(requested.flatMap(({ swept }) => swept[option] ?? [])).size > 1,
  );
}

/** The smallest first; or only the whole view, unless sizes are compared. */
export function viewsBySize(view: BenchView): readonly BenchView[] {
  const all = view.results.subjects.map(({ subject }) => subject);
  const option = sweptSize(all);
  if (option === undefined) return [view];
  const sizeOf = (subject: BenchSubject): number => (option === 'n' ? copiesOf(subject) : subject.nodes);
  const sizes = [...new Set(all.map(sizeOf))].sort((a, b) => a - b);
  return sizes.map((count) => ({
    ...view,
    size: { option, count },
    subjects: view.subjects.filter(({ results }) => sizeOf(results.subject) === count),
  }));
}
