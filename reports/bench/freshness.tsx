/**
 * Charts how soon reads see a write, measured and as predicted from the latencies alone (Bailis et al.,
 * "Probabilistically Bounded Staleness", VLDB 2012). A large gap means that the system does something that its
 * latencies do not explain.
 */
import { scaleLinear, scalePoint } from 'd3-scale';
import type { JSX } from 'preact';
import type { Staleness } from '../../harness/contract/bench.ts';
import { share } from '../data/format.ts';
import { round } from '../plots/round.ts';
import { plotHeight } from './chart.tsx';
import { Lines, linesWidth, type LineGroup } from './lines.tsx';
import type { SubjectView } from './view.ts';

type Point = Staleness['fresh'][number] & { readonly subject: SubjectView };

export function Freshness({ group }: { readonly group: LineGroup }): JSX.Element | null {
  const { subjects } = group;
  const points = subjects.flatMap((subject) =>
    (subject.measured?.staleness?.fresh ?? []).map((point): Point => ({ subject, ...point })),
  );
  if (points.length === 0) return null;
  const delays = [...new Set(points.map(({ afterMs }) => afterMs))].sort((a, b) => a - b);
  const at = scalePoint(delays, [0, linesWidth(subjects)]);
  const x = (afterMs: number): number => at(afterMs) ?? 0;
  const least = Math.min(...points.flatMap(({ low, predicted }) => [low, predicted ?? low]));
  const y = scaleLinear([Math.max(0, Math.min(0.9, least - 0.03)), 1], [plotHeight, 6]);
  const lines = subjects.map((subject) => ({
    subject,
    points: points
      .filter((point) => point.subject === subject)
      .map(({ afterMs, predicted, fresh }) => [afterMs, predicted ?? fresh] as const),
  }));
  const summary = summaryOf(points);
  return (
    <div>
      <Lines
        id="freshness"
        title="Fresh reads by time since the write"
        description={summary}
        xName="milliseconds since the write was acknowledged"
        xTicks={delays.map((afterMs) => ({ at: x(afterMs), text: String(afterMs) }))}
        yTicks={y.ticks(5).map((value) => ({ at: y(value), text: share(value) }))}
        {...{ group, lines, x, y }}
      >
        {points.map(({ subject, fresh, low, high, afterMs }) => (
          <g key={`${subject.name} ${afterMs}`} class={`interval ${group.classOf(subject)}`}>
            <path d={`M${round(x(afterMs))} ${round(y(low))}V${round(y(high))}`} />
            <circle cx={round(x(afterMs))} cy={round(y(fresh))} r={3.5}>
              <title>{`${subject.name} after ${afterMs} ms: ${share(fresh)}`}</title>
            </circle>
          </g>
        ))}
      </Lines>
      <p class="note">
        {summary}{' '}
        {points.some(({ predicted }) => predicted !== null) && (
          <a href="#method">How this differs from the PBS paper</a>
        )}
      </p>
    </div>
  );
}

function summaryOf(points: readonly Point[]): string {
  const compared = points.flatMap(({ predicted, ...point }) =>
    predicted === null ? [] : [{ ...point, predicted, apart: Math.abs(point.fresh - predicted) }],
  );
  const [first, ...others] = compared;
  const dotsNote = 'Dots are measurements, with 95 % confidence intervals.';
  if (!first) return `${dotsNote} Lines connect them.`;
  const joinedNote =
    compared.length < points.length ? ' Where there is no prediction, a line simply joins the dots.' : '';
  const widest = others.reduce((a, b) => (b.apart > a.apart ? b : a), first);
  const lines = `${dotsNote} Lines are predictions from the network latencies.${joinedNote}`;
  if (widest.apart < 0.0005) return `${lines} Measurements and predictions agree.`;
  // Only repair can make reads fresher than the latencies predict, by more than sampling error could.
  const repairNote =
    widest.fresh - widest.predicted > Math.max(0.02, widest.high - widest.low)
      ? ' The prediction ignores repair mechanisms, which make reads fresher.'
      : '';
  return `${lines} The largest gap is ${(100 * widest.apart).toFixed(1)} percentage points (${widest.subject.name} after ${widest.afterMs} ms: ${share(widest.fresh)}, predicted ${share(widest.predicted)}).${repairNote}`;
}
