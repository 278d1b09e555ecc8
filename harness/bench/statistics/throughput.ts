/** The throughput that repetitions of one step show, and which subjects it ranks. */
import { median } from '../../base/median.ts';
import type { Capacity } from '../../contract/bench.ts';

export interface Repetition {
  readonly perSecond: number;
  /** The share of the time in which the cores were in use. */
  readonly busyShare: number;
}

/** By chance, five repetitions all lie above five others once in 252 times. */
export const repetitionRounds = 5;
/** Processes that wait for each other leave some time idle, even when only more cores would help them. */
const busyMin = 0.8;
/** Repetitions within a minute vary less than benchmarks do, so ranges must be this far apart. */
const gapMin = 1.1;

/** Null stands for a repetition that served nothing. */
export function withRepetitions(search: Capacity, attempts: readonly (Repetition | null)[]): Capacity {
  const served = attempts.filter((attempt) => attempt !== null);
  const failedSteps = (search.failedSteps ?? 0) + attempts.length - served.length;
  const repetitions = served.map(({ perSecond }) => perSecond);
  return {
    ...search,
    ...(failedSteps > 0 && { failedSteps }),
    ...(served.length > 0 && {
      perSecond: median(repetitions),
      repetitions,
      isLimitedByCores: median(served.map(({ busyShare }) => busyShare)) >= busyMin,
    }),
  };
}

/** The slower one must have reached a limit of its own: neither a lower bound nor the machine's limit says what it could do. */
export function isFaster({ repetitions: high = [] }: Capacity, slower: Capacity): boolean {
  const { repetitions: low = [], isSaturated, isLimitedByCores } = slower;
  if (Math.min(high.length, low.length) < repetitionRounds) return false;
  return isSaturated && isLimitedByCores === false && Math.min(...high) > gapMin * Math.max(...low);
}
