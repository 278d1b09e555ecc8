/**
 * Events are checked in file order. If their timestamps disagree with it, the file probably combines the logs of
 * several clients. That causes a warning, and the events are sorted by time on request.
 */
import { invokeType, nemesisProcess, type Events } from '../columns/events.ts';
import { History } from '../columns/history.ts';
import { byTime, reordered, type ByTime } from './byTime.ts';
import type { HistoryRead } from './format.ts';
import { retireProcesses } from './retiredProcesses.ts';

/** The first invocation whose timestamp is earlier than that of a preceding completion, or undefined. O(events). */
export function firstOutOfOrder({ length, type, process, timeNs }: Events): number | undefined {
  let latestEnd = -Infinity;
  for (let index = 0; index < length; index++) {
    const time = timeNs[index] as number;
    // An event without a timestamp uses its index as the time.
    if (time === index || process[index] === nemesisProcess) continue;
    if (type[index] !== invokeType) latestEnd = time > latestEnd ? time : latestEnd;
    else if (time < latestEnd) return index;
  }
  return undefined;
}

/** Reverses events that are listed newest first. Undefined for any other order. O(events). */
export function reversedIfDescending(events: Events): Events | undefined {
  const { length, timeNs } = events;
  if (length < 2 || !((timeNs[0] ?? 0) > (timeNs[length - 1] ?? 0))) return undefined;
  for (let index = 1; index < length; index++)
    if ((timeNs[index] ?? 0) > (timeNs[index - 1] ?? 0)) return undefined;
  return reordered(
    events,
    Int32Array.from({ length }, (_, index) => length - 1 - index),
  );
}

/** Sorts a history by time. Throws MalformedHistory. O(events log events). */
export function sortedByTime(
  file: string,
  history: History,
  warnings: readonly string[] = [],
): Required<Pick<HistoryRead, 'history' | 'warnings'>> &
  Pick<HistoryRead, 'looser'> &
  Pick<ByTime, 'origin'> {
  const ordered = byTime(history);
  const renumbered = retireProcesses(ordered.events);
  const split = 'some processes have overlapping operations and were split into several processes';
  return {
    history: new History(renumbered.events, history.reading),
    origin: ordered.origin,
    warnings: [
      ...warnings,
      ...[...renumbered.warnings, ...(ordered.isSplit ? [split] : [])].map(
        (warning) => `${file}: ${warning}`,
      ),
    ],
    ...(ordered.isOrderChosen
      ? { looser: () => new History(retireProcesses(byTime(history, true).events).events, history.reading) }
      : {}),
  };
}
