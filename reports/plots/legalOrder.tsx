/** The valid order that precedes a violation, drawn through the bars of a lane diagram. */
import type { JSX } from 'preact';
import type { FoundAnomaly } from '../data/anomalies.ts';
import { stateText } from '../data/stateText.ts';
import { truncated, visible } from '../data/text.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { round } from './round.ts';
import { barTop, laneHeight, type LaneLayout } from './lanes.ts';
import { laneWords } from './laneWords.ts';

const stateLengthMax = 14;

/**
 * Each linearization point is as far left as its operation and the previous point allow. Steps outside the diagram are
 * skipped.
 */
export function LegalOrder({
  layout,
  found,
}: {
  readonly layout: LaneLayout;
  readonly found: FoundAnomaly;
}): JSX.Element | null {
  const words = useWords(laneWords);
  const language = useLanguage();
  const bars = new Map(layout.bars.map((bar) => [bar.operation.index, bar]));
  const points: { x: number; y: number; step: number; state: string }[] = [];
  const { prefixOmitted: omitted = 0 } = found.anomaly;
  let x = 0;
  for (const [at, { op, state }] of (found.anomaly.prefix ?? []).entries()) {
    const bar = bars.get(op);
    if (!bar) continue;
    x = Math.max(x + 3, bar.from + 5);
    points.push({
      x,
      y: bar.lane * laneHeight + barTop,
      step: omitted + at + 1,
      state: stateText(state, language),
    });
  }
  if (points.length === 0) return null;
  return (
    <g class="legal-order">
      <path
        class="legal-path"
        d={points.map(({ x: px, y }, at) => `${at === 0 ? 'M' : 'L'}${round(px)} ${round(y)}`).join('')}
      />
      {points.map(({ x: px, y, step, state }) => (
        <g key={step} transform={`translate(${round(px)} ${round(y)})`}>
          <circle r={4} />
          <text class="step" x={7} y={-4}>
            <tspan class="step-number">{step}:</tspan> {truncated(state, stateLengthMax)}
          </text>
          <title>{words.step(step, visible(state, 200))}</title>
        </g>
      ))}
    </g>
  );
}
