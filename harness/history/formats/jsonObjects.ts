/**
 * Streams the objects of a JSON file. They may be in a list, in sequence (pretty-printed or not), or in a list field
 * of an enclosing object, such as `history`. Memory is bounded by the largest object, not by the file.
 */
import { isUtf8 } from 'node:buffer';
import type { Json } from '../../base/json.ts';
import { rejecting, type RejectAt } from '../historyWriter.ts';
import { ByteWindow, type ByteSource } from './byteWindow.ts';
import { microIn } from './transactions.ts';
import type { Unchecked } from './unchecked.ts';

export interface ObjectText {
  /** The text of an object. */
  readonly text: string;
  /** The 1-based line where it starts. */
  readonly line: number;
}

export const listNames: ReadonlySet<string> = new Set([
  'history',
  'events',
  'operations',
  'ops',
  'transactions',
  'txns',
]);

const objectBytesMax = 64 * 1024 * 1024;

const lineFeed = 0x0a;
const quote = 0x22;
const comma = 0x2c;
const colon = 0x3a;
const arrayStart = 0x5b;
const backslash = 0x5c;
const arrayEnd = 0x5d;
const objectStart = 0x7b;
const objectEnd = 0x7d;

/** Thrown at the end of the buffer. */
const needsMore = new Error('more bytes are needed');

/** O(bytes). A truncated entry at the end of the file is reported to `onTruncated` and dropped. */
export function* jsonObjects(
  file: string,
  source: ByteSource,
  onTruncated: (line: number) => void,
  unchecked?: Unchecked,
): Generator<ObjectText> {
  const reject = rejecting(file);
  const cursor = new Cursor(new ByteWindow(source), reject);
  /** The closing delimiters of the enclosing lists and objects. */
  const open: number[] = [];
  for (;;) {
    const next = cursor.attempt(() => step(cursor, open, reject, unchecked));
    if (next === undefined) break;
    if (typeof next === 'object') yield next;
  }
  if (open.length > 0 || !cursor.isAtEnd()) onTruncated(cursor.line);
}

/** Consumes one token, or a whole object, which it returns. */
function step(
  cursor: Cursor,
  open: number[],
  reject: RejectAt,
  unchecked?: Unchecked,
): ObjectText | 'between' {
  const first = cursor.peek();
  const closing = open.at(-1);
  if (first === closing) {
    cursor.at++;
    open.pop();
    return 'between';
  }
  if (closing === objectEnd) return readField(cursor, open, unchecked);
  if (first === arrayStart) {
    cursor.at++;
    open.push(arrayEnd);
    return 'between';
  }
  if (first !== objectStart) return reject(cursor.line, `expected JSON objects, found ${cursor.excerpt()}`);
  if (open.length === 0 && cursor.holdsList()) {
    cursor.at++;
    open.push(objectEnd);
    return 'between';
  }
  const { at, line } = cursor;
  cursor.skipValue();
  return { text: cursor.text(at), line };
}

/** Reads a field of the enclosing object: enters the event list, and skips anything else. */
function readField(cursor: Cursor, open: number[], unchecked?: Unchecked): 'between' {
  const name = cursor.name();
  if (listNames.has(name) && cursor.peek() === arrayStart) {
    cursor.at++;
    open.push(arrayEnd);
    return 'between';
  }
  const isList = cursor.isAtListOfObjects();
  const { line } = cursor;
  cursor.skipValue();
  // Other fields describe the run, but a second list of objects may hold operations, such as the final reads.
  if (isList) unchecked?.addField(name, true, line);
  return 'between';
}

class Cursor {
  at = 0;
  line = 1;
  private readonly window: ByteWindow;
  private readonly reject: RejectAt;

  constructor(window: ByteWindow, reject: RejectAt) {
    this.window = window;
    this.reject = reject;
  }

  /**
   * Runs `read`, retrying with more bytes if it reaches the end of the buffer. Undefined at the end of the stream.
   */
  attempt<T>(read: () => T): T | undefined {
    for (;;) {
      const { at, line } = this;
      try {
        return read();
      } catch (error) {
        if (error !== needsMore) throw error;
        this.line = line;
        this.at = at;
        if (this.window.end - at > objectBytesMax)
          this.reject(line, `expected objects of at most ${objectBytesMax / 1024 / 1024} MB`);
        if (!this.window.advance(at)) return undefined;
        this.at = 0;
      }
    }
  }

  /** Whether only whitespace remains. */
  isAtEnd(): boolean {
    return this.attempt(() => this.peek()) === undefined;
  }

  /** Skips whitespace and commas, and returns the next byte. */
  peek(): number {
    const { bytes, end } = this.window;
    for (; this.at < end; this.at++) {
      const byte = bytes[this.at] ?? 0;
      if (byte > 0x20 && byte !== comma) return byte;
      if (byte === lineFeed) this.line++;
    }
    throw needsMore;
  }

  text(from: number): string {
    const bytes = this.window.bytes.subarray(from, this.at);
    if (!isUtf8(bytes)) this.reject(this.line, 'expected UTF-8 text');
    return bytes.toString();
  }

  excerpt(): string {
    const text = this.window.bytes.toString('utf8', this.at, Math.min(this.window.end, this.at + 60));
    return `'${(text.split('\n')[0] ?? '').trimEnd()}'`;
  }

  /** Reads a field name and its colon. */
  name(): string {
    if (this.peek() !== quote)
      this.reject(this.line, `expected a quoted field name, found ${this.excerpt()}`);
    const from = this.at + 1;
    this.skipString();
    const name = this.window.bytes.toString('utf8', from, this.at - 1);
    if (this.peek() !== colon) this.reject(this.line, `expected a colon, found ${this.excerpt()}`);
    this.at++;
    return name;
  }

  /** Whether the object at the cursor has a field with the event list. Does not advance. */
  holdsList(): boolean {
    const { at, line } = this;
    this.at++;
    let isFound = false;
    while (!isFound && this.peek() !== objectEnd) {
      const isList = listNames.has(this.name()) && this.peek() === arrayStart;
      if (!isList) this.skipValue();
      else {
        this.at++;
        const first = this.peek();
        isFound = first === arrayEnd || (first === objectStart && !this.isMicro());
        if (!isFound) this.skipRest(1);
      }
    }
    this.at = at;
    this.line = line;
    return isFound;
  }

  /** Advances only to the start of the value. */
  isAtListOfObjects(): boolean {
    if (this.peek() !== arrayStart) return false;
    const { at, line } = this;
    this.at++;
    const first = this.peek();
    this.at = at;
    this.line = line;
    return first === objectStart;
  }

  /** Whether the object at the cursor is a micro-operation rather than an operation. Does not advance. */
  private isMicro(): boolean {
    const { at, line } = this;
    this.skipValue();
    const text = this.text(at);
    this.at = at;
    this.line = line;
    try {
      return microIn(JSON.parse(text) as Json) !== undefined;
    } catch {
      return false;
    }
  }

  /** Skips the value at the cursor. */
  skipValue(): void {
    const first = this.peek();
    if (first === arrayStart || first === objectStart) {
      this.at++;
      this.skipRest(1);
    } else if (first === quote) this.skipString();
    else
      for (let byte = first; byte > 0x20 && byte !== comma && byte !== objectEnd && byte !== arrayEnd;)
        byte = this.byteAt(++this.at);
  }

  /** Skips past `depth` closing delimiters. */
  private skipRest(depth: number): void {
    const { bytes, end } = this.window;
    for (let left = depth; left > 0;) {
      if (this.at >= end) throw needsMore;
      const byte = bytes[this.at];
      if (byte === quote) {
        this.skipString();
        continue;
      }
      if (byte === lineFeed) this.line++;
      else if (byte === arrayStart || byte === objectStart) left++;
      else if (byte === arrayEnd || byte === objectEnd) left--;
      this.at++;
    }
  }

  private skipString(): void {
    const { bytes, end } = this.window;
    let at = this.at + 1;
    for (; at < end && bytes[at] !== quote; at++) {
      if (bytes[at] === backslash) at++;
      else if (bytes[at] === lineFeed) this.line++;
    }
    if (at >= end) throw needsMore;
    this.at = at + 1;
  }

  private byteAt(at: number): number {
    if (at >= this.window.end) throw needsMore;
    return this.window.bytes[at] ?? 0;
  }
}
