/**
 * A reader's position in its input, EDN or JSON. It finds the ends of tokens and strings, and rewinds to retry when the
 * buffer ends in the middle of a form.
 */
import { isUtf8 } from 'node:buffer';
import { HistoryFileError } from '../historyWriter.ts';
import type { ByteWindow } from './byteWindow.ts';
import { backslash, kinds, lineFeed, quote } from '../columns/syntax.ts';

/** Deeper nesting is rejected, because it could overflow the stack of code that traverses the value. */
const depthMax = 100;
/** Larger forms are rejected, to bound memory. */
const formBytesMax = 64 * 1024 * 1024;

const excerptBytes = 60;

/** Returned by `attempt` at the end of the stream. */
export const ended = Symbol('the end of the stream');
/** Thrown at the end of the buffer, and caught by `attempt`. */
export const needsMore = new Error('more bytes are needed');

export class Cursor {
  /** The offset of the next byte in the window. Offsets are valid until the window advances. */
  at = 0;
  /** The 1-based line of the next byte. */
  line = 1;
  readonly window: ByteWindow;
  private readonly file: string;
  /** The current nesting depth. */
  private depth = 0;
  /** What is limited in size, for the message. */
  protected readonly unit: string = 'an EDN form';

  constructor(window: ByteWindow, file: string) {
    this.window = window;
    this.file = file;
  }

  /**
   * Runs `parse` from the current position, and retries with more bytes if it reaches the end of the buffer. At the
   * end of the stream, returns `ended` and consumes nothing.
   */
  attempt<T>(parse: () => T): T | typeof ended {
    for (;;) {
      const { at, line, depth } = this;
      try {
        return parse();
      } catch (error) {
        if (error !== needsMore) throw error;
        this.line = line;
        this.at = at;
        this.depth = depth;
        if (this.window.end - at > formBytesMax)
          this.reject(`expected ${this.unit} of at most ${formBytesMax / 1024 / 1024} MB`);
        if (!this.window.advance(at)) return ended;
        this.at = 0;
      }
    }
  }

  reject(problem: string, line = this.line): never {
    throw new HistoryFileError(this.file, line, problem);
  }

  /** The rest of the line at an offset, truncated for use in messages. */
  excerpt(place = this.at): string {
    const { bytes, end } = this.window;
    const text = bytes.toString('utf8', place, Math.min(end, place + excerptBytes));
    const line = (text.split('\n')[0] ?? '').trimEnd();
    const isCut = !text.includes('\n') && end > place + excerptBytes;
    return line === '' ? 'the end of the line' : `'${line}${isCut ? '…' : ''}'`;
  }

  /** Enters a nested form. */
  enter(): void {
    if (++this.depth > depthMax) this.reject(`expected at most ${depthMax} levels of nesting`);
  }

  leave(): void {
    this.depth--;
  }

  byteAt(at: number): number {
    if (at >= this.window.end) throw needsMore;
    return this.window.bytes[at] ?? 0;
  }

  skipLine(): void {
    while (this.byteAt(this.at) !== lineFeed) this.at++;
  }

  /** The end of the token that starts at `from`, or `from` if there is none. */
  tokenEnd(from: number): number {
    const { bytes, end } = this.window;
    let to = from;
    let all = 0;
    for (; to < end && kinds[bytes[to] ?? 0] === 0; to++) all |= bytes[to] ?? 0;
    if (to === end) throw needsMore;
    if (all >= 0x80 && !isUtf8(bytes.subarray(from, to))) this.reject('expected UTF-8 text');
    return to;
  }

  /** Skips the string at the cursor. Returns whether its bytes are also its canonical JSON. */
  skipString(): boolean {
    const { bytes, end } = this.window;
    let to = this.at + 1;
    let isPlain = true;
    for (; to < end && bytes[to] !== quote; to++) {
      const byte = bytes[to] ?? 0;
      if (byte >= 0x20 && byte < 0x80 && byte !== backslash) continue;
      isPlain = false;
      if (byte === lineFeed) this.line++;
      if (byte === backslash) to++;
    }
    if (to >= end) throw needsMore;
    this.at = to + 1;
    return isPlain;
  }

  /** The text between two offsets. */
  text(from: number, to: number): string {
    return this.window.bytes.toString('utf8', from, to);
  }
}
