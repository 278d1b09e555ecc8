/** Plots completed operations per second for each time window, stacked by outcome. */
import { scaleLinear } from 'd3-scale';
import type { JSX } from 'preact';
import { count, duration } from '../data/format.ts';
import { outcomeNames } from '../data/outcomes.ts';
import type { Window } from '../data/windows.ts';
import { Caption, Frame, type Stage } from './frame.tsx';
import { round } from './round.ts';

const height = 130;
const outcomes = ['ok', 'mismatch', 'fail', 'info'] as const;

export function Throughput({
  stage,
  windows,
}: {
  readonly stage: Stage;
  readonly windows: readonly Window[];
}): JSX.Element {
  const { words, language } = stage;
  const y = scaleLinear()
    .domain([0, Math.max(1, ...windows.map((window) => perSecond(window, total(window))))])
    .nice(3)
    .range([height, 0]);
  const [first] = windows;
  const completed = windows.reduce((sum, window) => sum + total(window), 0);
  const title = words.throughput(duration(first?.lengthNs ?? 0, language));
  const legend = outcomes.map(
    (outcome) =>
      [
        outcomeNames[language][outcome],
        <rect class={`bars ${outcome}`} x={6} y={0.5} width={13} height={11} />,
      ] as const,
  );
  return (
    <>
      <Caption title={title} legend={legend} />
      <Frame
        stage={stage}
        id="throughput"
        title={title}
        description={words.aboutThroughput(count(completed, language))}
        height={height}
        yTicks={y.ticks(3).map((value) => ({ y: y(value), text: count(value, language) }))}
      >
        {outcomes.map((outcome, at) => (
          <path
            key={outcome}
            class={`bars ${outcome}`}
            d={barsPath(stage, y, windows, at)}
            vector-effect="non-scaling-stroke"
          />
        ))}
      </Frame>
    </>
  );
}

function total(window: Window): number {
  return window.ok + window.mismatch + window.fail + window.info;
}

function perSecond(window: Window, number: number): number {
  return (number * 1e9) / window.lengthNs;
}

function barsPath(
  stage: Stage,
  y: (value: number) => number,
  windows: readonly Window[],
  at: number,
): string {
  const bars: string[] = [];
  for (const window of windows) {
    const below = outcomes.slice(0, at).reduce((sum, outcome) => sum + window[outcome], 0);
    const own = window[outcomes[at] ?? 'ok'];
    if (own === 0) continue;
    const [from, to] = [stage.x(window.fromNs), stage.x(window.toNs)];
    const [bottom, top] = [y(perSecond(window, below)), y(perSecond(window, below + own))];
    // Leave a thin gap between bars, so that adjacent windows are distinguishable.
    bars.push(
      `M${round(from + 0.5)} ${round(bottom)}H${round(Math.max(from + 1, to - 0.5))}V${round(top)}H${round(from + 0.5)}Z`,
    );
  }
  return bars.join('');
}
