/** For scatter plots of a benefit against latency: the Pareto front, and labels that cover nothing. */
import { plotHeight, plotWidth } from './chart.tsx';

/** Means within this ratio are treated as equal, since the difference is noise. */
export const sameMean = 1.01;

/** Starting from the fastest, each point whose benefit exceeds that of all before it. */
export function paretoFront<Point extends { readonly meanMs: number }>(
  points: readonly Point[],
  benefitOf: (point: Point) => number,
): Point[] {
  let best = -Infinity;
  return [...points]
    .sort((a, b) => a.meanMs - b.meanMs || benefitOf(b) - benefitOf(a))
    .filter((point) => benefitOf(point) > best && ((best = benefitOf(point)), true))
    .filter(({ meanMs }, at, front) => (front[at + 1]?.meanMs ?? Infinity) > meanMs * sameMean);
}

export interface Position {
  readonly x: number;
  readonly y: number;
}

export interface PointLabel extends Position {
  readonly text: string;
  readonly isBold: boolean;
  /** If no place nearby is free, it takes the nearest that is. */
  readonly isRequired?: boolean;
}

interface Box extends Position {
  readonly width: number;
  readonly height: number;
}

/** At its baseline. `anchor` is where a line from its point meets it. */
type Placed<Label> = Label & { readonly point: Position; readonly anchor: Position };

const labelHeight = 15;
/** The spacing of the places that a required label tries. */
const gridStep = 8;

/** Moves each label from its point to a free place, the first ones first. A label without one is left out. */
export function placeLabels<Label extends PointLabel>(
  labels: readonly Label[],
  dots: readonly Position[],
): Placed<Label>[] {
  const taken: Box[] = dots.map(({ x, y }) => ({ x: x - 7, y: y - 7, width: 14, height: 14 }));
  const texts: Box[] = [];
  return labels.flatMap((label) => {
    const width = label.text.length * (label.isBold ? 8.4 : 7.4);
    const isFree = (place: Box): boolean =>
      isInside(place) &&
      !taken.some((other) => overlap(place, other)) &&
      !labels.some((other) => other.isBold && crosses(label, anchorOf(place, label), other)) &&
      !lineTo(place, label).some((step) => texts.some((text) => overlap(step, text)));
    const free =
      placesNear(label, width).find(isFree) ??
      (label.isRequired ? allPlaces(label, width).find(isFree) : undefined);
    if (!free) return [];
    taken.push(free, ...lineTo(free, label));
    texts.push(free);
    const point = { x: label.x, y: label.y };
    return [{ ...label, point, anchor: anchorOf(free, point), x: free.x, y: free.y + 10 }];
  });
}

function placesNear(point: Position, width: number): readonly Box[] {
  const centred = Math.min(plotWidth - width, Math.max(0, point.x - width / 2));
  return [
    ...[-24, 12].map((below) => ({ x: centred, y: point.y + below })),
    ...[point.x + 10, point.x - 10 - width].map((x) => ({ x, y: point.y - 7 })),
  ].map(({ x, y }) => ({ x, y, width, height: labelHeight }));
}

/** The nearest first. */
function allPlaces(point: Position, width: number): readonly Box[] {
  const places: Box[] = [];
  for (let x = 0; x < plotWidth; x += gridStep)
    for (let y = 1; y < plotHeight; y += gridStep) places.push({ x, y, width, height: labelHeight });
  const distanceTo = (place: Box): number => {
    const anchor = anchorOf(place, point);
    return Math.hypot(anchor.x - point.x, anchor.y - point.y);
  };
  return places.sort((a, b) => distanceTo(a) - distanceTo(b));
}

/** Points along the line from a point to its label. */
function lineTo(place: Box, point: Position): readonly Box[] {
  const anchor = anchorOf(place, point);
  const [dx, dy] = [anchor.x - point.x, anchor.y - point.y];
  const steps = Math.ceil(Math.hypot(dx, dy) / gridStep);
  return Array.from({ length: steps }, (_, step) => ({
    x: point.x + (dx * step) / steps,
    y: point.y + (dy * step) / steps,
    width: 0,
    height: 0,
  }));
}

/** Whether the line passes over the dot. One that starts on the dot may lead away from it. */
function crosses(from: Position, to: Position, dot: Position): boolean {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const along = Math.min(1, ((dot.x - from.x) * dx + (dot.y - from.y) * dy) / (dx * dx + dy * dy));
  return along > 0 && Math.hypot(from.x + along * dx - dot.x, from.y + along * dy - dot.y) < gridStep;
}

/** The nearest point of the box. Its right end is left out, because the text may be shorter than estimated. */
function anchorOf({ x, y, width, height }: Box, point: Position): Position {
  return {
    x: Math.min(Math.max(point.x, x), x + 0.85 * width),
    y: Math.min(Math.max(point.y, y), y + height - 2),
  };
}

function isInside({ x, y, width }: Box): boolean {
  return x >= 0 && x + width <= plotWidth + 1 && y > 0 && y < plotHeight - 12;
}

function overlap(a: Box, b: Box): boolean {
  return a.x <= b.x + b.width && b.x <= a.x + a.width && a.y <= b.y + b.height && b.y <= a.y + a.height;
}
