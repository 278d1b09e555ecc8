/**
 * Scans the micro-operations of a transaction in its canonical text, such as `[["append",5,1],["r",5,[1,2]]]`. It
 * allocates nothing, because histories hold millions of them.
 */
import { backslash, closeBrace, closeBracket, comma, openBrace, openBracket, quote } from './syntax.ts';

/** Kinds of micro-operations. */
export const readMicro = 0;
export const appendMicro = 1;
export const writeMicro = 2;

/** A cursor over the micro-operations of a transaction. */
export class MicroScanner {
  /** The kind of the current micro-operation, and the byte ranges of its key and argument. */
  kind = readMicro;
  keyStart = 0;
  keyEnd = 0;
  /** Both are 0 if there is no argument. */
  valueStart = 0;
  valueEnd = 0;
  private readonly bytes: Uint8Array;
  private opStart = 0;
  private at = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  /** Starts scanning the text at `start`. Returns false if it is not a list. */
  open(start: number, end: number): boolean {
    this.at = start + 1;
    return end > start && this.bytes[start] === openBracket;
  }

  /** Advances to the next micro-operation. Returns 1 if there is one, 0 at the end, and −1 for anything else. */
  next(): number {
    const { bytes } = this;
    let { at } = this;
    if (bytes[at] === comma) at++;
    if (bytes[at] === closeBracket) return 0;
    this.opStart = at;
    if (bytes[at] !== openBracket || bytes[at + 1] !== quote) return -1;
    at = this.readKind(at + 2);
    if (at < 0 || bytes[at] !== comma) return -1;
    this.keyStart = at + 1;
    this.keyEnd = at = endOfValue(bytes, at + 1);
    this.valueStart = this.valueEnd = 0;
    if (bytes[at] === comma) {
      this.valueStart = at + 1;
      this.valueEnd = at = endOfValue(bytes, at + 1);
    }
    if (bytes[at] !== closeBracket) return -1;
    this.at = at + 1;
    return 1;
  }

  /** The text of the current micro-operation. */
  text(): string {
    return new TextDecoder().decode(this.bytes.subarray(this.opStart, this.at));
  }

  /** Reads `r"`, `w"` or `append"`, and returns the position after it, or −1. */
  private readKind(at: number): number {
    const { bytes } = this;
    if (bytes[at + 1] === quote) {
      this.kind = bytes[at] === 0x72 ? readMicro : writeMicro;
      return bytes[at] === 0x72 || bytes[at] === 0x77 ? at + 2 : -1;
    }
    this.kind = appendMicro;
    for (let letter = 0; letter < appendName.length; letter++)
      if (bytes[at + letter] !== appendName.charCodeAt(letter)) return -1;
    return at + appendName.length;
  }
}

const appendName = 'append"';

/** The end of the JSON value that starts at `at` in canonical text. Linear in its length, and not recursive. */
export function endOfValue(bytes: Uint8Array, at: number): number {
  let nesting = 0;
  for (let here = at; ; here++) {
    const byte = bytes[here] ?? 0;
    if (byte === quote) here = closingQuote(bytes, here);
    else if (byte === openBracket || byte === openBrace) nesting++;
    else if (byte === comma || byte === closeBracket || byte === closeBrace || byte === 0) {
      if (nesting === 0) return here;
      if (byte === 0) return here;
      if (byte !== comma && --nesting === 0) return here + 1;
    }
  }
}

/** The position of the closing quote of the string that starts at `at`. */
function closingQuote(bytes: Uint8Array, at: number): number {
  let here = at + 1;
  for (;;) {
    const byte = bytes[here] ?? 0;
    if (byte === quote || byte === 0) return here;
    here += byte === backslash ? 2 : 1;
  }
}
