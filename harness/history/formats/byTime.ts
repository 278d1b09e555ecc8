/**
 * Sorts the events of a history by time. Clocks are coarse, so an operation that ends exactly when another starts is
 * treated as concurrent with it. That is impossible if a process starts an operation exactly when its previous one
 * ended while other operations end then too: some order must be chosen, and `isOrderChosen` is set. The loose mode
 * continues such a process as a new one instead, and so implies no order that the times do not prove.
 */
import type { AssumedRefusal, Refusal } from '../../contract/event.ts';
import { freeProcesses } from './retiredProcesses.ts';
import { Errors } from '../columns/errors.ts';
import { invokeType, nemesisProcess, okType, type Events } from '../columns/events.ts';
import { mapColumns, type Column, type History } from '../columns/history.ts';
import { noEvent } from '../columns/operations.ts';
import { withProcesses } from '../clientNames.ts';

export interface ByTime {
  readonly events: Events;
  /** The original index of each event. */
  readonly origin: Int32Array;
  /** Whether the order implies more than the times prove. */
  readonly isOrderChosen: boolean;
  /** Whether a process with overlapping operations was split into several. */
  readonly isSplit: boolean;
}

/** The latest operation of a process: its end time, and its rank among that process's events at that time. */
interface Lane {
  readonly process: number;
  endsAt: number;
  rank: number;
}

/** A process with more concurrent operations than this has no order worth preserving. */
const lanesMax = 16;

/** Throws MalformedHistory if the events cannot be paired. O(events log events). */
export function byTime(history: History, isLoose = false): ByTime {
  const { events, operations } = history;
  const { length, timeNs } = events;
  const rank = new Int32Array(length);
  const process = Int32Array.from(events.process);
  const rows = operations.start.map((_, row) => row);
  const startOf = (row: number): number => timeNs[operations.start[row] ?? 0] ?? 0;
  const endOf = (row: number): number => timeNs[operations.completion[row] ?? 0] ?? 0;
  rows.sort((a, b) => startOf(a) - startOf(b) || endOf(a) - endOf(b) || a - b);
  const lanes = new Map<number, Lane[]>();
  const free = freeProcesses(events);
  let isSplit = false;
  for (const row of rows) {
    const start = operations.start[row] ?? 0;
    const own = operations.process[row] ?? 0;
    const at = startOf(row);
    let ownLanes = lanes.get(own);
    if (ownLanes === undefined) lanes.set(own, (ownLanes = []));
    let lane = ownLanes.find(({ endsAt }) => (isLoose ? endsAt < at : endsAt <= at));
    if (lane === undefined) {
      isSplit ||= ownLanes.length > 0;
      lane = {
        process: ownLanes.length === 0 ? own : events.processes.codeOf(free()),
        endsAt: -Infinity,
        rank: 0,
      };
      if (ownLanes.length < lanesMax) ownLanes.push(lane);
    }
    process[start] = lane.process;
    rank[start] = lane.endsAt === at ? lane.rank + 1 : 0;
    const completion = operations.completion[row] ?? noEvent;
    lane.endsAt = completion === noEvent ? Infinity : endOf(row);
    if (completion === noEvent) continue;
    process[completion] = lane.process;
    lane.rank = rank[completion] = lane.endsAt === at ? (rank[start] ?? 0) + 1 : 1;
  }
  const origin = rank.map((_, index) => index);
  origin.sort((a, b) => (timeNs[a] ?? 0) - (timeNs[b] ?? 0) || (rank[a] ?? 0) - (rank[b] ?? 0) || a - b);
  return {
    events: reordered(withProcesses(events, process), origin),
    origin,
    isOrderChosen: !isLoose && claimsOrder(events, process, rank, origin),
    isSplit: isSplit && !isLoose,
  };
}

/** Whether an invocation is ordered after another process's completion that has the same timestamp. */
function claimsOrder(
  { timeNs, type }: Events,
  process: Int32Array,
  rank: Int32Array,
  order: Int32Array,
): boolean {
  let time = NaN;
  const ended = new Set<number>();
  for (const event of order) {
    if (timeNs[event] !== time) {
      time = timeNs[event] ?? 0;
      ended.clear();
    }
    const own = process[event] ?? 0;
    if (type[event] === okType && own !== nemesisProcess) ended.add(own);
    if (type[event] !== invokeType || (rank[event] ?? 0) === 0) continue;
    if (ended.size > (ended.has(own) ? 1 : 0)) return true;
  }
  return false;
}

/** Permutes the events. `order` gives the original index for each new position. */
export function reordered(events: Events, order: Int32Array): Events {
  const errors = new Errors();
  const refusals = new Map<number, Refusal>();
  const assumed = new Map<number, AssumedRefusal>();
  for (const [index, before] of order.entries()) {
    const refusal = events.refusals?.get(before);
    if (refusal !== undefined) refusals.set(index, refusal);
    if (events.assumed?.has(before)) assumed.set(index, events.assumed.get(before)!);
    const text = events.errors.of(before);
    if (text !== undefined) errors.add(index, errors.texts.idOf(text));
  }
  const { finalReads, logParts } = events;
  const picked = (column: Column): Column => column.map((_, at) => column[order[at]!]!);
  return {
    ...events,
    ...(finalReads && {
      finalReads: new Set([...order.keys()].filter((index) => finalReads.has(order[index] ?? 0))),
    }),
    ...(logParts && { logParts: Array.from(order, (from) => logParts[from]) }),
    errors,
    ...(refusals.size > 0 && { refusals }),
    ...(assumed.size > 0 && { assumed }),
    ...mapColumns(events, picked),
  };
}
