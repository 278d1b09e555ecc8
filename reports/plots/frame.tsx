/**
 * The frame shared by a run's stacked plots: their size, the x axis in seconds, the shading of active faults, and the
 * violation lines. Each plot draws its data into a nested SVG, so that the page's script can zoom all plots together
 * by changing their viewBoxes. Text stays outside the nested SVG, because it must not be stretched.
 */
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import type { ComponentChildren, JSX } from 'preact';
import type { Language } from '../../harness/contract/language.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { nemesisEventsOf, type HistoryView } from '../data/view.ts';
import { round } from './round.ts';
import { plotWords } from './words.ts';

/** In SVG units. The page scales the plot to the window's width. */
export const width = 1160;
/** Wide enough for the longest fault name. */
export const left = 108;
export const right = 104;
export const plotWidth = width - left - right;

/** Drawing context shared by all plots on a page. */
export interface Stage {
  readonly view: HistoryView;
  readonly language: Language;
  readonly words: (typeof plotWords)[Language];
  readonly faults: ReadonlyMap<string, FaultPlot>;
  /** Nanoseconds → x inside the plot. */
  readonly x: ScaleLinear<number, number>;
  /** The time at which each violation's last operation completed. */
  readonly violationsNs: readonly number[];
  /** When the cluster was healed; null if it never was. */
  readonly healedNs: number | null;
}

export function stageOf(
  view: HistoryView,
  faults: ReadonlyMap<string, FaultPlot>,
  violationsNs: readonly number[],
): Stage {
  const x = scaleLinear()
    .domain([0, Math.max(view.endNs, 1e9)])
    .range([0, plotWidth]);
  const healed = nemesisEventsOf(view.history).findLast(({ f }) => f === 'heal');
  const { language = 'en' } = view;
  return {
    view,
    language,
    words: plotWords[language],
    faults,
    x,
    violationsNs,
    healedNs: healed?.timeNs ?? null,
  };
}

export interface YTick {
  readonly y: number;
  readonly text: string;
}

export interface FrameProps {
  readonly stage: Stage;
  readonly id: string;
  readonly title: string;
  /** A one-sentence description with the main numbers, for screen readers. */
  readonly description: string;
  readonly height: number;
  readonly yTicks: readonly YTick[];
  /** The plot's data, which is stretched when the user zooms. */
  readonly children: ComponentChildren;
  /** Labels, drawn to the right of the plot. */
  readonly labels?: ComponentChildren;
}

export const headroom = 22;

/** One plot in the stack. From back to front: heading, grid, faults, data and violations. */
export function Frame(props: FrameProps): JSX.Element {
  const { stage, id, title, description, height, yTicks, children, labels } = props;
  return (
    <svg
      class="plot"
      id={id}
      viewBox={`0 0 ${width} ${height + headroom + 6}`}
      role="img"
      aria-labelledby={`${id}-t ${id}-d`}
    >
      <title id={`${id}-t`}>{title}</title>
      <desc id={`${id}-d`}>{description}</desc>
      <text class="plot-title" x={left} y={14}>
        {title}
      </text>
      <g transform={`translate(${left} ${headroom})`}>
        <rect class="plot-ground" width={plotWidth} height={height} />
        {yTicks.map(({ y, text }) => (
          <g key={y}>
            <line class="grid" x1={0} x2={plotWidth} y1={round(y)} y2={round(y)} />
            <text class="tick" x={-8} y={round(y) + 4} text-anchor="end">
              {text}
            </text>
          </g>
        ))}
        <Zoomed height={height}>
          <FaultShading stage={stage} height={height} />
          {children}
          <EventLines stage={stage} height={height} />
        </Zoomed>
        <rect class="plot-edge" width={plotWidth} height={height} />
        {labels}
      </g>
    </svg>
  );
}

/** The part of a plot that the script may stretch along x. */
export function Zoomed(props: {
  readonly height: number;
  readonly children: ComponentChildren;
}): JSX.Element {
  return (
    <svg
      class="zoomed"
      width={plotWidth}
      height={props.height}
      viewBox={`0 0 ${plotWidth} ${props.height}`}
      preserveAspectRatio="none"
    >
      {props.children}
    </svg>
  );
}

function FaultShading({ stage, height }: { readonly stage: Stage; readonly height: number }): JSX.Element {
  return (
    <g opacity={0.1}>
      {stage.view.bands.map((band) => (
        <rect
          key={band.index}
          x={round(stage.x(band.fromNs))}
          width={round(Math.max(1, stage.x(band.toNs) - stage.x(band.fromNs)))}
          height={height}
          fill={stage.faults.get(band.fault)?.color ?? 'gray'}
        />
      ))}
    </g>
  );
}

/** Vertical lines across all plots that mark the final heal and each violation. */
export function EventLines({
  stage,
  height,
}: {
  readonly stage: Stage;
  readonly height: number;
}): JSX.Element {
  const path = stage.violationsNs.map((timeNs) => `M${round(stage.x(timeNs))} 0V${height}`).join('');
  return (
    <g>
      {stage.healedNs !== null && (
        <path class="heal-line" d={`M${round(stage.x(stage.healedNs))} 0V${height}`} />
      )}
      <path class="violation-line" d={path} />
    </g>
  );
}

export { round };
