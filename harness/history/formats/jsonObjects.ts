/**
 * Streams the objects of a JSON file. They may be in a list, in sequence (pretty-printed or not), or in a list field
 * of an enclosing object, such as `history`. Memory is bounded by the largest object, not by the file.
 */
import { isUtf8 } from 'node:buffer';
import type { Json } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import { ByteWindow, type ByteSource } from './byteWindow.ts';
import { Cursor, ended, needsMore } from './cursor.ts';
import {
  closeBrace,
  closeBracket,
  colon,
  comma,
  lineFeed,
  openBrace,
  openBracket,
  quote,
} from '../columns/syntax.ts';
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

/** O(bytes). A truncated entry at the end of the file is reported to `onTruncated` and dropped. */
export function* jsonObjects(
  file: string,
  source: ByteSource,
  onTruncated: (line: number) => void,
  unchecked?: Unchecked,
): Generator<ObjectText> {
  const cursor = new JsonCursor(new ByteWindow(source), file);
  /** The closing delimiters of the enclosing lists and objects. */
  const open: number[] = [];
  for (;;) {
    const next = cursor.attempt(() => step(cursor, open, unchecked));
    if (next === ended) break;
    if (typeof next === 'object') yield next;
  }
  if (open.length > 0 || !cursor.isAtEnd()) onTruncated(cursor.line);
}

/** Consumes one token, or a whole object, which it returns. */
function step(cursor: JsonCursor, open: number[], unchecked?: Unchecked): ObjectText | 'between' {
  const first = cursor.peek();
  const closing = open.at(-1);
  if (first === closing) {
    cursor.at++;
    open.pop();
    return 'between';
  }
  if (closing === closeBrace) return readField(cursor, open, unchecked);
  if (first === openBracket) {
    cursor.at++;
    open.push(closeBracket);
    return 'between';
  }
  if (first !== openBrace) cursor.reject(`expected JSON objects, found ${cursor.excerpt()}`);
  const { at, line } = cursor;
  if (open.length > 0) cursor.skipValue();
  else if (cursor.skipUnlessList()) {
    cursor.at = at + 1;
    cursor.line = line;
    open.push(closeBrace);
    return 'between';
  }
  return { text: cursor.textFrom(at), line };
}

/** Reads a field of the enclosing object: enters the event list, and skips anything else. */
function readField(cursor: JsonCursor, open: number[], unchecked?: Unchecked): 'between' {
  const name = cursor.name();
  if (listNames.has(name) && cursor.peek() === openBracket) {
    cursor.at++;
    open.push(closeBracket);
    return 'between';
  }
  const isList = cursor.isAtListOfObjects();
  const { line } = cursor;
  cursor.skipValue();
  // Other fields describe the run, but a second list of objects may hold operations, such as the final reads.
  if (isList) unchecked?.addField(name, true, line);
  return 'between';
}

class JsonCursor extends Cursor {
  protected override readonly unit = 'objects';

  /** Whether only whitespace remains. */
  isAtEnd(): boolean {
    return this.attempt(() => this.peek()) === ended;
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

  textFrom(from: number): string {
    const bytes = this.window.bytes.subarray(from, this.at);
    if (!isUtf8(bytes)) this.reject('expected UTF-8 text');
    return bytes.toString();
  }

  /** Reads a field name and its colon. */
  name(): string {
    if (this.peek() !== quote) this.reject(`expected a quoted field name, found ${this.excerpt()}`);
    const from = this.at + 1;
    this.skipString();
    const name = this.window.bytes.toString('utf8', from, this.at - 1);
    if (this.peek() !== colon) this.reject(`expected a colon, found ${this.excerpt()}`);
    this.at++;
    return name;
  }

  /** Skips the object at the cursor, but stops and returns true at a field with the event list. */
  skipUnlessList(): boolean {
    this.at++;
    while (this.peek() !== closeBrace) {
      const isList = listNames.has(this.name()) && this.peek() === openBracket;
      if (!isList) this.skipValue();
      else {
        this.at++;
        const first = this.peek();
        if (first === closeBracket || (first === openBrace && !this.isMicro())) return true;
        this.skipRest(1);
      }
    }
    this.at++;
    return false;
  }

  /** Advances only to the start of the value. */
  isAtListOfObjects(): boolean {
    if (this.peek() !== openBracket) return false;
    const { at, line } = this;
    this.at++;
    const first = this.peek();
    this.at = at;
    this.line = line;
    return first === openBrace;
  }

  /** Whether the object at the cursor is a micro-operation rather than an operation. Does not advance. */
  private isMicro(): boolean {
    const { at, line } = this;
    this.skipValue();
    const text = this.textFrom(at);
    this.at = at;
    this.line = line;
    return orElse(() => microIn(JSON.parse(text) as Json) !== undefined, false);
  }

  /** Skips the value at the cursor. */
  skipValue(): void {
    const first = this.peek();
    if (first === openBracket || first === openBrace) {
      this.at++;
      this.skipRest(1);
    } else if (first === quote) this.skipString();
    else
      for (let byte = first; byte > 0x20 && byte !== comma && byte !== closeBrace && byte !== closeBracket;)
        byte = this.byteAt(++this.at);
  }

  /** Skips past `depth` closing delimiters. */
  private skipRest(depth: number): void {
    const { bytes, end } = this.window;
    let { at } = this;
    for (let left = depth; left > 0; at++) {
      if (at >= end) throw needsMore;
      const byte = bytes[at]!;
      if (byte === quote) {
        this.at = at;
        this.skipString();
        at = this.at - 1;
      } else if (byte === lineFeed) this.line++;
      else if (byte === openBracket || byte === openBrace) left++;
      else if (byte === closeBracket || byte === closeBrace) left--;
    }
    this.at = at;
  }
}
