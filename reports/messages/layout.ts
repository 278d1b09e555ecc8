/**
 * Lays out a space–time diagram. Time runs downwards, in order but not to scale: each event gets a row, and long idle
 * periods are skipped.
 */
import { atSeconds } from '../data/format.ts';
import type { Arrow, Lane, Note, Picture } from './picture.ts';

export interface PlacedArrow {
  readonly arrow: Arrow;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  /** The intended end point. A stopped arrow ends short of it. */
  readonly goal: readonly [x: number, y: number];
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly lanes: readonly { readonly lane: Lane; readonly x: number }[];
  readonly arrows: readonly PlacedArrow[];
  readonly notes: readonly { readonly note: Note; readonly x: number; readonly y: number }[];
  /** The times shown in the margin. */
  readonly times: readonly { readonly timeNs: number; readonly y: number }[];
  /** Skipped idle periods, with their positions and durations. */
  readonly skips: readonly { readonly y: number; readonly ns: number }[];
  /** Maps a time to y. Times before the first event or after the last map to the diagram's edges. */
  yOf(timeNs: number): number;
}

/** Right edge of the time labels in the left margin. */
export const timesRight = 82;
const edge = 54;
/** Leaves room for a fault label beside the last lane. */
const rightEdge = 78;
const laneGap = 126;
const laneGapWithNotes = 300;
const noteRow = 24;
/** Client lanes get a wider gap, because their labels are longer. */
const clientGap = 160;
/** If the diagram would be wider than the page, lanes move closer, down to a gap that still fits a few words. */
const pageWidth = 1130;
const laneGapMin = 92;
/** Top of the lane lines, below their names. */
export const top = 32;
const firstRow = 8;
const bottom = 18;
/** Leaves room for the label above an arrow. */
const startRow = 25;
const endRow = 11;
const skipRow = 34;
/** An idle period is skipped if it exceeds both this duration and this fraction of the total time. */
const skipMinNs = 20e6;
const skipShare = 0.1;
/** Fraction of the distance that a stopped message's arrow covers. */
const stoppedShare = 0.66;

interface Endpoint {
  readonly timeNs: number;
  readonly arrow: Arrow;
  readonly edge: 'start' | 'end';
}

export function layOut({ lanes, arrows, notes }: Picture): Layout {
  const { xs, width } = columnsOf(lanes, notes !== undefined);
  const endpoints = arrows
    .flatMap((arrow): Endpoint[] => [
      { timeNs: arrow.startNs, arrow, edge: 'start' },
      { timeNs: arrow.endNs, arrow, edge: 'end' },
    ])
    .sort((a, b) => a.timeNs - b.timeNs);
  const wholeNs = (endpoints.at(-1)?.timeNs ?? 0) - (endpoints[0]?.timeNs ?? 0);
  const skipNs = Math.max(skipMinNs, skipShare * wholeNs);
  const ys = new Map<string, number>();
  const nameOf = ({ arrow, edge: which }: Pick<Endpoint, 'arrow' | 'edge'>): string =>
    `${arrows.indexOf(arrow)} ${which}`;
  const knots: { timeNs: number; y: number }[] = [];
  const skips: { y: number; ns: number }[] = [];
  let y = top + firstRow;
  const waiting = (notes ?? []).filter(({ node }) => xs.has(node)).sort((a, b) => a.timeNs - b.timeNs);
  const placed: { note: Note; x: number; y: number }[] = [];
  // Notes on different nodes share a row, unless an arrow comes between them.
  const placeNotes = (untilNs: number): void => {
    for (
      let note = waiting[0];
      note !== undefined && note.timeNs <= untilNs;
      waiting.shift(), note = waiting[0]
    ) {
      const row = placed.filter((other) => other.y === y).map((other) => other.note.node);
      if (row.length === 0 || row.includes(note.node)) y += noteRow;
      placed.push({ note, x: xs.get(note.node) ?? 0, y });
    }
  };
  for (const [at, endpoint] of endpoints.entries()) {
    // Place a state note after the arrival that caused it, and before the messages that it triggers.
    placeNotes(endpoint.edge === 'start' ? endpoint.timeNs : endpoint.timeNs - 1);
    const sinceNs = endpoint.timeNs - (endpoints[at - 1]?.timeNs ?? endpoint.timeNs);
    if (sinceNs > skipNs) {
      skips.push({ y: y + skipRow / 2, ns: sinceNs });
      y += skipRow;
    }
    y += endpoint.edge === 'start' ? startRow : endRow;
    ys.set(nameOf(endpoint), y);
    knots.push({ timeNs: endpoint.timeNs, y });
  }
  placeNotes(Infinity);
  const height = y + bottom;
  return {
    width,
    notes: placed,
    height,
    lanes: lanes.map((lane) => ({ lane, x: xs.get(lane.id) ?? 0 })),
    arrows: arrows.map((arrow) => {
      const [x1 = 0, to = 0] = [xs.get(arrow.from), xs.get(arrow.to)];
      const y1 = ys.get(nameOf({ arrow, edge: 'start' })) ?? 0;
      const y2 = ys.get(nameOf({ arrow, edge: 'end' })) ?? 0;
      const share = arrow.isStopped ? stoppedShare : 1;
      return { arrow, x1, y1, x2: x1 + (to - x1) * share, y2, goal: [to, y1 + (y2 - y1) / share] };
    }),
    times: timesOf(endpoints, knots),
    skips,
    yOf: (timeNs) => interpolate(knots, timeNs, height),
  };
}

function columnsOf(
  lanes: readonly Lane[],
  hasNotes: boolean,
): { xs: ReadonlyMap<string, number>; width: number } {
  const xs = new Map<string, number>();
  const margin = (hasNotes ? 1.5 : 1) * rightEdge;
  const isWide = (at: number): boolean => lanes[at]?.kind === 'client' || lanes[at - 1]?.kind === 'client';
  const wide = lanes.filter((_, at) => at > 0 && isWide(at)).length;
  const availableWidth = pageWidth - timesRight - edge - margin - wide * clientGap;
  const gap = Math.max(
    laneGapMin,
    Math.min(hasNotes ? laneGapWithNotes : laneGap, Math.floor(availableWidth / (lanes.length - 1 - wide))),
  );
  let x = timesRight;
  for (const [at, { id }] of lanes.entries()) {
    x += at === 0 ? edge : isWide(at) ? clientGap : gap;
    xs.set(id, x);
  }
  return { xs, width: x + margin };
}

/** The distinct times of requests, responses and lost messages. */
function timesOf(
  endpoints: readonly Endpoint[],
  knots: readonly { readonly timeNs: number; readonly y: number }[],
): Layout['times'] {
  const times: { timeNs: number; y: number }[] = [];
  for (const [at, { arrow, edge: which }] of endpoints.entries()) {
    const knot = knots[at];
    const isShown = atSeconds(knot?.timeNs ?? 0) === atSeconds(times.at(-1)?.timeNs ?? -1);
    if (knot === undefined || which === 'end' || isShown) continue;
    if (arrow.kind === 'request' || arrow.kind === 'answer' || arrow.isStopped) times.push(knot);
  }
  return times;
}

function interpolate(
  knots: readonly { readonly timeNs: number; readonly y: number }[],
  timeNs: number,
  height: number,
): number {
  const next = knots.findIndex((knot) => knot.timeNs >= timeNs);
  const [before, after] = [knots[next - 1], knots[next]];
  if (after === undefined) return height;
  if (before === undefined) return after.timeNs === timeNs ? after.y : top;
  return before.y + ((timeNs - before.timeNs) / (after.timeNs - before.timeNs)) * (after.y - before.y);
}
