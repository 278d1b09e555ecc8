/** The geometry of the arrows between the transactions of a cycle, shared by the diagrams and the explorer. */
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { Dependency } from '../../harness/contract/verdict.ts';
import { truncated } from './text.ts';

/** A bar, in pixels. */
export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export interface Arrow {
  /** Path data of the curve, and of its head. */
  readonly line: string;
  readonly head: string;
  readonly label: string;
  /** The centre of the label. */
  readonly x: number;
  readonly y: number;
}

type Point = readonly [x: number, y: number];

const headLength = 8;
/** How far an arrow between two bars of one lane rises above them or dips below them. */
const bulge = 26;
const labelHeight = 13;
const characterWidth = 6.4;
/** Where a label may go, as fractions of its curve, in order of preference. */
const labelPlaces = [0.5, 0.35, 0.65, 0.22, 0.78, 0.12, 0.88];

const kindNames: ByLanguage<Partial<Record<Dependency['kind'], string>>> = {
  en: { realtime: 'real time', process: 'session' },
  es: { realtime: 'tiempo real', process: 'sesión' },
};

export const arrowLegend: ByLanguage<string> = {
  en: 'an arrow points to a transaction that must come later: it read (wr) or overwrote (ww) a write of the other, overwrote what the other read (rw), or started after it',
  es: 'una flecha apunta a una transacción que debe ir después: leyó (wr) o sobrescribió (ww) una escritura de la otra, sobrescribió lo que la otra leyó (rw), o empezó después de ella',
};

/** `rw x`, `real time`. */
export function dependencyLabel({ kind, key }: Dependency, language: Language = 'en'): string {
  return `${kindNames[language][kind] ?? kind}${key === undefined ? '' : ` ${truncated(key, 16)}`}`;
}

/** Lays out the arrows so that opposite ones stay apart. Labels avoid each other and the bars where they can. */
export function arrowsOf(
  links: readonly { readonly from: Box; readonly to: Box; readonly label: string }[],
  width: number,
  obstacles: readonly Box[] = [],
): Arrow[] {
  const taken = [...obstacles, ...links.flatMap(({ from, to }) => [from, to])];
  return links.map(({ from, to, label }) => {
    const curve = curveOf(from, to);
    const half = (label.length * characterWidth) / 2 + 2;
    const places = labelPlaces.map((part): Box => {
      const [x, y] = pointAt(curve, part);
      const left = Math.max(0, Math.min(x - half, width - 2 * half));
      return { left, right: left + 2 * half, top: y - labelHeight / 2, bottom: y + labelHeight / 2 };
    });
    const place = places.find((one) => !taken.some((other) => overlap(one, other))) ?? places[0] ?? from;
    taken.push(place);
    const [start, ...rest] = curve.map(textOf);
    return {
      line: `M${start}C${rest.join(' ')}`,
      head: headOf(pointAt(curve, 0.92), curve[3]),
      label,
      x: Math.round(place.left + half),
      y: Math.round(place.top + labelHeight / 2),
    };
  });
}

type Curve = readonly [Point, Point, Point, Point];

/** Arrows that go down or forwards attach to the left part of a bar, and the others to the right part. */
function curveOf(from: Box, to: Box): Curve {
  const isForward = to.top === from.top ? to.left > from.left : to.top > from.top;
  const xOn = ({ left, right }: Box): number => left + (right - left) * (isForward ? 0.25 : 0.75);
  const [x1, x2] = [xOn(from), xOn(to)];
  if (to.top === from.top) {
    const [y, rise] = isForward ? [from.top, -bulge] : [from.bottom, bulge];
    return [
      [x1, y],
      [x1, y + rise],
      [x2, y + rise],
      [x2, y],
    ];
  }
  const [y1, y2] = isForward ? [from.bottom, to.top] : [from.top, to.bottom];
  const middle = (y1 + y2) / 2;
  const side = isForward ? -bulge : bulge;
  return [
    [x1, y1],
    [x1 + side / 2, middle],
    [x2 + side / 2, middle],
    [x2, y2],
  ];
}

function pointAt(curve: Curve, part: number): Point {
  const rest = 1 - part;
  const weights = [rest ** 3, 3 * rest ** 2 * part, 3 * rest * part ** 2, part ** 3];
  const along = (axis: 0 | 1): number =>
    curve.reduce((sum, point, at) => sum + point[axis] * (weights[at] ?? 0), 0);
  return [along(0), along(1)];
}

function headOf([fromX, fromY]: Point, [x, y]: Point): string {
  const angle = Math.atan2(y - fromY, x - fromX);
  const corner = (turn: number): string =>
    textOf([x - headLength * Math.cos(angle + turn), y - headLength * Math.sin(angle + turn)]);
  return `M${textOf([x, y])}L${corner(0.45)}L${corner(-0.45)}z`;
}

const textOf = ([x, y]: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

const overlap = (a: Box, b: Box): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
