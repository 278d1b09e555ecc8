/**
 * Lays out operations in a lane diagram. The x axis preserves the order of all events, and therefore which operations
 * overlap, but compresses or stretches the time between events to fit the labels. A label may extend past the end of
 * its bar, but not into the next bar in its lane:
 *
 *   x(event) ≥ x(previous event) + gap,   x(completion) ≥ x(invocation) + bar,   x(next in lane) ≥ x(invocation) + label
 *
 * A single pass in history order satisfies all three constraints, because each depends only on earlier events.
 */
import type { TimedOperation } from '../data/view.ts';

export interface LaneBar {
  readonly operation: TimedOperation;
  readonly lane: number;
  readonly from: number;
  /** The x of the completion, or the right edge if the operation may still take effect. */
  readonly to: number;
  /** Whether the operation may still take effect after the diagram ends. */
  readonly isOpenEnded: boolean;
}

export interface LaneLayout {
  readonly bars: readonly LaneBar[];
  /** The process of each lane. */
  readonly lanes: readonly number[];
  readonly width: number;
  /** Maps a time to x by interpolating between events. Times after the last event map to the right edge. */
  xOf(timeNs: number): number;
}

export const laneHeight = 56;
/** Vertical offset of a bar within its lane. */
export const barTop = 18;
export const barHeight = 14;

const gap = 16;
/** Maximum width of an idle period. Longer periods are compressed. */
const gapMax = 44;
const edge = 16;

export interface LaneOptions {
  readonly widthMin: number;
  /** Whether idle periods get no extra width. */
  readonly isTight?: boolean;
  labelWidth(operation: TimedOperation): number;
  readonly barWidthMin: number;
  /** The operations whose lanes come first, in this order. */
  readonly first?: readonly TimedOperation[];
}

interface LaneEvent {
  readonly at: number;
  readonly timeNs: number;
  readonly operation: TimedOperation;
  readonly kind: 'start' | 'end';
}

export function layOut(operations: readonly TimedOperation[], options: LaneOptions): LaneLayout {
  const events = eventsOf(operations);
  const nsPerUnit = typicalGapNs(events) / gap;
  const starts = new Map<TimedOperation, number>();
  const ends = new Map<TimedOperation, number>();
  /** The leftmost x at which each lane's next bar may start. */
  const free = new Map<number, number>();
  const knots: { timeNs: number; x: number }[] = [];
  let [x, timeNs] = [edge - gap, events[0]?.timeNs ?? 0];
  for (const { operation, kind, timeNs: eventNs } of events) {
    const lane = processOf(operation);
    const wait = options.isTight ? gap : Math.min(gapMax, Math.max(gap, (eventNs - timeNs) / nsPerUnit));
    const xMin = kind === 'start' ? free.get(lane) : (starts.get(operation) ?? 0) + options.barWidthMin;
    x = Math.max(x + wait, xMin ?? 0);
    timeNs = eventNs;
    if (kind === 'start') free.set(lane, x + options.labelWidth(operation));
    (kind === 'start' ? starts : ends).set(operation, x);
    knots.push({ timeNs: eventNs, x });
  }
  const natural = Math.max(x, ...free.values()) + edge;
  const width = Math.max(options.widthMin, natural);
  const stretch = (width - edge) / Math.max(1, natural - edge);
  const { first = [] } = options;
  const lanes = [...new Set([...first.map(processOf), ...operations.map(processOf).sort((a, b) => a - b)])];
  return {
    bars: operations.map((operation) => ({
      operation,
      lane: lanes.indexOf(processOf(operation)),
      from: (starts.get(operation) ?? 0) * stretch,
      to: mayTakeEffectLater(operation) ? width : (ends.get(operation) ?? 0) * stretch,
      isOpenEnded: mayTakeEffectLater(operation),
    })),
    lanes,
    width,
    xOf: (time) => (time > timeNs ? width : interpolate(knots, time) * stretch),
  };
}

/**
 * An operation with an unknown outcome may take effect at any later time, so its completion is not an upper bound.
 */
export function mayTakeEffectLater({ outcome }: TimedOperation): boolean {
  return outcome === 'info' || outcome === 'open';
}

function processOf({ operation }: TimedOperation): number {
  return Number(operation.invocation.process);
}

function eventsOf(operations: readonly TimedOperation[]): LaneEvent[] {
  const events = operations.flatMap((operation): LaneEvent[] => {
    const start: LaneEvent = { at: operation.index, timeNs: operation.startNs, operation, kind: 'start' };
    const completion = operation.operation.completion;
    if (!completion || mayTakeEffectLater(operation)) return [start];
    return [start, { at: completion.index, timeNs: operation.endNs, operation, kind: 'end' }];
  });
  return events.sort((a, b) => a.at - b.at);
}

/** The median time between events, which maps to one `gap` in the diagram. */
function typicalGapNs(events: readonly LaneEvent[]): number {
  const gaps = events.slice(1).map((event, at) => event.timeNs - (events[at]?.timeNs ?? 0));
  const ascending = Float64Array.from(gaps).sort();
  return Math.max(1, ascending[Math.floor(ascending.length / 2)] ?? 1);
}

function interpolate(knots: readonly { timeNs: number; x: number }[], timeNs: number): number {
  const next = knots.findIndex((knot) => knot.timeNs >= timeNs);
  const [before, after] = [knots[next - 1], knots[next]];
  if (!before || !after) return Math.max(0, (after?.x ?? 0) - edge);
  const share = (timeNs - before.timeNs) / Math.max(1, after.timeNs - before.timeNs);
  return before.x + share * (after.x - before.x);
}
