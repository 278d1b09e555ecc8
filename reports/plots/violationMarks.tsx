/** Marks each violation on the timeline with a numbered diamond that links to its counterexample. */
import type { JSX } from 'preact';
import type { FoundAnomaly } from '../data/anomalies.ts';
import { atSeconds, capitalised } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { anomalyName } from '../story/explanation.ts';
import { across, type Stage } from './frame.tsx';

/** More diamonds than this would only overlap. */
const marksMax = 100;

export function ViolationMarks({
  stage,
  anomalies,
  detailed,
}: {
  readonly stage: Stage;
  readonly anomalies: readonly FoundAnomaly[];
  /** Number of anomalies that have their own panel. */
  readonly detailed: number;
}): JSX.Element | null {
  const { words, language } = stage;
  const located = anomalies.filter(({ timeNs }) => timeNs !== null).slice(0, marksMax);
  if (located.length === 0) return null;
  const firstNs = Math.min(...located.map(({ timeNs }) => timeNs ?? 0));
  const description = words.firstViolation(located.length, atSeconds(firstNs, language));
  return (
    <svg class="stacked" id="violation-marks" height={34} role="group" aria-labelledby="marks-t marks-d">
      <title id="marks-t">{capitalised(words.violations)}</title>
      <desc id="marks-d">{description}</desc>
      <text class="tick" x={-8} y={21} text-anchor="end">
        {words.violations}
      </text>
      <rect class="plot-edge" width="100%" height={34} />
      {/* The first violation is drawn last, so that its neighbours do not cover it. */}
      {located.toReversed().map(({ number, timeNs, ...found }) => (
        <a key={number} href={number <= detailed ? `#violation-${number}` : '#violations'}>
          <svg
            class="violation-mark"
            data-at={Math.round((timeNs ?? 0) / 1e3)}
            x={across(stage.x(timeNs ?? 0))}
            y={17}
          >
            <path d="M0 -13L13 0L0 13L-13 0Z" />
            <text y={4.5} text-anchor="middle">
              {number}
            </text>
          </svg>
          <title>{`${number}: ${visible(anomalyName(found, language), 60)} ${words.at} ${atSeconds(timeNs ?? 0, language)}`}</title>
        </a>
      ))}
    </svg>
  );
}
