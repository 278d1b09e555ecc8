/** Charts the latency of reads and writes against r and w: the median, and a line up to the tail. */
import { scaleLog, type ScaleLogarithmic } from 'd3-scale';
import type { JSX } from 'preact';
import type { Mode } from '../../harness/contract/bench.ts';
import type { Language } from '../../harness/contract/language.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { round } from '../plots/round.ts';
import { Chart, latencyTicks, markerPath, plotHeight, plotWidth, type LegendEntry } from './chart.tsx';
import { idsOf, isCovered, subjectAt, titleOf, type Plane } from './planes.ts';
import { viewsBySize } from './sizes.ts';
import { kinds, msAt, responseOf, tailOf, type Kind } from './tail.ts';
import { sourceOf, type BenchView } from './view.ts';
import { chartWords } from './words/chart.ts';

export function QuorumLatencies(props: {
  readonly view: BenchView;
  readonly planes: readonly Plane[];
}): JSX.Element | null {
  const words = useWords(chartWords);
  const { view, planes } = props;
  const ids = idsOf(planes);
  const charts = (['sim', 'real'] as const).flatMap((mode) =>
    planes.flatMap((plane, at) => {
      const id = `latency${ids[at]}${mode === 'real' ? '-real' : ''}`;
      return isCovered(plane, mode) ? [<QuorumLatency key={id} {...{ id, view, plane, mode }} />] : [];
    }),
  );
  if (charts.length === 0) return null;
  return (
    <section id="latency">
      <h2>{words.byQuorums}</h2>
      <div class="columns plots">{charts}</div>
    </section>
  );
}

function QuorumLatency(props: {
  readonly id: string;
  readonly view: BenchView;
  readonly plane: Plane;
  readonly mode: Mode;
}): JSX.Element {
  const language = useLanguage();
  const words = useWords(chartWords);
  const { id, view, plane, mode } = props;
  const { tail, y } = scaleOf(view, mode);
  const groupWidth = plotWidth / plane.ws.length;
  const step = groupWidth / (plane.rs.length + 0.4);
  const cells = plane.ws.flatMap((w, column) =>
    plane.rs.map((r, row) => ({
      r,
      x: round(column * groupWidth + (row + 0.7) * step),
      subject: subjectAt(plane, r, w),
    })),
  );
  const apart = Math.min(6, step / 4.5);
  return (
    <Chart
      id={id}
      size={sizeOf(plane, view)}
      title={`${words.byQuorums}: ${titleOf(plane, language)}`}
      source={sourceOf(view, mode)}
      description={words.aboutByQuorums(tail)}
      xName={words.readQuorum}
      yName={words.logLatency}
      xTicks={[]}
      yTicks={latencyTicks(y, language)}
      legend={legendOf(plane, tail, language)}
      background={cells
        .filter(({ subject }) => subject?.isRecommended)
        .map(({ x }) => (
          <rect
            key={x}
            class="band"
            x={round(x - step / 2)}
            y={18}
            width={round(step)}
            height={plotHeight - 18}
          />
        ))}
    >
      {plane.ws.map((w, column) => (
        <g key={w} transform={`translate(${round(column * groupWidth)} 0)`}>
          <path class="leader" d={`M0 0V${plotHeight}h${round(groupWidth)}V0`} fill="none" />
          <text x={round(groupWidth / 2)} y={12} text-anchor="middle" font-weight="bold">
            {`w=${w}`}
          </text>
        </g>
      ))}
      {cells.map(({ r, x, subject }) => (
        <g key={x}>
          <text class="tick" x={x} y={plotHeight + 17} text-anchor="middle">
            {subject?.isBroken ? `✗${r}` : r}
          </text>
          {kinds.map((kind) => {
            const response = responseOf(subject?.results[mode], kind);
            const median = msAt(response, 50);
            if (!median) return null;
            const [from, to] = [y(median), y(msAt(response, tail) ?? median)];
            return <Spread key={kind} {...{ kind, from, to }} x={x + (kind === 'read' ? -apart : apart)} />;
          })}
        </g>
      ))}
    </Chart>
  );
}

function sizeOf(plane: Plane, view: BenchView): BenchView['size'] {
  return viewsBySize(view).find(({ subjects }) => plane.subjects.every((one) => subjects.includes(one)))
    ?.size;
}

/** All charts of a mode share their percentile and their axis, so that they can be compared. */
function scaleOf({ subjects }: BenchView, mode: Mode): { tail: number; y: ScaleLogarithmic<number, number> } {
  const all = subjects.map(({ results }) => results[mode]);
  const tail = tailOf(all);
  const times = all
    .flatMap((measured) => kinds.map((kind) => responseOf(measured, kind)))
    .flatMap((response) => [msAt(response, 50), msAt(response, tail)])
    .flatMap((ms) => (ms ? [ms] : []));
  return { tail, y: scaleLog([Math.min(...times) / 1.4, Math.max(...times) * 1.3], [plotHeight, 16]) };
}

function legendOf({ subjects }: Plane, tail: number, language: Language): LegendEntry[] {
  const words = chartWords[language];
  const legend = [
    { mark: <Spread kind="read" x={0} from={0} to={0} />, text: words.readMedian },
    { mark: <Spread kind="write" x={0} from={0} to={0} />, text: words.writeMedian },
    { mark: <path class="interval colour-4" d="M0 6V-6m-3 0h6" />, text: words.upTo(tail) },
  ];
  if (subjects.some(({ isRecommended }) => isRecommended))
    legend.push({
      mark: <rect class="band" x={-6} y={-7} width={12} height={14} />,
      text: words.recommended,
    });
  return legend;
}

/** Reads are hollow circles and writes are filled squares, so that they differ in grey. */
function Spread(props: {
  readonly kind: Kind;
  readonly x: number;
  readonly from: number;
  readonly to: number;
}): JSX.Element {
  const { kind, x, from, to } = props;
  const look = kinds.indexOf(kind);
  return (
    <g class={`interval colour-${look}`}>
      {to !== from && <path d={`M${round(x)} ${round(from)}V${round(to)}m-3 0h6`} />}
      <path class={kind === 'read' ? 'marker hollow' : 'marker'} d={markerPath(look, x, from)} />
    </g>
  );
}
