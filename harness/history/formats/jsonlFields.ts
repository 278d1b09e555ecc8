/** The values of one line of JSON, located in its bytes without being parsed. */
import { CanonicalJson, endOfConstant, unrecognised } from './canonicalJson.ts';
import * as ascii from '../columns/syntax.ts';

/** `rounded` is a number with more digits than a double keeps, and `spaced` an array or object as Python writes it. */
export type Kind = 'null' | 'true' | 'false' | 'number' | 'rounded' | 'string' | 'container' | 'spaced';

export class Field {
  kind: Kind = 'null';
  /** Its bytes, with any quotes. Those of a `spaced` value are in `FieldScanner.compact`. */
  start = 0;
  end = 0;
  number = 0;
  /** The number has neither a sign nor a point. */
  isDigits = false;
}

const space = 0x20;
const letterN = 0x6e;
const letterT = 0x74;

const compactBytesMax = 1 << 16;
/** Keeps a rounded number finite. */
const roundedBytesMax = 40;

export class FieldScanner {
  readonly json = new CanonicalJson();
  /** The line's `spaced` values, without their spaces. */
  readonly compact = Buffer.alloc(compactBytesMax);
  private compactEnd = 0;

  startLine(bytes: Buffer): void {
    this.json.bytes = bytes;
    this.json.hasNonAscii = false;
    this.compactEnd = 0;
  }

  /** Describes the value at `at` in `field`, and returns the position after it. */
  scan(bytes: Buffer, at: number, field: Field): number {
    const { json } = this;
    const byte = bytes[at]!;
    field.start = at;
    if (byte === ascii.quote) {
      const closing = json.endOfString(at + 1);
      field.kind = 'string';
      field.end = closing === unrecognised ? unrecognised : closing + 1;
    } else if (byte <= ascii.nine) {
      field.kind = 'number';
      field.end = json.endOfNatural(at);
      field.isDigits = field.end !== unrecognised && bytes[field.end] !== ascii.point;
      if (!field.isDigits) field.end = json.endOfNumber(at);
      field.number = json.number;
      if (field.end === unrecognised) return scanRounded(bytes, at, field);
    } else if (byte === ascii.openBracket || byte === ascii.openBrace) {
      field.kind = 'container';
      field.end = json.endOfContainer(at);
      if (field.end === unrecognised) return this.scanSpaced(bytes, at, field);
    } else {
      field.kind = byte === letterN ? 'null' : byte === letterT ? 'true' : 'false';
      field.end = endOfConstant(bytes, at);
    }
    return field.end;
  }

  private scanSpaced(bytes: Buffer, at: number, field: Field): number {
    const { json } = this;
    field.kind = 'spaced';
    field.start = this.compactEnd;
    const end = this.copyWithoutSpaces(bytes, at);
    if (end === unrecognised) return unrecognised;
    json.bytes = this.compact;
    field.end = json.endOfContainer(field.start);
    json.bytes = bytes;
    return field.end === this.compactEnd ? end : unrecognised;
  }

  /** Copies up to the matching bracket. Only a space after a comma or colon is dropped, which cannot join two tokens. */
  private copyWithoutSpaces(bytes: Buffer, from: number): number {
    const { compact } = this;
    let depth = 0;
    let isInString = false;
    let isEscaped = false;
    for (let at = from; bytes[at] !== ascii.lineFeed && this.compactEnd < compactBytesMax; at++) {
      const byte = bytes[at]!;
      compact[this.compactEnd++] = byte;
      if (isEscaped) isEscaped = false;
      else if (byte === ascii.quote) isInString = !isInString;
      else if (isInString) isEscaped = byte === ascii.backslash;
      else if (byte === ascii.openBracket || byte === ascii.openBrace) depth++;
      else if (byte === ascii.closeBracket || byte === ascii.closeBrace) depth--;
      else if ((byte === ascii.comma || byte === ascii.colon) && bytes[at + 1] === space) at++;
      if (depth === 0) return at + 1;
    }
    return unrecognised;
  }
}

/** Scans a long unsigned number, such as a time since 1970 in nanoseconds. */
function scanRounded(bytes: Buffer, at: number, field: Field): number {
  let end = endOfDigits(bytes, at);
  if (end === unrecognised || (bytes[at] === ascii.zero && end > at + 1)) return unrecognised;
  field.isDigits = bytes[end] !== ascii.point;
  if (!field.isDigits) end = endOfDigits(bytes, end + 1);
  field.kind = 'rounded';
  field.end = end;
  return end - at > roundedBytesMax ? unrecognised : end;
}

/** The value of a `rounded` field. */
export function nearestDouble(bytes: Buffer, { start, end, isDigits }: Field): number {
  const billions = isDigits ? naturalIn(bytes, start, end - 9) : Infinity;
  // 10⁹ has 21 significant bits, so the product is exact, and the sum is the only rounding.
  if (billions < 2 ** 32) return billions * 1e9 + naturalIn(bytes, end - 9, end);
  return Number(bytes.toString('latin1', start, end));
}

function naturalIn(bytes: Buffer, start: number, end: number): number {
  let number = 0;
  for (let at = start; at < end; at++) number = 10 * number + (bytes[at]! - ascii.zero);
  return number;
}

function endOfDigits(bytes: Buffer, from: number): number {
  let at = from;
  while (bytes[at]! >= ascii.zero && bytes[at]! <= ascii.nine) at++;
  return at === from ? unrecognised : at;
}
