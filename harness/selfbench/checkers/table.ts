/** Formats the measurements for the terminal. */
import { aligned } from '../../../reports/data/format.ts';
import type { CaseSummary } from './rounds.ts';

/** How the time grows with the size of a case. */
export interface Growth {
  readonly small: string;
  readonly large: string;
  readonly operationsRatio: number;
  readonly timeRatio: number;
}

const header = ['case', 'median', 'range', 'cpu', 'target', 'setup', 'peak', 'result'];

/** One row per case. */
export function tableOf(summaries: readonly CaseSummary[]): string {
  return aligned([header, ...summaries.map(rowOf)], '  ', isNumeric).join('\n');
}

const isNumeric = (column: number): boolean => column > 0 && column < header.length - 1;

function rowOf(summary: CaseSummary): string[] {
  const { name, meaning, milliseconds, medianMs, medianCpuMs, aimMs, aimMib, medianPreparationMs, peakMib } =
    summary;
  return [
    `${name}: ${meaning}`,
    `${duration(medianMs)}${medianMs <= aimMs ? '' : ' !'}`,
    `${duration(milliseconds[0] ?? NaN)} – ${duration(milliseconds.at(-1) ?? NaN)}`,
    duration(medianCpuMs),
    duration(aimMs),
    duration(medianPreparationMs),
    aimMib === undefined ? `${Math.round(peakMib)} MiB` : `${Math.round(peakMib)} of ${aimMib} MiB`,
    `${summary.isExpected ? '' : 'WRONG: '}${summary.result}`,
  ];
}

export function duration(ms: number): string {
  return ms < 1000 ? `${ms.toPrecision(ms < 1 ? 1 : ms < 10 ? 2 : 3)} ms` : `${(ms / 1000).toPrecision(3)} s`;
}

/** The growth for each pair whose cases were both measured. */
export function growthOf(
  pairs: readonly { readonly small: string; readonly large: string }[],
  summaries: readonly CaseSummary[],
): Growth[] {
  const named = new Map(summaries.map((summary) => [summary.name, summary]));
  return pairs.flatMap(({ small, large }) => {
    const [less, more] = [named.get(small), named.get(large)];
    if (!less || !more) return [];
    const operationsRatio = more.operations / less.operations;
    return [{ small, large, operationsRatio, timeRatio: more.medianMs / less.medianMs }];
  });
}

export function describeGrowth({ small, large, operationsRatio, timeRatio }: Growth): string {
  return `${large} has ${operationsRatio.toPrecision(2)} times the operations of ${small}, and takes ${timeRatio.toPrecision(2)} times as long`;
}

/** What more output costs on the same input: the figures of the case `more` divided by those of `less`. */
export interface OutputCost {
  readonly less: string;
  readonly more: string;
  readonly timeRatio: number;
  readonly cpuRatio: number;
  readonly memoryRatio: number;
}

/** The cost for each pair whose cases were both measured. */
export function outputCostsOf(
  pairs: readonly Pick<OutputCost, 'less' | 'more'>[],
  summaries: readonly CaseSummary[],
): OutputCost[] {
  return pairs.flatMap((pair) => {
    const [less, more] = [pair.less, pair.more].map((wanted) =>
      summaries.find(({ name }) => name === wanted),
    );
    if (!less || !more) return [];
    return {
      ...pair,
      timeRatio: more.medianMs / less.medianMs,
      cpuRatio: more.medianCpuMs / less.medianCpuMs,
      memoryRatio: more.peakMib / less.peakMib,
    };
  });
}

export function describeOutputCost({ less, more, timeRatio, cpuRatio, memoryRatio }: OutputCost): string {
  return `${more} takes ${timeRatio.toFixed(2)} times the time of ${less}, ${cpuRatio.toFixed(2)} times its CPU time and ${memoryRatio.toFixed(2)} times its peak memory`;
}
