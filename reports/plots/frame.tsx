/**
 * The frame shared by a run's stacked plots: the x axis in seconds, the shading of active faults, and the violation
 * lines. A plot is as wide as the screen allows. It draws its data into a nested SVG, which is stretched to that width,
 * and which the page's script zooms by changing its viewBox. Text stays outside it, and is placed in percent.
 */
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import type { ComponentChildren, JSX } from 'preact';
import type { Language } from '../../harness/contract/language.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { nemesisEventsOf, type HistoryView } from '../data/view.ts';
import { round } from './round.ts';
import { plotWords } from './words.ts';

/** In the units of the nested SVG, which are about pixels on a wide screen. */
export const plotWidth = 1000;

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

/** A position inside a plot, for what lies outside its nested SVG. */
export function across(x: number): string {
  return `${round((100 * x) / plotWidth)}%`;
}

/** The title of a plot, with its legend: the name of each mark, and a sample in a box of 20 by 12 pixels. */
export function Caption(props: {
  readonly title: string;
  readonly legend?: readonly (readonly [name: string, sample: JSX.Element])[];
}): JSX.Element {
  return (
    <p class="key">
      <b>{props.title}</b>
      {props.legend?.map(([name, sample]) => (
        <span key={name}>
          <svg width="20" height="12" aria-hidden="true">
            {sample}
          </svg>
          {name}
        </span>
      ))}
    </p>
  );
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
}

/** One plot in the stack. From back to front: grid, faults, data and violations. */
export function Frame(props: FrameProps): JSX.Element {
  const { stage, id, title, description, height, yTicks, children } = props;
  return (
    <svg class="stacked" id={id} height={height} role="img" aria-labelledby={`${id}-t ${id}-d`}>
      <title id={`${id}-t`}>{title}</title>
      <desc id={`${id}-d`}>{description}</desc>
      {yTicks.map(({ y, text }) => (
        <g key={y}>
          <line class="grid" x1={0} x2="100%" y1={round(y)} y2={round(y)} />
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
      <rect class="plot-edge" width="100%" height={height} />
    </svg>
  );
}

/** The part of a plot that is stretched along x. */
export function Zoomed(props: {
  readonly height: number;
  readonly children: ComponentChildren;
}): JSX.Element {
  return (
    <svg
      class="zoomed"
      width="100%"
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
