/**
 * Plots each operation's latency against its invocation time, on a logarithmic scale. Colour and shape show the
 * outcome. The SVG has at most 2,000 marks; the page's script overlays a canvas with all operations.
 */
import { scaleLog, type ScaleLogarithmic } from 'd3-scale';
import type { JSX } from 'preact';

import { count, duration } from '../data/format.ts';
import { outcomeNames, shownOutcomeOf, type ShownOutcome } from '../data/outcomes.ts';
import { sampled } from '../data/sample.ts';
import type { TimedOperation } from '../data/view.ts';
import { Caption, Frame, plotWidth, type Stage, type YTick } from './frame.tsx';
import { round } from './round.ts';

const height = 230;

/** The mark of each outcome, as path commands around a point: a dot, a cross, a triangle, an open circle. */
const shapes: Readonly<Record<ShownOutcome, string>> = {
  ok: 'h0',
  mismatch: 'h0',
  fail: 'm-3 -3l6 6m0 -6l-6 6',
  info: 'm0 -4.5l4.5 8h-9z',
  open: 'm-4 0a4 4 0 1 0 8 0a4 4 0 1 0 -8 0',
};
/** Rare outcomes are drawn last, on top. */
const drawingOrder: readonly ShownOutcome[] = ['ok', 'mismatch', 'fail', 'info', 'open'];

export type LatencyScale = ScaleLogarithmic<number, number>;

/**
 * A scale in nanoseconds, from just below the lowest latency to just above the highest. Spans at least a factor of
 * 30.
 */
export function latencyScaleOf(operations: readonly TimedOperation[], plotHeight: number): LatencyScale {
  let [least, most] = [Infinity, 0];
  for (const { startNs, endNs } of operations) {
    least = Math.min(least, Math.max(1e4, endNs - startNs));
    most = Math.max(most, endNs - startNs);
  }
  const from = Number.isFinite(least) ? least / 1.4 : 1e5;
  return scaleLog()
    .domain([from, Math.max(from * 30, most * 1.6)])
    .range([plotHeight, 0])
    .clamp(true);
}

/** One tick at each power of ten in the scale's domain. */
export function latencyTicks(scale: LatencyScale): YTick[] {
  const [from = 1, to = 1] = scale.domain();
  const ticks: YTick[] = [];
  for (let value = 10 ** Math.ceil(Math.log10(from)); value <= to; value *= 10)
    ticks.push({ y: scale(value), text: duration(value) });
  return ticks;
}

export function LatencyScatter({
  stage,
  kept,
}: {
  readonly stage: Stage;
  /** Operations that the sample must include. */
  readonly kept: ReadonlySet<TimedOperation>;
}): JSX.Element {
  const { words, language } = stage;
  const { operations, endNs } = stage.view;
  const y = latencyScaleOf(operations, height);
  const [fromNs = 1, toNs = 1] = y.domain();
  const shown = sampled(operations, endNs, kept);
  const all = count(operations.length, language);
  const partial = shown.length < operations.length;
  const legend = drawingOrder.map(
    (outcome) =>
      [
        outcomeNames[language][outcome],
        <path class={`mark ${outcome} sample`} d={`M13 6${shapes[outcome]}`} />,
      ] as const,
  );
  return (
    <>
      <Caption title={words.latency} legend={legend} />
      <div
        class="scatter"
        id="scatter"
        data-plot={JSON.stringify({
          units: plotWidth,
          height,
          endNs: stage.x.domain()[1],
          lowNs: fromNs,
          highNs: toNs,
        })}
      >
        <Frame
          stage={stage}
          id="latency"
          title={words.latency}
          description={words.aboutLatency(
            all,
            words.span(duration(fromNs, language), duration(toNs, language)),
          )}
          height={height}
          yTicks={latencyTicks(y)}
        >
          <g class="marks">
            {drawingOrder.map((outcome) => (
              <path key={outcome} class={`mark ${outcome}`} d={markPath(stage, y, shown, outcome)} />
            ))}
          </g>
        </Frame>
        {partial && <p class="note static-only">{words.sample(count(shown.length, language), all)}</p>}
      </div>
    </>
  );
}

function markPath(
  stage: Stage,
  y: LatencyScale,
  shown: readonly TimedOperation[],
  outcome: ShownOutcome,
): string {
  return shown
    .filter((operation) => shownOutcomeOf(operation) === outcome)
    .map(
      ({ startNs, endNs }) =>
        `M${roundToTenth(stage.x(startNs))} ${roundToTenth(y(Math.max(1, endNs - startNs)))}${shapes[outcome]}`,
    )
    .join('');
}

function roundToTenth(value: number): number {
  return round(Math.round(value * 10) / 10);
}
