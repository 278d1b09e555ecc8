/**
 * The explorer's layout: a lane for each client, a position for each event, and a point for each linearization step.
 */
import type { Order, Row, Violation } from './model.ts';

/** Above this many lanes, processes share lanes whether or not they crashed. */
const lanesMax = 32;

/**
 * The lane of each process. A client whose operation ended in `info` continues as a new process, so a new process takes
 * over the lane of a crashed one.
 */
export function lanesOf(rows: readonly Row[]): ReadonlyMap<number, number> {
  const byClient = sharedLanes(rows, ({ outcome }) => outcome === 'info', lanesMax);
  return byClient ?? sharedLanes(rows, () => true, Infinity) ?? new Map();
}

function sharedLanes(
  rows: readonly Row[],
  freesLane: (last: Row) => boolean,
  countMax: number,
): Map<number, number> | undefined {
  const lastRows = new Map(rows.map((row) => [row.process, row]));
  const endings = [...lastRows.values()].filter(freesLane).sort((a, b) => b.end - a.end);
  const lanes: number[][] = [];
  const laneOf = new Map<number, number[]>();
  const free: number[][] = [];
  const clientOf = (process = 0): string | undefined => lastRows.get(process)?.client;
  for (const { process, client, id } of rows) {
    if (laneOf.has(process)) continue;
    while ((endings.at(-1)?.end ?? Infinity) < id)
      free.push(laneOf.get((endings.pop() as Row).process) ?? []);
    // Jepsen and Ordeal number a crashed process's successor by adding the number of clients.
    const own = free.findIndex(([first = 0]) => (process - first) % lanes.length === 0);
    const named = free.findIndex(([first]) => clientOf(first) === client);
    // A client with a name does not continue under another.
    const isNew = named === -1 && !/^\d+$/.test(client) && countMax !== Infinity;
    const [lane = []] = isNew ? [] : free.splice(named === -1 ? Math.max(0, own) : named, 1);
    if (lane.length === 0 && lanes.push(lane) > countMax) return undefined;
    lane.push(process);
    laneOf.set(process, lane);
  }
  lanes.sort(([a = 0], [b = 0]) => a - b);
  return new Map(lanes.flatMap((processes, lane) => processes.map((process) => [process, lane] as const)));
}

/** One lane per process. A cycle runs from top to bottom, so that only its last arrow has to cross other lanes. */
export function lanesOfProof({ rows, arrows }: Violation): ReadonlyMap<number, number> {
  const others = rows.map(({ process }) => process).sort((a, b) => a - b);
  const processes = new Set([...arrows.flatMap(({ from, to }) => [from.process, to.process]), ...others]);
  return new Map([...processes].map((process, lane) => [process, lane]));
}

/** Minimum distance between two events, in pixels. */
const eventGap = 10;

/**
 * Event positions when time is not to scale: each is as far left as possible while every bar still fits its label.
 * Bars overlap if and only if the operations did. Events of operations outside `rows` take no space.
 */
export function spacedEvents(
  rows: readonly Row[],
  events: number,
  widthOf: (row: Row) => number,
): Float64Array {
  const rowAt = new Array<Row | undefined>(events);
  for (const row of rows) {
    rowAt[row.id] = row;
    if (row.outcome !== 'open') rowAt[row.end] = row;
  }
  const positions = new Float64Array(events);
  let x = 0;
  for (let event = 0; event < events; event++) {
    const row = rowAt[event];
    if (row) x = Math.max(x + eventGap, row.id === event ? 0 : (positions[row.id] ?? 0) + widthOf(row));
    positions[event] = x;
  }
  return positions;
}

/**
 * The position of each step's linearization point. Points ascend and lie inside their operations; an indeterminate
 * operation can take effect until the end of the history. Steps that must precede the same completion share the space.
 */
export function pointsOf({ steps }: Order, positions: Float64Array): Float64Array {
  const latest = new Float64Array(steps.length);
  const sharing = new Int32Array(steps.length);
  for (let at = steps.length - 1; at >= 0; at--) {
    const { outcome, end } = (steps[at] as (typeof steps)[number]).row;
    const own = (outcome === 'info' ? positions.at(-1) : positions[end]) ?? 0;
    const next = latest[at + 1] ?? Infinity;
    latest[at] = Math.min(own, next);
    sharing[at] = own < next ? 1 : (sharing[at + 1] ?? 0) + 1;
  }
  let x = 0;
  return Float64Array.from(steps, ({ row }, at) => {
    const earliest = Math.max(x, positions[row.id] ?? 0);
    const end = positions[row.end] ?? 0;
    // Keep an indeterminate operation's point on its bar if possible.
    const limit = Math.min(latest[at] ?? 0, end > earliest ? end : Infinity);
    return (x = earliest + (limit - earliest) / ((sharing[at] ?? 0) + 1));
  });
}
