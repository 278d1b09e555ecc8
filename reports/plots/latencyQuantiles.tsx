/** Plots the latency of successful operations per time window: median, 95th and 99th percentiles, and maximum. */
import { line } from 'd3-shape';
import type { JSX } from 'preact';
import { duration } from '../data/format.ts';
import { quantile, type Window } from '../data/windows.ts';
import { Caption, Frame, type Stage } from './frame.tsx';
import { latencyScaleOf, latencyTicks, type LatencyScale } from './latencyScatter.tsx';

const height = 170;

const quantiles = [
  { share: 0.5, name: 'p50' },
  { share: 0.95, name: 'p95' },
  { share: 0.99, name: 'p99' },
  { share: 1, name: 'max' },
] as const;

interface Point {
  readonly timeNs: number;
  /** Null if no operation succeeded in the window, which leaves a gap in the line. */
  readonly latencyNs: number | null;
}

export function LatencyQuantiles({
  stage,
  windows,
}: {
  readonly stage: Stage;
  readonly windows: readonly Window[];
}): JSX.Element {
  const successful = stage.view.operations.filter(({ outcome }) => outcome === 'ok');
  const y = latencyScaleOf(successful, height);
  const lines = quantiles.map(({ share, name }) => ({ name, points: pointsOf(windows, share) }));
  const [first] = windows;
  const title = stage.words.quantiles(duration(first?.lengthNs ?? 0, stage.language));
  const legend = quantiles.map(
    ({ name }) => [name, <path class={`quantile ${name}`} d="M1 6H19" />] as const,
  );
  return (
    <>
      <Caption title={title} legend={legend} />
      <Frame
        stage={stage}
        id="quantiles"
        title={title}
        description={describe(stage)}
        height={height}
        yTicks={latencyTicks(y)}
      >
        {lines.map(({ name, points }) => (
          <path
            key={name}
            class={`quantile ${name}`}
            d={pathOf(stage, y, points)}
            vector-effect="non-scaling-stroke"
          />
        ))}
      </Frame>
    </>
  );
}

function pointsOf(windows: readonly Window[], share: number): Point[] {
  return windows.map(({ fromNs, toNs, latenciesNs }) => ({
    timeNs: (fromNs + toNs) / 2,
    latencyNs: quantile(latenciesNs, share),
  }));
}

function pathOf(stage: Stage, y: LatencyScale, points: readonly Point[]): string {
  const path = line<Point>()
    .defined(({ latencyNs }) => latencyNs !== null)
    .x(({ timeNs }) => stage.x(timeNs))
    .y(({ latencyNs }) => y(Math.max(1, latencyNs ?? 1)))
    .digits(1);
  return path([...points]) ?? '';
}

function describe(stage: Stage): string {
  const latencies = stage.view.operations
    .filter(({ outcome }) => outcome === 'ok')
    .map(({ startNs, endNs }) => endNs - startNs);
  const ascending = Float64Array.from(latencies).sort();
  const summaries = quantiles.map(
    ({ share, name }) => `${name} ${duration(quantile(ascending, share) ?? NaN, stage.language)}`,
  );
  return `${stage.words.aboutQuantiles}: ${summaries.join(', ')}.`;
}
