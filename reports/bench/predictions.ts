/** Compares the measurements on real processes with what virtual time predicts, for the page and the terminal. */
import type { SubjectResults } from '../../harness/contract/bench.ts';
import { milliseconds, share } from '../data/format.ts';

export const predictionColumns = [
  'metric',
  'predicted',
  'overhead',
  'expected',
  'measured',
  'difference',
] as const;

/** Rows of text under `predictionColumns`. Empty unless the subject was measured in both modes. */
export function predictionRows({ sim, real }: SubjectResults): readonly (readonly string[])[] {
  const latencies = (['read', 'write'] as const).flatMap((kind) => {
    const [predicted = null, measured = null] = [sim, real].map(
      (mode) => mode?.loads[0]?.[kind].response.at.p50,
    );
    if (predicted === null || measured === null) return [];
    const overhead = real?.overhead?.[`${kind}Ms`] ?? null;
    const expected = overhead === null ? null : predicted + overhead;
    const difference = expected === null ? '–' : `${signed(100 * (measured / expected - 1))} %`;
    return [[`${kind} median`, ...[predicted, overhead, expected, measured].map(milliseconds), difference]];
  });
  const freshness = (real?.staleness?.fresh ?? []).flatMap(({ afterMs, fresh, predicted: onThisMachine }) => {
    const predicted = sim?.staleness?.fresh.find((point) => point.afterMs === afterMs)?.fresh;
    if (predicted === undefined || (predicted === 1 && fresh === 1)) return [];
    const expected = onThisMachine ?? predicted;
    const difference = `${signed(100 * (fresh - expected))} points`;
    return [[`fresh after ${afterMs} ms`, share(predicted), '', share(expected), share(fresh), difference]];
  });
  return [...latencies, ...freshness];
}

function signed(value: number): string {
  const rounded = Math.round(value);
  return `${rounded < 0 ? '−' : '+'}${Math.abs(rounded)}`;
}
