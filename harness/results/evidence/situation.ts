/** A directed test is evidence only if the situation that it is about arose (harness/directed/attempts.ts). */
import type { FaultEvent, SituationCause } from '../../contract/faultEvent.ts';
import type { Gap } from '../../contract/results.ts';

/** The causes that are no fault of the program. */
export const situationCauses: Readonly<Record<Exclude<SituationCause, 'no-failover'>, string>> = {
  missed: 'no attempt is known to have hit the leader, since the other nodes went on at once',
  stalled: 'an operation that prepares it did not succeed in time',
  unfinished: 'the run ended before the test did',
};

export function situationGap(events: readonly FaultEvent[]): Gap | undefined {
  const cause = events.find((event) => event.kind === 'no-situation')?.cause;
  if (cause === undefined) return undefined;
  if (cause === 'no-failover')
    return {
      code: 'no-failover',
      text: 'the test needs a new leader, but in two attempts the majority served nothing without the old one',
    };
  const error = situationCauses[cause];
  return {
    code: 'no-situation',
    text: `the test's situation did not arise, so it is no evidence: ${error}`,
    error,
  };
}
