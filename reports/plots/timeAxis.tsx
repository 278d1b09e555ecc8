/** The x axis below the stacked plots, in seconds since the start of the run. The script redraws it on zoom. */
import type { JSX } from 'preact';
import { decimal } from '../data/format.ts';
import { across, type Stage } from './frame.tsx';

export function TimeAxis({ stage }: { readonly stage: Stage }): JSX.Element {
  return (
    <svg class="stacked" id="time-axis" height={40} aria-hidden="true">
      <g class="ticks">
        {secondTicks(stage).map((second) => (
          <svg key={second} x={across(stage.x(second * 1e9))}>
            <line class="tick-mark" y2={6} />
            <text class="tick" y={20} text-anchor="middle">
              {decimal(String(second), stage.language)}
            </text>
          </svg>
        ))}
      </g>
      <text class="tick" x="50%" y={36} text-anchor="middle">
        {stage.words.axis}
      </text>
    </svg>
  );
}

/** About eight ticks, at round values in seconds. */
function secondTicks(stage: Stage): number[] {
  return stage.x
    .copy()
    .domain(stage.x.domain().map((timeNs) => timeNs / 1e9))
    .ticks(8);
}
