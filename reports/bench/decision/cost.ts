/** Which of several configurations is the cheapest. Shared by the recommendations and the report's controls. */

const costTolerance = 0.05;

export interface Priced {
  /** In the list of configurations. */
  readonly position: number;
  readonly isComputed?: boolean;
  readonly meanMs: number;
  readonly nodes: number;
  readonly isLinearizable: boolean;
}

/**
 * `ascending` is sorted by cost. Ties go to the smaller cluster, then to the linearizable subject. After that, computed
 * costs decide; measured ones would leave the choice to noise, so the first listed wins.
 */
export function cheapestOf<T extends Priced>(ascending: readonly T[]): T | undefined {
  const [first] = ascending;
  const tied = ascending.filter(({ meanMs }) => first && isAboutAsCheap(meanMs, first));
  if (!tied.every(({ isComputed }) => isComputed)) tied.sort((a, b) => a.position - b.position);
  return tied.sort((a, b) => a.nodes - b.nodes || Number(b.isLinearizable) - Number(a.isLinearizable))[0];
}

export function isAboutAsCheap(meanMs: number, than: Pick<Priced, 'meanMs'>): boolean {
  return meanMs <= than.meanMs * (1 + costTolerance);
}
