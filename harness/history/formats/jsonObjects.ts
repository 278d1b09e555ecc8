/**
 * The objects in a JSON file, one after the other: those of a list, those that follow each other, pretty printed or not,
 * and those in a list that is a member of one object around it, such as its `history`. Memory is that of the largest
 * object, not of the file.
 */
import { isUtf8 } from 'node:buffer';
import type { Json } from '../../../nodes/kernel/wire.ts';
import { ByteWindow, type ByteSource } from './byteWindow.ts';
import { microIn } from './transactions.ts';

export interface JsonPiece {
  /** The text of an object. */
  readonly text: string;
  /** Where it begins, from 1. */
  readonly line: number;
}

export type RefuseAt = (line: number, problem: string) => never;

export const listNames: ReadonlySet<string> = new Set([
  'history',
  'events',
  'operations',
  'ops',
  'transactions',
  'txns',
]);

const pieceBytesMax = 64 * 1024 * 1024;

const lineFeed = 0x0a;
const quote = 0x22;
const comma = 0x2c;
const colon = 0x3a;
const arrayStart = 0x5b;
const backslash = 0x5c;
const arrayEnd = 0x5d;
const objectStart = 0x7b;
const objectEnd = 0x7d;

/** Thrown where the bytes at hand end. */
const needsMore = new Error('more bytes are needed');

/** O(bytes). What is torn at the end of the file is told to `torn`, and dropped. */
export function* jsonObjects(
  source: ByteSource,
  refuse: RefuseAt,
  torn: (line: number) => void,
): Generator<JsonPiece> {
  const cursor = new Cursor(new ByteWindow(source), refuse);
  /** What ends the lists and objects around the next object. */
  const open: number[] = [];
  for (;;) {
    const next = cursor.attempt(() => step(cursor, open, refuse));
    if (next === undefined) break;
    if (typeof next === 'object') yield next;
  }
  if (open.length > 0 || !cursor.isAtEnd()) torn(cursor.line);
}

/** Reads one token, or a whole object, which is the answer. */
function step(cursor: Cursor, open: number[], refuse: RefuseAt): JsonPiece | 'between' {
  const first = cursor.peek();
  const around = open.at(-1);
  if (first === around) {
    cursor.at++;
    open.pop();
    return 'between';
  }
  if (around === objectEnd) return member(cursor, open);
  if (first === arrayStart) {
    cursor.at++;
    open.push(arrayEnd);
    return 'between';
  }
  if (first !== objectStart) return refuse(cursor.line, `expected JSON objects, found ${cursor.excerpt()}`);
  if (open.length === 0 && cursor.holdsList()) {
    cursor.at++;
    open.push(objectEnd);
    return 'between';
  }
  const { at, line } = cursor;
  cursor.skipValue();
  return { text: cursor.text(at), line };
}

/** A member of the object around the list: enters the list, goes over all else. */
function member(cursor: Cursor, open: number[]): 'between' {
  const name = cursor.name();
  if (listNames.has(name) && cursor.peek() === arrayStart) {
    cursor.at++;
    open.push(arrayEnd);
  } else cursor.skipValue();
  return 'between';
}

class Cursor {
  at = 0;
  line = 1;
  private readonly window: ByteWindow;
  private readonly refuse: RefuseAt;

  constructor(window: ByteWindow, refuse: RefuseAt) {
    this.window = window;
    this.refuse = refuse;
  }

  /** Runs `read` from where this stands, again with more bytes where those at hand end before it does; undefined at the end. */
  attempt<T>(read: () => T): T | undefined {
    for (;;) {
      const { at, line } = this;
      try {
        return read();
      } catch (error) {
        if (error !== needsMore) throw error;
        this.line = line;
        this.at = at;
        if (this.window.end - at > pieceBytesMax)
          this.refuse(line, `expected objects of at most ${pieceBytesMax / 1024 / 1024} MB`);
        if (!this.window.advance(at)) return undefined;
        this.at = 0;
      }
    }
  }

  /** Whether nothing but space is left. */
  isAtEnd(): boolean {
    return this.attempt(() => this.peek()) === undefined;
  }

  /** Goes to what is neither space nor comma; answers its byte. */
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
    if (!isUtf8(bytes)) this.refuse(this.line, 'expected UTF-8 text');
    return bytes.toString();
  }

  excerpt(): string {
    const text = this.window.bytes.toString('utf8', this.at, Math.min(this.window.end, this.at + 60));
    return `'${(text.split('\n')[0] ?? '').trimEnd()}'`;
  }

  /** Reads the name of a member, and its colon. */
  name(): string {
    if (this.peek() !== quote)
      this.refuse(this.line, `expected a quoted field name, found ${this.excerpt()}`);
    const from = this.at + 1;
    this.skipString();
    const name = this.window.bytes.toString('utf8', from, this.at - 1);
    if (this.peek() !== colon) this.refuse(this.line, `expected a colon, found ${this.excerpt()}`);
    this.at++;
    return name;
  }

  /** Whether the object that begins here has the list of events as a member; stays where it is. */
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

  /** Whether the object that begins here is a part of a transaction, and no operation of its own; stays where it is. */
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

  /** Goes behind the value that begins here. */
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

  /** Goes behind the end of so many lists and objects. */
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
