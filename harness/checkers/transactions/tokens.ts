/**
 * Interns keys and elements as numbers. Both are taken from the canonical text of a history's values, so they can be
 * compared as bytes. Most are small non-negative integers, which are encoded directly and need no table.
 */
import { Texts } from '../../history/columns/texts.ts';

const zero = 0x30;

/** An integer with at most this many digits is encoded as twice its value. */
const digitsMax = 8;

/** Tokens for canonical JSON texts. An even token is twice a small integer, and an odd token indexes a table. */
export class Tokens {
  private readonly texts = new Texts();

  /** The token of the text in `bytes[from, to)`. O(to − from). */
  of(bytes: Uint8Array, from: number, to: number): number {
    const small = smallNumber(bytes, from, to);
    return small >= 0 ? 2 * small : 2 * this.texts.ordinalOf(bytes, from, to) + 1;
  }

  /** The token of a canonical text. */
  ofText(text: string): number {
    return /^(0|[1-9]\d{0,7})$/.test(text) ? 2 * Number(text) : 2 * this.texts.ordinalOfString(text) + 1;
  }

  /** The canonical text. */
  textOf(token: number): string {
    return token % 2 === 0 ? String(token / 2) : this.texts.get((token - 1) / 2);
  }
}

function smallNumber(bytes: Uint8Array, from: number, to: number): number {
  if (to - from > digitsMax) return -1;
  let number = 0;
  for (let at = from; at < to; at++) {
    const digit = (bytes[at] ?? 0) - zero;
    if (digit < 0 || digit > 9) return -1;
    number = 10 * number + digit;
  }
  return number;
}
