/** The last follow-up of a simulated run: a healed cluster that has not recovered gets the time that proves a stall. */
import { faultEventsIn } from '../../contract/faultEvent.ts';
import type { FinishedRun, Step } from '../followUp.ts';

export function* finalDemand({ history, port, roster, progress, stalls }: FinishedRun): Iterable<Step> {
  if (stalls?.atEnd === undefined || !progress.isDemandedOf(roster.nodes)) return;
  const events = faultEventsIn(history);
  const isStuck = events.some((event) => event.kind === 'recovery-write' && !event.ok);
  // The roster no longer names the members, or one of them is down, which the verdict reports by itself.
  const isIncomplete = events.some(
    ({ kind, problems }) => kind === 'members-changed' || kind === 'members-given-up' || problems.length > 0,
  );
  if (isIncomplete || (stalls.atEnd === 'if-stuck' && !isStuck)) return;
  const waits = progress.demand(roster.nodes);
  yield {
    endNs: port.inMs(2 * progress.limitMs),
    dispatch() {
      const next = waits.next();
      return next.done === true ? 'done' : next.value;
    },
  };
}
