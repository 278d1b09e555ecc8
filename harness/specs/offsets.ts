/** Log offsets. They are integers of any size, because some logs use nanosecond timestamps as offsets. */
import type { Json } from '../base/json.ts';
import { exactNumber } from '../text/exactJson.ts';

/** A number if it is a safe integer, and otherwise a bigint, so that both `<` and `===` work. */
export type Offset = number | bigint;

/** A message with its offset, as a poll returns it. */
export type Numbered = readonly [offset: Offset, message: Json];

const of = (whole: bigint): Offset => {
  const near = Number(whole);
  return Number.isSafeInteger(near) ? near : whole;
};

/** Parses an offset. Returns undefined unless the value is an integer. */
export function offsetOf(value: Json): Offset | undefined {
  if (Number.isSafeInteger(value)) return value as number;
  if (typeof value === 'number') return Number.isInteger(value) ? BigInt(value) : undefined;
  // Integers that a double would round are stored as strings with an N suffix.
  return typeof value === 'string' && /^-?\d{1,40}N$/.test(value)
    ? of(BigInt(value.slice(0, -1)))
    : undefined;
}

export const jsonOf = (offset: Offset): Json => exactNumber(String(offset));

/** The next or previous offset. */
export const moved = (offset: Offset, by: 1 | -1): Offset => of(BigInt(offset) + BigInt(by));

export const least = (one: Offset, other: Offset): Offset => (other < one ? other : one);
export const greatest = (one: Offset, other: Offset): Offset => (other > one ? other : one);

/** Parses a poll response, treating null as empty. Returns undefined unless it is a list of [offset, message]. */
export function pageOf(response: Json): readonly Numbered[] | undefined {
  if (response === null) return [];
  if (!Array.isArray(response)) return undefined;
  const page: Numbered[] = [];
  for (const pair of response as readonly Json[]) {
    if (!Array.isArray(pair) || pair.length !== 2) return undefined;
    const [given = null, message = null] = pair as readonly Json[];
    const offset = offsetOf(given);
    if (offset === undefined) return undefined;
    page.push([offset, message]);
  }
  return page;
}
