/** What each node was doing over the run, from its sampled states and the intervals of faults. */
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import { awayEvent, nsPerMs, type Op } from '../../harness/contract/event.ts';
import { situationEvents } from '../../harness/contract/situation.ts';
import { faultIntervals, unionOfSpans, type Span } from '../../harness/faults/intervals.ts';
import { bandOf, type Band } from '../data/bands.ts';
import { visible } from '../data/text.ts';
import { nemesisEventsOf, statesOf, type HistoryView } from '../data/view.ts';
import { isCrash } from '../story/relevantFault.ts';
import { periodsOf, type Period } from './roles.ts';

export interface Lane {
  readonly node: string;
  readonly periods: readonly Period[];
  /** Where the states have no roles: when the run took this node for the leader. */
  readonly led: readonly Span[];
  /** When it was on the smaller side of a partition. */
  readonly cutOff: readonly Span[];
}

export interface Lanes {
  readonly lanes: readonly Lane[];
  /** The faults that no lane shows, such as delays and one-way cuts. */
  readonly others: readonly Band[];
  readonly hasRoles: boolean;
}

/** Another tool's history may name a node for each client. */
const lanesMax = 30;

export function lanesOf(view: HistoryView, endNs: number): Lanes {
  const states = statesOf(view);
  const events = nemesisEventsOf(view.history);
  const hasRoles = states.some(({ raft }) => raft?.role !== undefined);
  const sightings = hasRoles ? [] : leadersSeenIn(events);
  const { failover } = view.results;
  // A leader that was never replaced led throughout, as far as it ran.
  const isFixed =
    failover?.leaderChanges === 0 &&
    !failover.isLeaderUnknown &&
    new Set(sightings.map(({ node }) => node)).size === 1;
  const finalCuts = faultIntervals(events, endNs)
    .filter(({ fault }) => fault === awayEvent)
    .map((interval) => bandOf(interval, view.language ?? 'en'))
    .map((band) => ({ ...band, cutOff: band.nodes }));
  const bands = [...view.bands, ...finalCuts];
  const nodes = nodesIn(view);
  // In a run, a fault that names no node hits them all. Another tool may just not say.
  const isPlaced = (band: Band): boolean => band.nodes.length > 0 || view.results.isRecorded !== true;
  const isInLanes = (band: Band): boolean =>
    nodes.length > 0 && isPlaced(band) && (band.cutOff.length > 0 || band.fault === 'pause' || isCrash(band));
  return {
    hasRoles,
    others: bands.filter((band) => !isInLanes(band)),
    lanes: nodes.map((node) => ({
      node,
      periods: periodsOf(node, states, view.bands.filter(isPlaced), endNs),
      led: isFixed && sightings[0]?.node === node ? [{ fromNs: 0, toNs: endNs }] : ledBy(node, sightings),
      cutOff: unionOfSpans(bands.filter(({ cutOff }) => cutOff.includes(node))),
    })),
  };
}

function nodesIn(view: HistoryView): readonly string[] {
  const names = new Set(statesOf(view).map(({ node }) => node));
  for (const { node } of view.history) if (node !== undefined) names.add(node);
  const nodes = new Set([...names].map((name) => visible(name, 30)));
  for (const band of view.bands) for (const node of band.nodes) nodes.add(node);
  return nodes.size > lanesMax ? [] : [...nodes].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}

interface Sighting {
  readonly node: Json | undefined;
  readonly timeNs: number;
  /** A fault hit it then, so it need not have led for any longer. */
  readonly isHit: boolean;
}

/** The start of a fault names the leader, and the end of a situation names those that took over. In order of time. */
function leadersSeenIn(events: readonly Op[]): readonly Sighting[] {
  const sightings: Sighting[] = [];
  let turnNs = 0;
  for (const { f, timeNs, value } of events) {
    const { leader, leaderFrom, leaderHit, takeovers } = fieldsOf(value);
    if (f === situationEvents.tried) turnNs = timeNs;
    if (typeof leader === 'string' && leaderFrom !== 'unknown')
      sightings.push({ node: leader, timeNs, isHit: leaderHit === true });
    for (const { node, atMs } of Array.isArray(takeovers) ? (takeovers as readonly Json[]).map(fieldsOf) : [])
      if (typeof atMs === 'number') sightings.push({ node, timeNs: turnNs + atMs * nsPerMs, isHit: false });
  }
  return sightings.sort((a, b) => a.timeNs - b.timeNs);
}

function ledBy(node: string, sightings: readonly Sighting[]): readonly Span[] {
  const spans = sightings.flatMap(({ node: leader, timeNs, isHit }, at) => {
    const next = sightings[at + 1];
    return leader === node
      ? [{ fromNs: timeNs, toNs: next?.node === node && !isHit ? next.timeNs : timeNs }]
      : [];
  });
  return unionOfSpans(spans);
}
