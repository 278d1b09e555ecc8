/**
 * Recognizes JSON values whose bytes are already canonical (columns/canonical.ts), as JSON.stringify's output is for
 * nearly all history values. Such values can be compared and stored without parsing.
 *
 * Malformed or non-canonical input is simply not recognized, and the caller falls back to the slow path.
 */
import { nestingMax } from '../columns/canonical.ts';
import * as ascii from '../columns/syntax.ts';

/** Returned in place of a position. */
export const unrecognised = -1;

const letterM = 0x4d;
const letterN = 0x4e;

/** A double represents this many digits exactly. */
const digitsMax = 15;
const tenTo = Float64Array.from({ length: digitsMax + 1 }, (_, exponent) => Number(`1e${exponent}`));

/** The characters that JSON.stringify writes after a backslash, other than `u`. */
const isEscape = new Uint8Array(256);
for (const letter of '"\\bfnrt') isEscape[letter.charCodeAt(0)] = 1;

/** A reusable scanner. Its fields hold the results of the last scan. */
export class CanonicalJson {
  bytes: Uint8Array = new Uint8Array(0);
  /** The last number scanned. */
  number = 0;
  /** Whether any string contained non-ASCII bytes. They have not been validated as UTF-8. */
  hasNonAscii = false;

  /** The end of the unsigned integer at `at`, which may have at most 15 digits. */
  endOfNatural(at: number): number {
    const { bytes } = this;
    let number = 0;
    let next = at;
    for (; next - at <= digitsMax; next++) {
      const digit = (bytes[next] ?? 0) - ascii.zero;
      if (!(digit >= 0 && digit <= 9)) break;
      number = 10 * number + digit;
    }
    const length = next - at;
    if (length === 0 || length > digitsMax || (length > 1 && bytes[at] === ascii.zero)) return unrecognised;
    this.number = number;
    return next;
  }

  /** The end of an unsigned number with an optional fraction and at most 15 digits. */
  endOfDecimal(at: number): number {
    const { bytes } = this;
    const end = this.endOfNatural(at);
    if (end === unrecognised || bytes[end] !== ascii.point) return end;
    let number = this.number;
    let next = end + 1;
    for (; next - at <= digitsMax + 1; next++) {
      const digit = (bytes[next] ?? 0) - ascii.zero;
      if (!(digit >= 0 && digit <= 9)) break;
      number = 10 * number + digit;
    }
    if (next === end + 1 || next - at > digitsMax + 1) return unrecognised;
    // Both operands are exact, so the quotient is the correctly rounded double.
    this.number = number / (tenTo[next - end - 1] ?? 1);
    return next;
  }

  /** The end of an optionally signed number. The caller must check what follows it. */
  endOfNumber(at: number): number {
    if (this.bytes[at] !== ascii.minus) return this.endOfDecimal(at);
    const end = this.endOfDecimal(at + 1);
    this.number = -this.number;
    return end;
  }

  /** The position of the closing quote of the string whose contents start at `at`. */
  endOfString(at: number): number {
    const { bytes } = this;
    for (let next = at; ; next++) {
      const byte = bytes[next] ?? 0;
      if (byte === ascii.quote) return next;
      if (byte === ascii.backslash) {
        if (isEscape[bytes[++next] ?? 0] === 0) return unrecognised;
      } else if (byte < 0x20) return unrecognised;
      else if (byte >= 0x80) this.hasNonAscii = true;
    }
  }

  /**
   * The end of the string value whose opening quote is at `at`. Rejects strings that may look like numbers
   * (exactJson.ts).
   */
  endOfText(at: number): number {
    const end = this.endOfString(at + 1);
    return end === unrecognised || mayBeExactNumber(this.bytes, end) ? unrecognised : end + 1;
  }

  /** The end of the array or object that starts at `at`. */
  endOfContainer(at: number, nesting = 1): number {
    if (nesting > nestingMax) return unrecognised;
    return this.bytes[at] === ascii.openBracket
      ? this.endOfArray(at + 1, nesting)
      : this.endOfObject(at + 1, nesting);
  }

  private endOfArray(first: number, nesting: number): number {
    const { bytes } = this;
    if (bytes[first] === ascii.closeBracket) return first + 1;
    for (let at = first; ; at++) {
      at = this.endOfItem(at, nesting);
      if (at === unrecognised) return unrecognised;
      if (bytes[at] === ascii.closeBracket) return at + 1;
      if (bytes[at] !== ascii.comma) return unrecognised;
    }
  }

  /** Field names must be unescaped ASCII in strictly ascending order, which also rules out duplicates. */
  private endOfObject(first: number, nesting: number): number {
    const { bytes } = this;
    if (bytes[first] === ascii.closeBrace) return first + 1;
    let lastStart = 0;
    let lastEnd = -1;
    for (let at = first; ; at++) {
      if (bytes[at] !== ascii.quote) return unrecognised;
      const end = endOfPlainName(bytes, at + 1);
      if (end === unrecognised || bytes[end + 1] !== ascii.colon) return unrecognised;
      if (lastEnd !== -1 && !isBefore(bytes, lastStart, lastEnd, at + 1, end)) return unrecognised;
      lastStart = at + 1;
      lastEnd = end;
      at = this.endOfItem(end + 2, nesting);
      if (at === unrecognised) return unrecognised;
      if (bytes[at] === ascii.closeBrace) return at + 1;
      if (bytes[at] !== ascii.comma) return unrecognised;
    }
  }

  private endOfItem(at: number, nesting: number): number {
    const { bytes } = this;
    const byte = bytes[at];
    if (byte === ascii.quote) return this.endOfText(at);
    if (byte === ascii.openBracket || byte === ascii.openBrace) return this.endOfContainer(at, nesting + 1);
    if (byte === ascii.minus) return bytes[at + 1] === ascii.zero ? unrecognised : this.endOfNatural(at + 1);
    if (byte !== undefined && byte <= 0x39) return this.endOfNatural(at);
    return endOfConstant(bytes, at);
  }
}

/** Whether the string whose closing quote is at `end` ends as exactJson.ts's numbers do. */
export function mayBeExactNumber(bytes: Uint8Array, end: number): boolean {
  return bytes[end - 1] === letterN || bytes[end - 1] === letterM;
}

const constants = ['null', 'true', 'false'].map((word) => Uint8Array.from(word, (c) => c.charCodeAt(0)));

/** The end of `null`, `true` or `false`. */
export function endOfConstant(bytes: Uint8Array, at: number): number {
  for (const word of constants) if (bytes[at] === word[0]) return endOfLiteral(bytes, at, word);
  return unrecognised;
}

/** The end of `literal`, if the bytes at `at` match it. */
export function endOfLiteral(bytes: Uint8Array, at: number, literal: Uint8Array): number {
  for (let next = 0; next < literal.length; next++)
    if (bytes[at + next] !== literal[next]) return unrecognised;
  return at + literal.length;
}

function endOfPlainName(bytes: Uint8Array, at: number): number {
  for (let next = at; ; next++) {
    const byte = bytes[next] ?? 0;
    if (byte === ascii.quote) return next;
    if (byte < 0x20 || byte >= 0x80 || byte === ascii.backslash) return unrecognised;
  }
}

function isBefore(bytes: Uint8Array, aStart: number, aEnd: number, bStart: number, bEnd: number): boolean {
  const length = Math.min(aEnd - aStart, bEnd - bStart);
  for (let at = 0; at < length; at++) {
    const difference = (bytes[aStart + at] ?? 0) - (bytes[bStart + at] ?? 0);
    if (difference !== 0) return difference < 0;
  }
  return aEnd - aStart < bEnd - bStart;
}
