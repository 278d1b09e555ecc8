/** Shared chart components: frame, grid, axes, legend and non-overlapping line labels. A chart must make sense in a file of its own. */
import type { ComponentChildren, JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { milliseconds } from '../data/format.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { describeQuestion } from './decision/answer.ts';
import { PageDecisions } from './state.ts';
import type { BenchView } from './view.ts';
import { controlWords } from './words/control.ts';
import { round } from '../plots/round.ts';
import type { Language } from '../../harness/contract/language.ts';

/** In SVG units; the page scales the chart to the width of a column. */
export const chartWidth = 560;
/** Without the legend. */
export const chartHeight = 324;
const margin = { left: 70, right: 14, top: 46, bottom: 44 };
export const plotHeight = chartHeight - margin.top - margin.bottom;
export const plotWidth = chartWidth - margin.left - margin.right;

export interface Tick {
  readonly at: number;
  readonly text: string;
}

/** Ticks at the powers of ten of a millisecond scale, plus their multiples by 2 and 5 if there are few. */
export function latencyTicks(
  scale: { (ms: number): number; domain(): readonly number[] },
  language: Language,
): Tick[] {
  const [from = 1, to = 1] = scale.domain();
  const powers: number[] = [];
  for (let power = Math.floor(Math.log10(from)); 10 ** power <= to; power++) powers.push(10 ** power);
  const values = to > 2000 * from ? powers : powers.flatMap((power) => [power, 2 * power, 5 * power]);
  return values
    .filter((ms) => ms >= from && ms <= to)
    .map((ms) => ({ at: scale(ms), text: milliseconds(ms, language) }));
}

export interface LegendEntry {
  /** Drawn around the origin. */
  readonly mark: JSX.Element;
  readonly text: string;
}

export interface ChartProps {
  /** Also the name of its file. */
  readonly id: string;
  readonly title: string;
  /** Whether its figures are simulated, measured or computed. */
  readonly source: string;
  /** Set if it shows only one size, and so states only that size's requirements. */
  readonly size?: BenchView['size'];
  /** A one-sentence summary of the chart and its main numbers, for screen readers. */
  readonly description: string;
  readonly xTicks: readonly Tick[];
  readonly yTicks: readonly Tick[];
  readonly xName: string;
  readonly yName: string;
  readonly legend?: readonly LegendEntry[];
  /** For a chart without axes or legend, whose rows need more or less room than a plot has. */
  readonly addedHeight?: number;
  /** Drawn below the grid. */
  readonly background?: ComponentChildren;
  readonly children: ComponentChildren;
}

const legendPitch = 18;
/** Approximate widths of a letter. */
const letterWidths = { legend: 6.4, title: 8 };

/** Fills lines from the left. */
function placed(legend: readonly LegendEntry[]): readonly (LegendEntry & Record<'x' | 'y', number>)[] {
  let [x, y] = [0, chartHeight + 8];
  return legend.map((entry) => {
    const width = 38 + entry.text.length * letterWidths.legend;
    if (x > 0 && x + width > chartWidth) [x, y] = [0, y + legendPitch];
    x += width;
    return { ...entry, x: round(x - width + 14), y };
  });
}

/** Breaks a text into lines that fit the chart. */
function wrapped(text: string): readonly string[] {
  const length = Math.floor((chartWidth - 12) / letterWidths.legend);
  return text.match(new RegExp(`\\S.{0,${length}}(?= |$)|\\S+`, 'g')) ?? [];
}

export function Chart(props: ChartProps): JSX.Element {
  const words = useWords(controlWords);
  const { id, title, source, description, legend = [], addedHeight = 0, background, children } = props;
  const entries = placed(legend);
  const language = useLanguage();
  const questions = useContext(PageDecisions)
    .filter(({ size }) => props.size === undefined || size?.count === props.size.count)
    .map((decision) => describeQuestion(decision, language));
  const footer = questions.flatMap(wrapped);
  const footerTop = (entries.at(-1)?.y ?? chartHeight - 12) + 12 + addedHeight;
  const height = footerTop + footer.length * labelPitch + 6;
  const titleScale = Math.min(1, (chartWidth - 12) / (title.length * letterWidths.title));
  return (
    <div class={addedHeight === 0 ? 'scroll even' : 'scroll'} data-title={title}>
      <svg
        class="plot chart"
        id={id}
        width={chartWidth}
        height={height}
        viewBox={`0 0 ${chartWidth} ${height}`}
        preserveAspectRatio="xMidYMin slice"
        role="img"
        aria-labelledby={`${id}-t ${id}-d`}
      >
        <title id={`${id}-t`}>{title}</title>
        <desc id={`${id}-d`}>{description}</desc>
        <rect class="paper" width={chartWidth} height={height} />
        <text class="plot-title" transform={`translate(6 17) scale(${titleScale.toFixed(2)})`}>
          {title}
        </text>
        <text class="tick remark" x={6} y={34}>
          {source}
        </text>
        <g transform={`translate(${margin.left} ${margin.top})`}>
          {background}
          <Axes {...props} />
          {children}
        </g>
        {entries.map(({ mark, text, x, y }) => (
          <g key={text} class="key" transform={`translate(${x} ${y})`}>
            {mark}
            <text class="tick remark" x={12} y={4}>
              {text}
            </text>
          </g>
        ))}
        {footer.map((line, at) => (
          <text key={at} class="tick remark" x={6} y={footerTop + (at + 1) * labelPitch - 2}>
            {line}
          </text>
        ))}
      </svg>
      <SmallPrint legend={legend} text={[`${source}.`, ...questions].join(' ')} />
      <p class="save">
        {['svg', 'png'].map((format) => (
          <button key={format} type="button" value={format} aria-describedby={`${id}-t`}>
            {`${words.saveAs} ${format.toUpperCase()}`}
          </button>
        ))}
      </p>
    </div>
  );
}

/** Takes the place of the chart's own legend and remarks on a phone, where those would be too small. */
function SmallPrint(props: { readonly legend: readonly LegendEntry[]; readonly text: string }): JSX.Element {
  return (
    <div class="key small-print">
      {props.legend.map(({ mark, text }) => (
        <span key={text}>
          <svg class="plot" viewBox="-9 -9 18 18" aria-hidden="true">
            {mark}
          </svg>
          {text}
        </span>
      ))}
      <p>{props.text}</p>
    </div>
  );
}

function Axes({ xTicks, yTicks, xName, yName }: ChartProps): JSX.Element {
  return (
    <>
      {yTicks.map(({ at, text }) => (
        <g key={text}>
          <line class="grid" x2={plotWidth} y1={round(at)} y2={round(at)} />
          <text class="tick" x={-6} y={round(at) + 4} text-anchor="end">
            {text}
          </text>
        </g>
      ))}
      {xTicks.map(({ at, text }) => (
        <g key={text}>
          <line class="grid" x1={round(at)} x2={round(at)} y2={plotHeight} />
          <text class="tick" x={round(at)} y={plotHeight + 17} text-anchor="middle">
            {text}
          </text>
        </g>
      ))}
      <text class="tick" x={plotWidth / 2} y={plotHeight + 36} text-anchor="middle">
        {xName}
      </text>
      <text
        class="tick y-name"
        transform={`translate(-57 ${plotHeight / 2}) rotate(-90)`}
        text-anchor="middle"
      >
        {yName}
      </text>
    </>
  );
}

/** A circle, a square, a triangle, a diamond, a triangle on its tip and a cross, each from its centre. */
const markers = [
  'm-3.2 0a3.2 3.2 0 1 0 6.4 0a3.2 3.2 0 1 0 -6.4 0z',
  'm-2.7 -2.7h5.4v5.4h-5.4z',
  'm0 -3.8l3.6 6.4h-7.2z',
  'm0 -4l3.4 4l-3.4 4l-3.4 -4z',
  'm0 3.8l3.6 -6.4h-7.2z',
  'm-3.2 -3.2l6.4 6.4m0 -6.4l-6.4 6.4',
];

/** Each colour has a shape, which tells it from the others in grey. */
export function markerPath(colour: number, x: number, y: number): string {
  return `M${round(x)} ${round(y)}${markers[colour % markers.length]}`;
}

export interface Label {
  readonly y: number;
  readonly text: string;
  readonly className: string;
}

const labelPitch = 14;

/** Moves overlapping labels apart, keeping their order and staying as close to their positions as possible. */
export function spreadLabels<L extends Label>(labels: readonly L[], height: number = plotHeight): L[] {
  const sorted = [...labels].sort((a, b) => a.y - b.y);
  let above = -Infinity;
  const down = sorted.map((label) => ({ ...label, y: (above = Math.max(label.y, above + labelPitch)) }));
  let below = height + labelPitch;
  return down.reverse().map((label) => ({ ...label, y: (below = Math.min(label.y, below - labelPitch)) }));
}
