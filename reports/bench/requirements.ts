/** The requirements that the reader can set on the page, and the subjects that meet them, best first. */
import { failuresSurvived } from '../../harness/verdict/benchFindings.ts';
import { cheapestOf, isFresh, isLinearizable, type Priced } from '../../harness/verdict/benchChoice.ts';
import type { SubjectView } from './view.ts';

export interface Requirements {
  readonly readPercent: number;
  readonly failures: number;
  /** A number is the time after a write, in milliseconds, by which 99.9 % of reads must be fresh. */
  readonly staleness: 'linearizable' | number | 'any';
}

export const readPercents = [5, 25, 50, 75, 95, 99] as const;
export const stalenesses = ['linearizable', 0, 1, 10, 100, 'any'] as const;

export type Ranked = SubjectView & Priced;

export function failuresSurvivedBy({ measured, results }: SubjectView): number {
  return measured ? failuresSurvived(measured, results.subject.nodes) : 0;
}

/** The first `count`, by the rule of the recommendations. Subjects with a violation or with errors never qualify. */
export function ranked(
  subjects: readonly SubjectView[],
  requirements: Requirements,
  count: number,
): readonly Ranked[] {
  let rest = subjects
    .filter((subject) => meets(subject, requirements))
    .flatMap((subject) => {
      const meanMs = meanMsOf(subject, requirements.readPercent / 100);
      return meanMs === null ? [] : [{ ...subject, meanMs }];
    })
    .sort((a, b) => a.meanMs - b.meanMs);
  const found: Ranked[] = [];
  for (let best = cheapestOf(rest); best && found.length < count; best = cheapestOf(rest)) {
    found.push(best);
    rest = rest.filter((other) => !found.includes(other));
  }
  return found;
}

function meets(subject: SubjectView, { failures, staleness }: Requirements): boolean {
  const { results, isBroken, failed } = subject;
  if (isBroken || failed !== null || failuresSurvivedBy(subject) < failures) return false;
  if (staleness === 'any') return true;
  return (staleness === 'linearizable' ? isLinearizable(results) : isFresh(results, staleness)) === true;
}

/** Assumes that the latency of each kind of operation does not depend on the mix. */
function meanMsOf({ load }: SubjectView, readShare: number): number | null {
  const [readMs = null, writeMs = null] = [load?.read.response.meanMs, load?.write.response.meanMs];
  return readMs === null || writeMs === null ? null : readShare * readMs + (1 - readShare) * writeMs;
}
