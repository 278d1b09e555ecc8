/**
 * Charts the latency distribution, on a logarithmic percentile axis where each additional nine gets the same width.
 */
import { scaleLog } from 'd3-scale';
import type { JSX } from 'preact';
import { useLanguage, useWords } from '../page/language.ts';
import { decimal } from '../data/format.ts';
import { latencyTicks, plotHeight } from './chart.tsx';
import { Lines, linesWidth, type Line, type LineGroup } from './lines.tsx';
import { kinds } from './tail.ts';
import { chartWords } from './words/chart.ts';
import { loadFor } from '../../harness/decision/findings.ts';

const ticks = [0, 90, 99, 99.9, 99.99, 99.999];

/** 90 % is 1, 99 % is 2 … */
export function ninesOf(percentile: number): number {
  return -Math.log10(1 - percentile / 100);
}

export function PercentileCurves({ groups }: { readonly groups: readonly LineGroup[] }): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(chartWords);
  const charts = groups.flatMap((group) =>
    kinds.map((kind) => ({
      group,
      kind,
      lines: group.subjects.map((subject): Line => {
        const load = subject.measured && loadFor(kind, subject.measured);
        const curve = load?.[kind].response.curve ?? [];
        return { subject, points: curve.filter(([percentile, ms]) => percentile < 100 && ms > 0) };
      }),
    })),
  );
  const all = charts.flatMap(({ lines }) => lines.flatMap(({ points }) => points));
  if (all.length === 0) return null;
  const times = all.map(([, ms]) => ms);
  const most = Math.max(1, ...all.map(([percentile]) => ninesOf(percentile)));
  const width = linesWidth(groups.flatMap(({ subjects }) => subjects));
  const x = (percentile: number): number => (ninesOf(percentile) / most) * width;
  const y = scaleLog([Math.min(...times) / 1.2, Math.max(...times) * 1.2], [plotHeight, 0]);
  return (
    <>
      {charts.map(({ group, kind, lines }) => (
        <Lines
          key={kind + group.id}
          id={`percentiles-${kind}`}
          title={kind === 'read' ? words.readLatency : words.writeLatency}
          description={kind === 'read' ? words.aboutReadLatency : words.aboutWriteLatency}
          xName={words.percentile}
          yName={words.logLatency}
          xTicks={ticks
            .filter((percentile) => ninesOf(percentile) <= most + 0.01)
            .map((percentile) => ({ at: x(percentile), text: decimal(`${percentile} %`, language) }))}
          yTicks={latencyTicks(y, language)}
          {...{ group, lines, x, y }}
        />
      ))}
    </>
  );
}
