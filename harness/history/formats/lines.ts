/** Splits a byte stream into lines. */
import { isUtf8 } from 'node:buffer';
import type { RejectAt } from '../historyWriter.ts';
import { ByteWindow, type ByteSource } from './byteWindow.ts';

/** No operation log has longer lines, so this rejects other files that lack line breaks. */
const lineBytesMax = 16 * 1024 * 1024;
const lineFeed = 10;

export interface Line {
  readonly number: number;
  readonly text: string;
  /** Set if the line is not valid UTF-8. Decoding could then make distinct strings equal. */
  readonly isBroken?: true;
}

/** The error message for such a line. */
export const notUtf8 = 'expected UTF-8 text; save the file as UTF-8';

function lineIn(bytes: Buffer, number: number): Line {
  const text = bytes.toString();
  return text.includes('\ufffd') && !isUtf8(bytes) ? { number, text, isBroken: true } : { number, text };
}

/** Yields lines without terminators, numbered from 1. Calls `reject` if a line is too long. O(bytes). */
export function* linesOf(source: ByteSource, reject: RejectAt, bytesMax = lineBytesMax): Generator<Line> {
  const window = new ByteWindow(source);
  let filled = window.bytes.subarray(0, 0);
  let number = 1;
  for (;;) {
    const whole = filled.subarray(0, filled.lastIndexOf(lineFeed) + 1);
    // Decoding many lines at once is several times faster.
    const texts = isUtf8(whole) ? whole.toString().split('\n') : undefined;
    let from = texts ? whole.length : 0;
    for (const text of texts?.slice(0, -1) ?? []) yield { number: number++, text };
    for (let to = 0; from < whole.length; from = to + 1)
      yield lineIn(whole.subarray(from, (to = whole.indexOf(lineFeed, from))), number++);
    if (window.end - from > bytesMax)
      reject(number, `expected lines of at most ${bytesMax / 1024 / 1024} MB`);
    if (!window.advance(from)) return;
    filled = window.bytes.subarray(0, window.end);
  }
}

/** A byte source that concatenates the strings from `next` until it returns an empty one. */
export function sourceOfTexts(next: () => string): ByteSource {
  let rest = Buffer.alloc(0);
  return (into) => {
    if (rest.length === 0) rest = Buffer.from(next());
    const count = rest.copy(into);
    rest = rest.subarray(count);
    return count;
  };
}
