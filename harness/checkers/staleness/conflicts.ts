/**
 * Applies the zones of Gibbons & Korach to stretched operations, to find how much stretching makes a register with
 * unique writes linearizable. Conflicts are pairwise, and stretching never creates one. So the amount is found by
 * binary search, using only the versions that conflict without stretching.
 *
 * Δ-atomicity (Golab, Li & Shah, PODC 2011) lets reads start Δ earlier. Γ (Golab et al., ICDCS 2014) lets every
 * operation start Γ earlier and end Γ later, which for any two operations is the same as starting 2Γ earlier.
 */
import { never } from '../../history/columns/operations.ts';
import { firstWhere } from '../../history/columns/sorted.ts';
import { initialVersion, type Versions } from './versions.ts';

/** How much earlier operations start, in nanoseconds. At 0, event order decides even if timestamps are equal. */
export interface Slack {
  readonly readsNs: number;
  readonly writesNs: number;
}

const noSlack: Slack = { readsNs: 0, writesNs: 0 };

/** The versions of a key that are known to have taken effect, sorted by first completion. */
export interface Zones {
  readonly versions: Versions;
  readonly clock: Float64Array;
  readonly order: Int32Array;
}

/** `atEvent` is scratch space with one entry per event. O(n log n). */
export function zonesOf(versions: Versions, clock: Float64Array, atEvent: Int32Array): Zones {
  const { count, firstEnd, lastRead, writeEnd } = versions;
  const ends = new Int32Array(count);
  let known = 0;
  for (let version = 1; version < count; version++) {
    if (writeEnd[version] === never && (lastRead[version] ?? -1) < 0) continue;
    const end = firstEnd[version] ?? 0;
    atEvent[end] = version;
    ends[known++] = end;
  }
  const inOrder = ends.subarray(0, known).sort();
  // The initial version completes before all others.
  const first = (lastRead[initialVersion] ?? -1) >= 0 ? 1 : 0;
  const order = new Int32Array(first + known).fill(initialVersion, 0, first);
  for (let at = 0; at < known; at++) order[first + at] = atEvent[inOrder[at] ?? 0] ?? 0;
  return { versions, clock, order };
}

/** Whether an operation on `version` started after `event`, even when stretched. */
function startedAfter({ versions, clock }: Zones, version: number, event: number, slack: Slack): boolean {
  const write = versions.writeStart[version] ?? 0;
  const read = versions.lastRead[version] ?? 0;
  return isLater(clock, write, event, slack.writesNs) || isLater(clock, read, event, slack.readsNs);
}

function isLater(clock: Float64Array, start: number, event: number, slackNs: number): boolean {
  if (start <= event) return false;
  return slackNs === 0 || (clock[start] ?? 0) - (event < 0 ? -Infinity : (clock[event] ?? 0)) > slackNs;
}

/** Two versions, each of which has an operation that completed before an operation on the other started. */
export interface Conflict {
  readonly outer: number;
  readonly inner: number;
}

/**
 * Returns two conflicting versions, if there are any. O(versions): in order of first completion, the forward zones
 * visited so far are disjoint, so only the last of them can contain the next zone.
 */
export function conflictOf(zones: Zones, slack: Slack): Conflict | undefined {
  const { order, versions } = zones;
  let forward = -1;
  for (const version of order) {
    const end = versions.firstEnd[version] ?? 0;
    if (
      forward >= 0 &&
      startedAfter(zones, forward, end, slack) &&
      startedAfter(zones, version, versions.firstEnd[forward] ?? 0, slack)
    )
      return { outer: forward, inner: version };
    if (startedAfter(zones, version, end, slack)) forward = version;
  }
  return undefined;
}

/** The zones that conflict with another zone without stretching. O(n log n). */
export function conflicting(zones: Zones): Zones {
  const { order, versions } = zones;
  const lastStart = (version: number): number =>
    Math.max(versions.writeStart[version] ?? 0, versions.lastRead[version] ?? 0);
  const firstEnd = (version: number): number => versions.firstEnd[version] ?? 0;
  const isForward = (version: number): boolean => firstEnd(version) < lastStart(version);
  const forward = order.filter(isForward);
  const backward = order.filter((version) => !isForward(version)).sort((a, b) => lastStart(a) - lastStart(b));
  const reach = prefixMaxima(forward, lastStart);
  const soonest = suffixMinima(backward, firstEnd);
  const isConflicting = (version: number): boolean => {
    const [from, to] = [firstEnd(version), lastStart(version)];
    // The number of forward zones that start before this zone ends (or, if it is forward, before it starts).
    const overlapping = countBelow(forward, firstEnd, isForward(version) ? from : to);
    if (overlapping > 0 && (reach[overlapping - 1] ?? 0) > from) return true;
    if (!isForward(version)) return false;
    const next = forward[overlapping + 1];
    if (next !== undefined && firstEnd(next) < to) return true;
    const inside = countBelow(backward, lastStart, from);
    return inside < backward.length && (soonest[inside] ?? never) < to;
  };
  return { ...zones, order: order.filter(isConflicting) };
}

function prefixMaxima(items: Int32Array, of: (item: number) => number): Int32Array {
  const maxima = items.map(of);
  for (let at = 1; at < maxima.length; at++) maxima[at] = Math.max(maxima[at] ?? 0, maxima[at - 1] ?? 0);
  return maxima;
}

function suffixMinima(items: Int32Array, of: (item: number) => number): Int32Array {
  const minima = items.map(of);
  for (let at = minima.length - 2; at >= 0; at--) minima[at] = Math.min(minima[at] ?? 0, minima[at + 1] ?? 0);
  return minima;
}

/** The number of sorted items whose key is below `bound`. */
function countBelow(items: Int32Array, of: (item: number) => number, bound: number): number {
  return firstWhere(items.length, (at) => of(items[at] ?? 0) >= bound);
}

/**
 * The smallest slack, in whole nanoseconds, at which no zones conflict. Returns undefined if no slack is enough or
 * the budget runs out. Takes at most 53 steps of O(conflicting zones) each.
 */
export function leastSlackNs(
  zones: Zones,
  slackOf: (ns: number) => Slack,
  spend: (steps: number) => boolean,
): number | undefined {
  if (!conflictOf(zones, noSlack)) return 0;
  const { clock } = zones;
  const spanNs = (clock.at(-1) ?? 0) - (clock[0] ?? 0);
  let [low, high] = [0, Math.min(Number.MAX_SAFE_INTEGER, Math.ceil(spanNs) + 1)];
  if (conflictOf(zones, slackOf(high))) return undefined;
  while (high - low > 1) {
    if (!spend(zones.order.length)) return undefined;
    const middle = low + Math.floor((high - low) / 2);
    if (conflictOf(zones, slackOf(middle))) low = middle;
    else high = middle;
  }
  return high;
}
