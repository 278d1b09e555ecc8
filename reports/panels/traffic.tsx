/** The metrics of Maelstrom runs, and whether a challenge is solved. */
import type { JSX } from 'preact';
import type { Results } from '../../harness/contract/results.ts';
import { challengeOutcome } from '../data/challenge.ts';
import { count } from '../data/format.ts';
import { visible } from '../data/text.ts';
import type { FactProps } from './fact.tsx';

/** States the challenge's outcome and lists the missed thresholds. */
export function Challenge({
  results: { traffic },
}: {
  readonly results: Pick<Results, 'traffic'>;
}): JSX.Element | null {
  const { challenge, missed = [] } = traffic ?? {};
  if (challenge === undefined && missed.length === 0) return null;
  return (
    <p class="lead">
      {challenge !== undefined && (
        <b>{`Challenge ${challenge.name}, ${challenge.title}: ${challengeOutcome(challenge)}. `}</b>
      )}
      {missed.map((miss) => `${visible(miss)}. `)}
    </p>
  );
}

/** Availability is left out, because the outcome bar shows it. */
export function trafficFacts({ traffic }: Pick<Results, 'traffic'>): readonly FactProps[] {
  const { messagesPerOperation = null, spreadMs = null } = traffic ?? {};
  const ms = (time: number): string => `${count(Math.round(time))} ms`;
  return [
    ...(messagesPerOperation === null
      ? []
      : [{ name: 'messages per operation', value: messagesPerOperation.toFixed(1) }]),
    ...(spreadMs === null
      ? []
      : [
          {
            name: 'median time to reach all nodes',
            value: ms(spreadMs.median),
            more: `max ${ms(spreadMs.max)}`,
          },
        ]),
  ];
}
