/**
 * A streaming EDN reader that produces JSON values. Keywords, symbols and characters become strings, lists and
 * vectors become arrays, sets become sorted arrays, and maps become objects. Tags, comments and discarded forms are
 * skipped. Source: the EDN specification (github.com/edn-format/edn).
 *
 * It is hand-written because EDN packages parse whole strings into objects. This reader streams a million operations
 * into about 100 MB, and knows the line of every error.
 */
import { isUtf8 } from 'node:buffer';
import type { Json } from '../../base/json.ts';
import { Names, nullId, type Values } from '../columns/interner.ts';
import { nameOfValue } from '../../specs/describe.ts';
import type { Cursor } from './cursor.ts';
import { EdnKinds } from './ednKinds.ts';
import { characterOf, numberOf, unescaped } from './ednAtoms.ts';
import {
  backslash,
  closeBrace,
  closeBracket,
  closeParenthesis,
  colon,
  hash,
  kinds,
  lineFeed,
  minus,
  nine,
  openBrace,
  openBracket,
  openParenthesis,
  plus,
  quote,
  semicolon,
  space,
  underscore,
  zero,
} from '../columns/syntax.ts';
import { isMicroName } from './transactions.ts';

/** Integers with up to this many digits are exact in a double. */
const exactDigits = 15;

const aString = 'a string';

export class EdnReader {
  readonly cursor: Cursor;
  /** Whether a tag marked any value as a jepsen.independent tuple. */
  sawTupleTag = false;
  /** Whether the current form is part of an operation's value. */
  isInValue = false;
  readonly kinds = new EdnKinds();
  /** Interned keywords and symbols. */
  readonly tokens = new Names();

  /** The `known` tokens get the first ids, starting at 0. */
  constructor(cursor: Cursor, known: readonly string[] = []) {
    this.cursor = cursor;
    for (const token of known) this.tokens.idOf(token);
  }

  /** Skips to the next form or closing delimiter, and returns its first byte. */
  peek(): number {
    for (;;) {
      const byte = this.cursor.byteAt(this.cursor.at);
      if (kinds[byte] === space) {
        if (byte === lineFeed) this.cursor.line++;
        this.cursor.at++;
      } else if (byte === semicolon) this.cursor.skipLine();
      else if (byte === hash && this.cursor.byteAt(this.cursor.at + 1) === underscore) this.discard();
      else return byte;
    }
  }

  /** Consumes the byte that `peek` returned. */
  take(): void {
    this.cursor.at++;
  }

  /** Reads a form. O(bytes). */
  form(): Json {
    const first = this.peek();
    switch (first) {
      case quote:
        return this.string();
      case colon:
        return this.recordKind(this.tokens.get(this.keyword()), 'a keyword');
      case openBracket:
        return this.list(closeBracket);
      case openParenthesis:
        return this.list(closeParenthesis);
      case openBrace:
        return this.map();
      case hash:
        return this.dispatch();
      case backslash:
        return this.character();
      default:
        return this.isNumberAhead(first) ? this.number() : this.symbol();
    }
  }

  /** Reads a keyword and returns the id in `tokens` of its name, without the colon. */
  keyword(): number {
    const from = this.cursor.at + 1;
    const to = this.cursor.tokenEnd(from);
    if (to === from) this.cursor.reject(`expected a keyword, found ${this.cursor.excerpt()}`);
    this.cursor.at = to;
    return this.tokens.idOfCanonical(this.cursor.window.bytes, from, to);
  }

  /** Reads a form and returns its id in `values`. Common values allocate no objects. */
  valueId(values: Values): number {
    const first = this.peek();
    if (first === quote) {
      const from = this.cursor.at;
      const id = this.cursor.skipString()
        ? values.idOfCanonical(this.cursor.window.bytes, from, this.cursor.at)
        : values.idOf(this.unescaped(from + 1, this.cursor.at - 1));
      this.recordKind(values.get(id) as string, aString);
      return id;
    }
    const value = this.form();
    return value === null ? nullId : values.idOf(value);
  }

  /** Reads a tag, but not the form that follows it. */
  tag(): string {
    const from = this.cursor.at + 1;
    const to = this.cursor.tokenEnd(from);
    if (to === from) this.cursor.reject(`expected a tag, found ${this.cursor.excerpt()}`);
    const tag = this.cursor.text(from, to);
    if (/independent|MapEntry/.test(tag)) this.sawTupleTag = true;
    this.cursor.at = to;
    return tag;
  }

  /** Whether a number starts at this byte, which `peek` returned. */
  isNumberAhead(first: number): boolean {
    const digit = first === minus || first === plus ? this.cursor.byteAt(this.cursor.at + 1) : first;
    return digit >= zero && digit <= nine;
  }

  private discard(): void {
    this.cursor.at += 2;
    this.cursor.enter();
    this.form();
    this.cursor.leave();
  }

  private list(close: number): Json[] {
    const items: Json[] = [];
    this.cursor.enter();
    this.cursor.at++;
    if (this.peek() === colon) items.push(this.functionOrKeyword());
    while (this.peek() !== close) items.push(this.form());
    this.cursor.at++;
    this.cursor.leave();
    return items;
  }

  /** Reads a keyword at the head of a list. The name of a micro-operation does not count as a value. */
  private functionOrKeyword(): string {
    const name = this.tokens.get(this.keyword());
    return isMicroName(name) ? name : this.recordKind(name, 'a keyword');
  }

  /** `space` is the namespace that `#:user{…}` applies to unqualified keys. */
  private map(namespace?: string): Json {
    const object: Record<string, Json> = {};
    this.cursor.enter();
    this.cursor.at++;
    while (this.peek() !== closeBrace) {
      const first = this.peek();
      const isName = this.isNameAhead(first);
      const wasInValue = this.isInValue;
      // Keys are tracked separately, because the same text may have one kind as a key and another as a value.
      this.isInValue = false;
      const key = this.form();
      this.isInValue = wasInValue;
      const own = typeof key === 'string' ? key : nameOfValue(key);
      const name = namespace !== undefined && isName && own === key ? qualified(own, namespace) : own;
      if (Object.hasOwn(object, name))
        this.cursor.reject(`expected unique keys in a map, found '${name}' twice`);
      if (wasInValue) this.kinds.key(name, isName ? 'a name' : first === quote ? aString : 'another value');
      if (this.peek() === closeBrace) this.cursor.reject(`expected a value after the key '${name}'`);
      put(object, name, this.form());
    }
    this.cursor.at++;
    this.cursor.leave();
    return object;
  }

  private set(): Json {
    const named = this.list(closeBrace).map((value) => ({ name: nameOfValue(value), value }));
    named.sort((a, b) => (a.name < b.name ? -1 : 1));
    const duplicate = named.find(({ name }, at) => name === named[at + 1]?.name);
    if (duplicate) this.cursor.reject(`expected unique elements in a set, found ${duplicate.name} twice`);
    return named.map(({ value }) => value);
  }

  private dispatch(): Json {
    const next = this.cursor.byteAt(this.cursor.at + 1);
    if (next === openBrace) {
      this.cursor.at++;
      return this.set();
    }
    if (next === quote) {
      this.cursor.at++;
      return this.string();
    }
    const tag = this.tag();
    // ##Inf, ##-Inf and ##NaN have no JSON equivalent.
    if (tag.startsWith('#')) return `#${tag}`;
    if (tag.startsWith(':')) {
      if (this.peek() !== openBrace) this.cursor.reject(`expected a map after #${tag}`);
      return this.map(tag.slice(1));
    }
    this.cursor.enter();
    const value = this.form();
    this.cursor.leave();
    return value;
  }

  private string(): string {
    const { cursor } = this;
    const from = cursor.at + 1;
    const isPlain = cursor.skipString();
    const to = cursor.at - 1;
    return this.recordKind(
      isPlain ? cursor.window.bytes.toString('latin1', from, to) : this.unescaped(from, to),
      aString,
    );
  }

  /** Records the EDN kind of a text that occurs in an operation's value. */
  private recordKind(text: string, kind: string): string {
    if (this.isInValue) this.kinds.atom(text, kind);
    return text;
  }

  /** Decodes a string that contains escapes, control characters or non-ASCII bytes. */
  private unescaped(from: number, to: number): string {
    const { cursor } = this;
    if (!isUtf8(cursor.window.bytes.subarray(from, to))) cursor.reject('expected UTF-8 text in a string');
    const text = cursor.text(from, to);
    return (
      unescaped(text) ??
      cursor.reject(`expected valid escape sequences in a string, found "${text.slice(0, 60)}"`)
    );
  }

  private character(): Json {
    const from = this.cursor.at + 1;
    // The first byte may be a delimiter: \( is a character too.
    this.cursor.byteAt(from);
    const to = this.cursor.tokenEnd(from + 1);
    const token = this.cursor.text(from, to);
    const character = characterOf(token);
    if (character === undefined) this.cursor.reject(`expected a character, found '\\${token}'`);
    this.cursor.at = to;
    return this.recordKind(character, 'a character');
  }

  private number(): Json {
    const { bytes } = this.cursor.window;
    const isNegative = bytes[this.cursor.at] === minus;
    const from = this.cursor.at + (isNegative ? 1 : 0);
    let value = 0;
    let to = from;
    for (; to - from < exactDigits; to++) {
      const digit = this.cursor.byteAt(to) - zero;
      if (digit < 0 || digit > 9) break;
      value = 10 * value + digit;
    }
    const isPlain =
      to > from && kinds[this.cursor.byteAt(to)] !== 0 && (to - from === 1 || bytes[from] !== zero);
    if (isPlain) {
      this.cursor.at = to;
      return isNegative && value > 0 ? -value : value;
    }
    return this.slowNumber();
  }

  /** Whether a keyword or symbol starts at this byte, which `peek` returned. */
  private isNameAhead(first: number): boolean {
    return first === colon || (kinds[first] === 0 && first !== hash && !this.isNumberAhead(first));
  }

  private slowNumber(): Json {
    const to = this.cursor.tokenEnd(this.cursor.at);
    const token = this.cursor.text(this.cursor.at, to);
    const value = numberOf(token);
    if (value === undefined) this.cursor.reject(`expected a number, found '${token.slice(0, 60)}'`);
    this.cursor.at = to;
    return typeof value === 'string' ? this.recordKind(value, 'a number') : value;
  }

  private symbol(): Json {
    const to = this.cursor.tokenEnd(this.cursor.at);
    if (to === this.cursor.at) this.cursor.reject(`expected a value, found ${this.cursor.excerpt()}`);
    const symbol = this.tokens.get(this.tokens.idOfCanonical(this.cursor.window.bytes, this.cursor.at, to));
    if (!/^[\p{L}_*+!?<>=$%&|./'-]/u.test(symbol))
      this.cursor.reject(`expected a value, found ${this.cursor.excerpt()}`);
    this.cursor.at = to;
    if (symbol === 'nil') return null;
    return symbol === 'true' ? true : symbol === 'false' ? false : this.recordKind(symbol, 'a symbol');
  }
}

/** As in Clojure: a qualified name keeps its namespace, and `_/id` has none. */
function qualified(name: string, namespace: string): string {
  if (name.startsWith('_/')) return name.slice(2);
  return name.indexOf('/') > 0 ? name : `${namespace}/${name}`;
}

/** Treats `__proto__` as an ordinary field. */
function put(object: Record<string, Json>, name: string, value: Json): void {
  if (name === '__proto__')
    Object.defineProperty(object, name, { value, enumerable: true, configurable: true, writable: true });
  else object[name] = value;
}
