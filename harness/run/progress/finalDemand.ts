/** A follow-up: a healed cluster that has not recovered gets the time that proves a stall. */
import type { Op } from '../../contract/event.ts';
import { faultEventsIn } from '../../contract/faultEvent.ts';
import { message } from '../../contract/messages/index.ts';
import { roundEvents } from '../../contract/round.ts';
import { scriptStep, type FinishedRun, type Step } from '../followUp.ts';
import type { RunnerOptions } from '../runnerOptions.ts';
import type { StallSearch } from './progressCheck.ts';

/** When the healed cluster has to accept a write. A real run follows the rule of a seed with random faults. */
export function demandAtEnd({ stalls, isLive, awaitsCatchUp }: RunnerOptions): StallSearch['atEnd'] {
  return isLive === true && awaitsCatchUp === true ? 'if-stuck' : stalls?.atEnd;
}

export function* finalDemand(run: FinishedRun, options: RunnerOptions): Iterable<Step> {
  const { history, port, roster, progress, stalls } = run;
  const checksProgress = roster.nodes.length > 1 && (stalls !== undefined || run.catchUpMs > 0);
  if (checksProgress && progress.lacksOnlyProbe) progress.caveats.push(message('probe-never-accepted'));
  const atEnd = demandAtEnd(options);
  if (atEnd === undefined || !progress.isDemandedOf(roster.nodes) || !hasWholeRoster(history)) return;
  const isStuck = faultEventsIn(history).some((event) => event.kind === 'recovery-write' && !event.ok);
  if (atEnd === 'if-stuck' && !isStuck) return;
  progress.finalLimitMs = progress.limitMs;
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
