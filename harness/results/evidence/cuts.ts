/** The periods during which a run's partitions were certainly in force, and which nodes could reach each other in them. */
import { fieldsOf, type Json } from '../../base/json.ts';
import { nsPerMs } from '../../contract/event.ts';
import { decodeFaultEvent } from '../../contract/faultEvent.ts';
import { faultIntervals, type FaultInterval } from '../../faults/intervals.ts';
import { partition } from '../../faults/partition.ts';
import type { History } from '../../history/columns/history.ts';
import { nemesisEventsOf } from './nemesisEvents.ts';

/** The events from `first` up to, but without, `end`. */
export interface Period {
  readonly first: number;
  readonly end: number;
  /** The node itself, and all that its messages could get to, also through others. */
  readonly reachOf: (node: string) => readonly string[];
}

/** A healing is recorded after the links have opened, at most this long after unless the run has measured it. */
const healingMarginNs = 50 * nsPerMs;

/** A new period begins whenever a partition starts or ends. `lagNs` is the run's `healingLagNs`. O(events + faults²). */
export function cutPeriods(
  history: History,
  nodes: readonly string[],
  lagNs = healingMarginNs,
): readonly Period[] {
  const { timeNs } = history.events;
  const intervals = faultIntervals(nemesisEventsOf(history), timeNs[history.length - 1] ?? 0);
  const cuts = intervals
    .filter(({ fault, start }) => fault === partition.name && decodeFaultEvent(start).problems.length === 0)
    .map((cut) => ({
      first: cut.start.index,
      end: endOf(cut, intervals, history, lagNs),
      value: cut.start.value,
    }));
  const edges = [...new Set(cuts.flatMap(({ first, end }) => [first, end]))].sort((a, b) => a - b);
  return edges.slice(1).flatMap((end, at) => {
    const first = edges[at]!;
    const active = cuts.filter((cut) => cut.first <= first && end <= cut.end);
    if (active.length === 0) return [];
    const isOpen = (from: string, to: string): boolean =>
      !active.some(({ value }) => cutsLink(value, from, to));
    const reaches = new Map(nodes.map((node) => [node, reachedFrom(node, nodes, isOpen)]));
    return [{ first, end, reachOf: (node: string) => reaches.get(node) ?? nodes }];
  });
}

/** The first event at which some of the cut's links may have been open. */
function endOf(
  cut: FaultInterval,
  all: readonly FaultInterval[],
  { events }: History,
  lagNs: number,
): number {
  const { start, stop, healingNs, toNs } = cut;
  const isNear = (timeNs: number | undefined): boolean =>
    timeNs !== undefined && Math.abs(timeNs - toNs) < healingMarginNs;
  // Its event may have waited for the actions of another fault, such as a restart.
  const mayBeLate = all.some(
    (other) => other.fault !== cut.fault && (isNear(other.start.timeNs) || isNear(other.stop?.timeNs)),
  );
  if (healingNs === undefined && mayBeLate) return start.index;
  // A directed test may hold its cut for less than the margin.
  const marginNs = stop?.f === 'stop-partition' ? Math.min(lagNs + 1, healingMarginNs) : healingMarginNs;
  const lastNs = (healingNs ?? toNs) - marginNs;
  let end = stop?.index ?? events.length;
  while (end > start.index && events.timeNs[end - 1]! > lastNs) end--;
  return end;
}

/** Whether the partition that started with these fields cut this link. A ring separates no nodes, so it is left out. */
function cutsLink(value: Json, sender: string, receiver: string): boolean {
  const { groups, from, to, direction } = fieldsOf(value);
  const has = (list: Json | undefined, node: string): boolean => Array.isArray(list) && list.includes(node);
  const [senders, receivers] = Array.isArray(groups) ? (groups as readonly Json[]) : [from, to];
  if (has(senders, sender) && has(receivers, receiver)) return true;
  const isTwoWay = groups !== undefined || direction === 'both';
  return isTwoWay && has(receivers, sender) && has(senders, receiver);
}

function reachedFrom(
  origin: string,
  nodes: readonly string[],
  isOpen: (from: string, to: string) => boolean,
): readonly string[] {
  const reached = new Set([origin]);
  // The loop also visits the nodes that it adds.
  for (const from of reached) for (const to of nodes) if (isOpen(from, to)) reached.add(to);
  return [...reached];
}
