/** Locates the difference between two values that are too long to compare by eye. */
import { isObject, type Json } from '../../base/json.ts';
import { canonicalText } from '../../history/columns/canonical.ts';
import { describeValue } from '../../specs/describe.ts';

export interface Difference {
  /** Such as `[17]` or `.cart.items[2]`. In a string, the index is that of a character. */
  readonly path: string;
  /** What each value has there; undefined if it has nothing. */
  readonly parts: readonly [Json | undefined, Json | undefined];
}

/** Values with longer texts are described by their difference. */
export const readableLengthMax = 40;
const excerptLength = 20;
const depthMax = 16;

/** The first place at which the values differ. Undefined if they are short, or differ as a whole. */
export function firstDifference(one: Json, other: Json): Difference | undefined {
  if (!isLong(one) && !isLong(other)) return undefined;
  let found: Difference = { path: '', parts: [one, other] };
  for (let depth = 0; depth < depthMax; depth++) {
    const inner = differingChild(...found.parts);
    if (inner === undefined) break;
    found = { path: found.path + inner.path, parts: inner.parts };
  }
  return found.path === '' ? undefined : found;
}

/** ` (at [50], one has 150 and the other 151)`, to follow two values that may be shortened. Empty for short ones. */
export function differenceNote(one: Json, other: Json): string {
  const difference = firstDifference(one, other);
  if (difference === undefined) return '';
  const [first, second] = difference.parts.map((part) =>
    part === undefined ? 'nothing' : describeValue(part),
  );
  return ` (at ${difference.path}, one has ${first} and the other ${second})`;
}

function isLong(value: Json): boolean {
  return (typeof value === 'string' ? value : canonicalText(value)).length > readableLengthMax;
}

function differingChild(one: Json | undefined, other: Json | undefined): Difference | undefined {
  if (typeof one === 'string' && typeof other === 'string')
    return isLong(one) || isLong(other) ? differingText(Array.from(one), Array.from(other)) : undefined;
  const areLists = Array.isArray(one) && Array.isArray(other);
  if (!areLists && !(isObject(one) && isObject(other))) return undefined;
  const [left, right] = [childrenOf(one), childrenOf(other)];
  const textOf = (part: Json | undefined): string => (part === undefined ? '' : canonicalText(part));
  const name = [...left.keys(), ...right.keys()].find(
    (each) => textOf(left.get(each)) !== textOf(right.get(each)),
  );
  if (name === undefined) return undefined;
  return { path: areLists ? `[${name}]` : `.${name}`, parts: [left.get(name), right.get(name)] };
}

function childrenOf(value: Json | undefined): ReadonlyMap<string, Json> {
  return new Map(Object.entries(value ?? {}) as [string, Json][]);
}

function differingText(one: readonly string[], other: readonly string[]): Difference {
  let at = 0;
  while (at < one.length && one[at] === other[at]) at++;
  const excerptOf = (text: readonly string[]): string | undefined =>
    text.slice(at, at + excerptLength).join('') || undefined;
  return { path: `[${at}]`, parts: [excerptOf(one), excerptOf(other)] };
}
