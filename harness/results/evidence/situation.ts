/** A directed test is evidence only if the situation that it is about arose (harness/directed/attempts.ts). */
import type { FaultEvent, SituationCause } from '../../contract/faultEvent.ts';
import { message, withCoded, type Message } from '../../contract/messages/index.ts';
import type { Gap } from '../../contract/results.ts';

/** The causes that are no fault of the program. */
export const situationCauses: Readonly<Record<Exclude<SituationCause, 'no-failover'>, Message>> = {
  missed: message('leader-missed'),
  stalled: message('preparation-stalled'),
  unfinished: message('test-unfinished'),
};

export function situationGap(events: readonly FaultEvent[]): Gap | undefined {
  const cause = events.find((event) => event.kind === 'no-situation')?.cause;
  if (cause === undefined) return undefined;
  if (cause === 'no-failover')
    return withCoded({
      code: 'no-failover',
      text: message('no-failover'),
    });
  const error = situationCauses[cause];
  return withCoded({
    code: 'no-situation',
    text: message('no-situation', { error }),
    error,
  });
}
