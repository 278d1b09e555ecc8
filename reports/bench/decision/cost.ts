/** Which of several configurations is the cheapest. Shared by the recommendations and the report's controls. */

const costTolerance = 0.05;

export interface Priced {
  readonly meanMs: number;
  readonly nodes: number;
  readonly isLinearizable: boolean;
}

/** `ascending` is sorted by cost. Ties go to the smaller cluster, then to the linearizable subject. */
export function cheapestOf<T extends Priced>(ascending: readonly T[]): T | undefined {
  const [first] = ascending;
  return ascending
    .filter(({ meanMs }) => first && isAboutAsCheap(meanMs, first))
    .sort((a, b) => a.nodes - b.nodes || Number(b.isLinearizable) - Number(a.isLinearizable))[0];
}

export function isAboutAsCheap(meanMs: number, than: Pick<Priced, 'meanMs'>): boolean {
  return meanMs <= than.meanMs * (1 + costTolerance);
}
