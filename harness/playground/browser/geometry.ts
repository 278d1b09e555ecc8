/** Where nodes and messages are in the drawing of the cluster, whose origin is its centre. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export const width = 440;
export const height = 370;
/** Enough for one or two nodes. */
export const rowHeight = 140;
export const nodeRadius = 31;

/** Leaves room for a request above or below each node. */
const reach: Point = { x: 172, y: 122 };
/** Messages keep to the right, so that those in opposite directions pass each other. */
const laneOffset = 7;

/** Clockwise from the top, on an ellipse that is stretched to fill the drawing. */
export function placeOf(index: number, count: number): Point {
  if (count <= 2) return { x: (2 * index + 1 - count) * 0.8 * reach.x, y: 0 };
  const angleOf = (at: number): number => (2 * Math.PI * at) / count;
  const depthOf = (at: number): number => 1 - Math.cos(angleOf(at));
  return {
    x: reach.x * Math.sin(angleOf(index)),
    y: reach.y * ((2 * depthOf(index)) / depthOf(Math.floor(count / 2)) - 1),
  };
}

/** A point on the way from one node's edge to another's, and the direction in degrees. */
export function onTheWay(from: Point, to: Point, progress: number): Point & { readonly angle: number } {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const margin = nodeRadius + 10;
  const distance = margin + progress * (length - 2 * margin);
  return {
    x: from.x + dx * distance - dy * laneOffset,
    y: from.y + dy * distance + dx * laneOffset,
    angle: (Math.atan2(dy, dx) * 180) / Math.PI,
  };
}

/** Moves the centre of something this wide so that all of it is in the drawing. */
export function keptInside(x: number, extent: number): number {
  const limit = (width - extent) / 2;
  return Math.max(-limit, Math.min(limit, x));
}

export function translation({ x, y }: Point): string {
  return `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
}
