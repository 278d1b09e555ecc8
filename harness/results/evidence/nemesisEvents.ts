/** The nemesis events of a run, which record its faults and its recovery. */
import type { Op } from '../../contract/event.ts';
import { decodeFaultEvent, type FaultEvent } from '../../contract/faultEvent.ts';
import { nemesisProcess } from '../../history/columns/events.ts';
import type { History } from '../../history/columns/history.ts';

/** The events as they are stored. O(events). */
export function nemesisEventsOf(history: History): readonly Op[] {
  const events: Op[] = [];
  history.events.process.forEach((process, index) => {
    if (process === nemesisProcess) events.push(history.op(index));
  });
  return events;
}

/** O(events). */
export function faultEventsOf(history: History): readonly FaultEvent[] {
  return nemesisEventsOf(history).map(decodeFaultEvent);
}

/** The event that ends the main phase. Absent if the run was cut short. */
export function healOf(events: readonly FaultEvent[]): FaultEvent | undefined {
  return events.findLast(({ kind }) => kind === 'heal');
}
