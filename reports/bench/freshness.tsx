/**
 * Charts how soon reads see a write, measured and as predicted from the latencies alone (Bailis et al.,
 * "Probabilistically Bounded Staleness", VLDB 2012). A large gap means that the system does something that its
 * latencies do not explain.
 */
import { scaleLinear, scalePoint } from 'd3-scale';
import type { JSX } from 'preact';
import type { Staleness } from '../../harness/contract/bench.ts';
import { decimal, share } from '../data/format.ts';
import { round } from '../plots/round.ts';
import type { Language } from '../../harness/contract/language.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { markerPath, plotHeight } from './chart.tsx';
import { Lines, linesWidth, type LineGroup } from './lines.tsx';
import type { SubjectView } from './view.ts';
import { chartWords } from './words/chart.ts';

type Point = Staleness['fresh'][number] & { readonly subject: SubjectView };

export function Freshness({ group }: { readonly group: LineGroup }): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(chartWords);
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
  const isPredicted = points.some(({ predicted }) => predicted !== null);
  const summary = summaryOf(points, language);
  return (
    <div>
      <Lines
        id="freshness"
        title={words.freshness}
        description={summary}
        xName={words.sinceWrite}
        yName={words.freshReads}
        legend={[
          {
            mark: <path class="interval colour-4" d={`M0 -7V7${markerPath(0, 0, 0)}`} />,
            text: words.probes,
          },
          ...(isPredicted
            ? [{ mark: <path class="line colour-4" d="M-8 0H8" />, text: words.prediction }]
            : []),
        ]}
        xTicks={delays.map((afterMs) => ({ at: x(afterMs), text: String(afterMs) }))}
        yTicks={y.ticks(5).map((value) => ({ at: y(value), text: share(value, language) }))}
        {...{ group, lines, x, y }}
      >
        {points.map(({ subject, fresh, low, high, afterMs }) => (
          <g key={`${subject.name} ${afterMs}`} class={`interval ${group.classOf(subject)}`}>
            <path d={`M${round(x(afterMs))} ${round(y(low))}V${round(y(high))}`} />
            <path class="marker" d={markerPath(group.colourOf(subject), x(afterMs), y(fresh))}>
              <title>{words.probe(subject.name, afterMs, share(fresh, language))}</title>
            </path>
          </g>
        ))}
      </Lines>
      <p class="note">
        {summary} {isPredicted && <a href="#method">{words.unlikePaper}</a>}
      </p>
    </div>
  );
}

function summaryOf(points: readonly Point[], language: Language): string {
  const words = chartWords[language];
  const compared = points.flatMap(({ predicted, ...point }) =>
    predicted === null ? [] : [{ ...point, predicted, apart: Math.abs(point.fresh - predicted) }],
  );
  const [first, ...others] = compared;
  const dotsNote = words.aboutDots;
  if (!first) return words.linesConnectThem(dotsNote);
  const joinedNote = compared.length < points.length ? words.withoutPrediction : '';
  const widest = others.reduce((a, b) => (b.apart > a.apart ? b : a), first);
  const lines = words.linesPredict(dotsNote, joinedNote);
  if (widest.apart < 0.0005) return words.agreement(lines);
  // Only repair can make reads fresher than the latencies predict, by more than sampling error could.
  const repairNote =
    widest.fresh - widest.predicted > Math.max(0.02, widest.high - widest.low) ? words.aboutRepair : '';
  const gap = decimal((100 * widest.apart).toFixed(1), language);
  return words.largestGap(
    lines,
    gap,
    widest.subject.name,
    widest.afterMs,
    share(widest.fresh, language),
    share(widest.predicted, language),
    repairNote,
  );
}
