/**
 * Plots latency against freshness, with the Pareto front. For any point off the front, another is faster and at least
 * as fresh.
 */
import { scaleLinear } from 'd3-scale';
import type { JSX } from 'preact';
import { listed, share, milliseconds } from '../data/format.ts';
import { round } from '../plots/round.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { Chart, plotHeight, plotWidth } from './chart.tsx';
import { describeSize, withoutSize } from './decision/answer.ts';
import { markClassOf } from './lines.tsx';
import { paretoFront, sameMean, type Position } from './pareto.ts';
import { PointLabels } from './pointLabels.tsx';
import { sourceOf, type BenchView, type SubjectView } from './view.ts';
import { chartWords } from './words/chart.ts';

/** Room for labels above the highest points. */
const headroom = 30;
/** With more points, only recommendations and the front are labelled. */
const labelsMax = 12;

export interface Point {
  readonly subject: SubjectView;
  readonly meanMs: number;
  /** Share of reads that are fresh right after a write was acknowledged. */
  readonly fresh: number;
}

export function pointsOf(subjects: readonly SubjectView[]): Point[] {
  return subjects.flatMap((subject) => {
    const meanMs = subject.load?.all.response.meanMs ?? null;
    const fresh = subject.measured?.staleness?.fresh.find(({ afterMs }) => afterMs === 0)?.fresh;
    return meanMs === null || fresh === undefined ? [] : [{ subject, meanMs, fresh }];
  });
}

export function frontOf(points: readonly Point[]): Point[] {
  return paretoFront(
    points.filter(({ subject }) => !subject.isBroken),
    ({ fresh }) => fresh,
  );
}

/** Shares of fresh reads within this difference are treated as equal. */
const sameFresh = 0.01;

/** The front, plus the points that are within noise of it. */
export function nearFront(points: readonly Point[], front: readonly Point[]): readonly Point[] {
  const isWithinNoise = (a: Point, b: Point): boolean =>
    Math.abs(a.fresh - b.fresh) < sameFresh &&
    a.meanMs < b.meanMs * sameMean &&
    b.meanMs < a.meanMs * sameMean;
  return points
    .filter((point) => !point.subject.isBroken && front.some((member) => isWithinNoise(point, member)))
    .sort((a, b) => a.meanMs - b.meanMs);
}

export function Tradeoff({ view }: { readonly view: BenchView }): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(chartWords);
  const { size, subjects } = view;
  // The recommended one is drawn last, on top.
  const points = pointsOf(subjects).sort(
    (a, b) => Number(a.subject.isRecommended) - Number(b.subject.isRecommended),
  );
  if (points.length < 2) return null;
  const front = frontOf(points);
  const x = scaleLinear([0, Math.max(...points.map(({ meanMs }) => meanMs)) * 1.12], [0, plotWidth]);
  const y = scaleLinear([Math.min(...points.map(({ fresh }) => fresh)) - 0.05, 1], [plotHeight, headroom]);
  const steps = front.map(
    ({ meanMs, fresh }, at) =>
      `${at === 0 ? 'M' : 'H'}${round(x(meanMs))}${at === 0 ? ' ' : 'V'}${round(y(fresh))}`,
  );
  const names = listed(
    nearFront(points, front).map(({ subject }) => subject.name),
    language,
  );
  return (
    <div>
      <Chart
        size={size}
        id={size ? `tradeoff-${size.count}` : 'tradeoff'}
        title={words.tradeoff + (size ? `: ${describeSize(size, language)}` : '')}
        description={words.aboutTradeoff(points.length, names)}
        source={sourceOf(view, view.mode)}
        xName={words.meanLatency}
        yName={words.freshReads}
        legend={[
          { mark: <circle class="dot recommended" r={6} />, text: words.recommended },
          { mark: <circle class="dot" r={6} />, text: words.others },
          { mark: <path class="front" d="M-8 0H8" />, text: words.front },
        ]}
        xTicks={x.ticks(5).map((ms) => ({ at: x(ms), text: milliseconds(ms, language) }))}
        yTicks={y.ticks(5).map((value) => ({ at: y(value), text: share(value, language) }))}
      >
        <path class="front" d={steps.join('')} />
        {points.map(({ subject, meanMs, fresh }) => (
          <circle
            key={subject.name}
            class={`dot ${markClassOf(subject)}`}
            cx={round(x(meanMs))}
            cy={round(y(fresh))}
            r={6}
          >
            <title>{words.point(subject.name, milliseconds(meanMs, language), share(fresh, language))}</title>
          </circle>
        ))}
        <Names size={size} points={points} front={front} x={x} y={y} />
      </Chart>
      <p class="note">{words.aboutFront(names)}</p>
    </div>
  );
}

/** Those worth choosing are always named: the recommendation, and the front with the points that tie with it. */
function Names({
  size,
  points,
  front,
  x,
  y,
}: {
  readonly size: BenchView['size'];
  readonly points: readonly Point[];
  readonly front: readonly Point[];
  readonly x: (ms: number) => number;
  readonly y: (fresh: number) => number;
}): JSX.Element {
  const positionOf = ({ meanMs, fresh }: Point): Position => ({ x: x(meanMs), y: y(fresh) });
  const recommended = points.filter(({ subject }) => subject.isRecommended);
  const required = new Set([...recommended, ...nearFront(points, front)]);
  const labelled = new Set([...required, ...(points.length > labelsMax ? [] : points)]);
  const labels = [...labelled].map((point) => {
    const { subject } = point;
    const style = { isBold: subject.isRecommended, class: markClassOf(subject) };
    const text = withoutSize(subject.name, size);
    return { ...positionOf(point), ...style, text, isRequired: required.has(point) };
  });
  return <PointLabels labels={labels} dots={points.map(positionOf)} />;
}
