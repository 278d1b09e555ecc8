/** A follow-up of a simulated run: a healed cluster that has not recovered gets the time that proves a stall. */
import type { Op } from '../../contract/event.ts';
import { faultEventsIn } from '../../contract/faultEvent.ts';
import { message } from '../../contract/messages/index.ts';
import { roundEvents } from '../../contract/round.ts';
import { scriptStep, type FinishedRun, type Step } from '../followUp.ts';

export function* finalDemand(run: FinishedRun): Iterable<Step> {
  const { history, port, roster, progress, stalls } = run;
  const checksProgress = roster.nodes.length > 1 && (stalls !== undefined || run.catchUpMs > 0);
  if (checksProgress && progress.lacksOnlyProbe) progress.caveats.push(message('probe-never-accepted'));
  if (stalls?.atEnd === undefined || !progress.isDemandedOf(roster.nodes) || !hasWholeRoster(history)) return;
  const isStuck = faultEventsIn(history).some((event) => event.kind === 'recovery-write' && !event.ok);
  if (stalls.atEnd === 'if-stuck' && !isStuck) return;
  yield scriptStep(progress.demand(roster.nodes), port.inMs(2 * progress.limitMs));
}

/** False if the roster may no longer name the members, or if one of them is down, which the verdict reports by itself. */
export function hasWholeRoster(history: readonly Op[]): boolean {
  return !hasChangedMembers(history) && faultEventsIn(history).every(({ problems }) => problems.length === 0);
}

export function hasChangedMembers(history: readonly Op[]): boolean {
  if (history.some(({ process, f }) => process === 'nemesis' && f === roundEvents.change)) return true;
  return faultEventsIn(history).some(({ kind }) => kind === 'members-changed' || kind === 'members-given-up');
}
