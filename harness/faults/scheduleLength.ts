/** Compares a given schedule with the time limit of its run, which drops the entries that have not started. */
import { message, type Phrase } from '../contract/messages/index.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { isHeld } from './heldFault.ts';
import { isOfSituation } from './situationEntries.ts';

type Timed = Pick<ScheduleEntry, 'atMs' | 'durationMs' | 'params'>;

/** An entry may be meant to last for good, so the time limit makes room for at most this much of it. */
const playedMsMax = 5000;

/** A time limit under which every entry starts: `seconds` if that is one, or else a longer one. */
export function secondsToPlay(entries: readonly Timed[], seconds: number): number {
  const leftOut = entries.filter((entry) => isLeftOut(entry, seconds * 1000));
  return leftOut.reduce((longest, entry) => Math.max(longest, Math.ceil(neededMs(entry) / 1000)), seconds);
}

/** Empty if every entry starts within the time limit. */
export function cutOffWarnings(entries: readonly Timed[], seconds: number): readonly Phrase[] {
  const needed = secondsToPlay(entries, seconds);
  return needed === seconds ? [] : [message('schedule-cut-off', { seconds, needed })];
}

function isLeftOut(entry: Timed, limitMs: number): boolean {
  return isHeld(entry) || isOfSituation(entry) ? neededMs(entry) > limitMs : entry.atMs >= limitMs;
}

/** A held fault starts at the time limit, and situations take turns until the end of their entries. */
function neededMs(entry: Timed): number {
  const { atMs, durationMs } = entry;
  if (isHeld(entry)) return atMs;
  return atMs + (isOfSituation(entry) ? durationMs : Math.min(Math.max(1, durationMs), playedMsMax));
}
