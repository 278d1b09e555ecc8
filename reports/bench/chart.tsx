/** Shared chart components: frame, grid, axes and non-overlapping line labels. */
import type { ComponentChildren, JSX } from 'preact';
import { milliseconds } from '../data/format.ts';
import { round } from '../plots/round.ts';
import type { Language } from '../../harness/contract/language.ts';

/** In SVG units; the page scales the chart to the width of a column. */
const chartWidth = 560;
const chartHeight = 300;
const margin = { left: 70, right: 14, top: 26, bottom: 40 };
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
  const values = powers.length > 3 ? powers : powers.flatMap((power) => [power, 2 * power, 5 * power]);
  return values
    .filter((ms) => ms >= from && ms <= to)
    .map((ms) => ({ at: scale(ms), text: milliseconds(ms, language) }));
}

export interface ChartProps {
  readonly id: string;
  readonly title: string;
  /** A one-sentence summary of the chart and its main numbers, for screen readers. */
  readonly description: string;
  readonly xTicks: readonly Tick[];
  readonly yTicks: readonly Tick[];
  readonly xName: string;
  readonly children: ComponentChildren;
}

export function Chart({ id, title, description, xTicks, yTicks, xName, children }: ChartProps): JSX.Element {
  return (
    <div class="scroll">
      <svg
        class="plot chart"
        id={id}
        viewBox={`0 0 ${chartWidth} ${chartHeight}`}
        role="img"
        aria-labelledby={`${id}-t ${id}-d`}
      >
        <title id={`${id}-t`}>{title}</title>
        <desc id={`${id}-d`}>{description}</desc>
        <text class="plot-title" y={14}>
          {title}
        </text>
        <g transform={`translate(${margin.left} ${margin.top})`}>
          {yTicks.map(({ at, text }) => (
            <g key={text}>
              <line class="grid" x2={plotWidth} y1={round(at)} y2={round(at)} />
              <text class="tick" x={-8} y={round(at) + 4} text-anchor="end">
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
          {children}
        </g>
      </svg>
    </div>
  );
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
