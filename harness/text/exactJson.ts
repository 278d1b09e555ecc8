/**
 * Lossless JSON. JSON.parse rounds numbers to doubles, so two 64-bit integers can become equal (RFC 8259 §6). Here a number
 * that does not survive that round trip becomes a string: its digits plus Clojure's suffix, N for integers and M for
 * decimals. `exactText` turns it back into a number. A real string that looks like such a number gets one more suffix
 * letter, so distinct values stay distinct.
 *
 * The parser is ours because it notices duplicate fields, which JSON.parse hides even from a reviver, and because it is
 * faster: every line of a foreign JSON history goes through it. On 100,000 events, a reviver that reads the source text takes
 * 4 times its CPU time, or 1.3 times behind `mayBeRounded`, and lossless-json 4.3 takes 1.8 times.
 */
import type { Json } from '../base/json.ts';

/** An object has a duplicate field name. Parsers disagree about which value wins (RFC 8259 §4). */
export class DuplicateName extends Error {
  override name = 'DuplicateName';
}

/**
 * Parses JSON, or throws SyntaxError or DuplicateName. If `exactFields` is given, only those top-level fields are
 * parsed losslessly, and the rest as by JSON.parse. O(length).
 */
export function parseExactly(text: string, exactFields?: ReadonlySet<string>): Json {
  try {
    return new Reader(text, exactFields, depthMax).whole();
  } catch (error) {
    // Code that stores values rejects such deep nesting with its own error.
    if (error instanceof TooDeep) return JSON.parse(text) as Json;
    throw error;
  }
}

/** Like `parseExactly`, but throws TooDeep for text that is nested too deeply for a history. */
export function parseBounded(text: string, exactFields?: ReadonlySet<string>): Json {
  return new Reader(text, exactFields, boundedDepthMax).whole();
}

/** Text that does not match this pattern is safe to parse with JSON.parse. */
export const mayBeRounded = /[\d.]{16}|\d[eE]/;

/**
 * Like `parseExactly`, but as fast as JSON.parse if no number can be rounded. Used for responses, which are numerous.
 */
export function parseResponse(text: string): Json {
  return mayBeRounded.test(text) ? parseExactly(text) : (JSON.parse(text) as Json);
}

/**
 * Like JSON.stringify, but numbers that were stored as strings are written as numbers. If `exactFields` is given,
 * this applies only to those top-level fields.
 */
export function exactText(value: Json, exactFields?: ReadonlySet<string>): string {
  const text = JSON.stringify(value);
  return /\d[NM]+"/.test(text) ? textOf(value, exactFields) : text;
}

/** Formats a value for embedding in text: strings unquoted, everything else as JSON. */
export function plainText(value: Json): string {
  if (typeof value !== 'string') return exactText(value);
  return isNumber(value) ? value.slice(0, -1) : value;
}

/** Parses a JSON number into a double, or into a string if a double would change its value. */
export function exactNumber(text: string): number | string {
  const value = Number(text);
  // A double always preserves this many digits.
  if (text.length <= 15 && !/[eE]/.test(text)) return value;
  const written = decimalOf(text);
  const kept = Number.isFinite(value) ? decimalOf(String(value)) : undefined;
  return written.digits === kept?.digits && written.exponent === kept.exponent ? value : decimalText(written);
}

/** Escapes an input string that looks like a number stored as a string. Other strings are unchanged. */
export function exactString(text: string): string {
  return isNumber(text) ? `${text}${text.slice(-1)}` : text;
}

/** The JSON text of a stored string: the number that it encodes, or the unescaped string. */
function textOfString(text: string): string {
  if (!isNumber(text)) return JSON.stringify(text);
  const isString = /[NM]{2}$/.test(text);
  return isString ? JSON.stringify(text.slice(0, -1)) : text.slice(0, -1);
}

function textOf(value: Json, exactFields?: ReadonlySet<string>): string {
  if (typeof value === 'string') return textOfString(value);
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (Array.isArray(value)) return `[${(value as readonly Json[]).map((item) => textOf(item)).join()}]`;
  const fields = Object.entries(value as Readonly<Record<string, Json | undefined>>).flatMap(
    ([name, field]) => {
      if (field === undefined) return [];
      const isExact = exactFields?.has(name) ?? true;
      return [`${JSON.stringify(name)}:${isExact ? textOf(field) : JSON.stringify(field)}`];
    },
  );
  return `{${fields.join()}}`;
}

/** Whether `text` is a number stored as a string, or an escaped string that looks like one. */
function isNumber(text: string): boolean {
  if (!text.endsWith('N') && !text.endsWith('M')) return false;
  const number = /^(-?\d[-\d.e]*)([NM])\2*$/.exec(text);
  return number !== null && exactNumber(number[1] ?? '') === `${number[1]}${number[2]}`;
}

/** A nonzero number is `digits` × 10^`exponent`. `digits` may be signed, and has no leading or trailing zeros. */
interface Decimal {
  readonly digits: string;
  readonly exponent: bigint;
}

function decimalOf(text: string): Decimal {
  const [, sign = '', document = '', fraction = '', exponent = '0'] =
    /^(-?)(\d+)(?:\.(\d+))?(?:[eE]([-+]?\d+))?$/.exec(text) ?? [];
  const all = `${document}${fraction}`.replace(/^0+/, '');
  // Just past the last nonzero digit.
  const end = all.search(/[1-9]0*$/) + 1;
  if (end === 0) return { digits: '0', exponent: 0n };
  return {
    digits: `${sign}${all.slice(0, end)}`,
    exponent: BigInt(exponent) - BigInt(fraction.length) + BigInt(all.length - end),
  };
}

/** Numbers with more zeros than this use exponent notation. */
const zerosMax = 30n;

/** The canonical text of a number. */
function decimalText({ digits, exponent }: Decimal): string {
  if (exponent >= 0n && exponent <= zerosMax) return `${digits}${'0'.repeat(Number(exponent))}N`;
  if (exponent > 0n || exponent < -zerosMax) return `${digits}e${exponent}M`;
  const places = -Number(exponent);
  const [sign, natural] = digits.startsWith('-') ? ['-', digits.slice(1)] : ['', digits];
  const padded = natural.padStart(places + 1, '0');
  return `${sign}${padded.slice(0, -places)}.${padded.slice(-places)}M`;
}

export class TooDeep extends Error {
  override name = 'TooDeep';
}

/** Well below the stack limit. */
const depthMax = 1_000;
/** The 256 levels that a value in a history may have, and room for the objects around it. */
const boundedDepthMax = 272;

const quote = 0x22;
const comma = 0x2c;
const minus = 0x2d;
const colon = 0x3a;
const arrayStart = 0x5b;
const backslash = 0x5c;
const arrayEnd = 0x5d;
const objectStart = 0x7b;
const objectEnd = 0x7d;

const numberToken = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?/y;
const constants = [
  ['null', null],
  ['true', true],
  ['false', false],
] as const;

class Reader {
  private readonly text: string;
  private readonly exactFields: ReadonlySet<string> | undefined;
  private readonly depthMax: number;
  private isExact: boolean;
  private at = 0;

  constructor(text: string, exactFields: ReadonlySet<string> | undefined, levels: number) {
    this.text = text;
    this.depthMax = levels;
    this.exactFields = exactFields;
    this.isExact = exactFields === undefined;
  }

  whole(): Json {
    const value = this.value(0);
    this.peek();
    return this.at === this.text.length ? value : this.fail();
  }

  private value(depth: number): Json {
    const first = this.peek();
    if (first === quote) {
      const string = this.string();
      return this.isExact ? exactString(string) : string;
    }
    if (first === arrayStart) return this.array(depth + 1);
    if (first === objectStart) return this.object(depth + 1);
    if (first === minus || (first >= 0x30 && first <= 0x39)) return this.number();
    const found = constants.find(([word]) => this.text.startsWith(word, this.at)) ?? this.fail();
    this.at += found[0].length;
    return found[1];
  }

  /** Skips whitespace and returns the next character code, or NaN at the end. */
  private peek(): number {
    for (;;) {
      const code = this.text.charCodeAt(this.at);
      if (code !== 0x20 && code !== 0x0a && code !== 0x0d && code !== 0x09) return code;
      this.at++;
    }
  }

  private array(depth: number): Json {
    if (depth > this.depthMax) throw new TooDeep('the value is nested too deeply');
    const items: Json[] = [];
    this.at++;
    if (this.peek() === arrayEnd) this.at++;
    else
      do items.push(this.value(depth));
      while (this.hasNext(arrayEnd));
    return items;
  }

  private object(depth: number): Json {
    if (depth > this.depthMax) throw new TooDeep('the value is nested too deeply');
    const object: Record<string, Json> = {};
    this.at++;
    if (this.peek() === objectEnd) this.at++;
    else
      do {
        if (this.peek() !== quote) this.fail();
        const name = this.string();
        if (this.peek() !== colon) this.fail();
        this.at++;
        if (depth === 1 && this.exactFields !== undefined) this.isExact = this.exactFields.has(name);
        const value = this.value(depth);
        if (Object.hasOwn(object, name)) throw new DuplicateName(`duplicate field ${JSON.stringify(name)}`);
        // Treat `__proto__` as an ordinary field.
        if (name === '__proto__')
          Object.defineProperty(object, name, {
            value,
            enumerable: true,
            configurable: true,
            writable: true,
          });
        else object[name] = value;
      } while (this.hasNext(objectEnd));
    return object;
  }

  /** Consumes a comma or the closing delimiter, and returns whether another item follows. */
  private hasNext(end: number): boolean {
    const next = this.peek();
    if (next !== comma && next !== end) this.fail();
    this.at++;
    return next === comma;
  }

  private string(): string {
    const { text } = this;
    const from = this.at;
    let isPlain = true;
    let end = from + 1;
    for (let code; (code = text.charCodeAt(end)) !== quote; end++) {
      if (!(code >= 0x20)) this.fail();
      if (code !== backslash) continue;
      isPlain = false;
      end++;
    }
    this.at = end + 1;
    return isPlain ? text.slice(from + 1, end) : (JSON.parse(text.slice(from, end + 1)) as string);
  }

  private number(): Json {
    // Fast path for small integers, which are by far the most common.
    const { text, at: from } = this;
    let natural = 0;
    let to = from;
    for (; to < from + 15; to++) {
      const digit = text.charCodeAt(to) - 0x30;
      if (!(digit >= 0 && digit <= 9)) break;
      natural = 10 * natural + digit;
    }
    const next = text.charCodeAt(to);
    if (to > from && (next === comma || next === objectEnd) && (to === from + 1 || text[from] !== '0')) {
      this.at = to;
      return natural;
    }
    numberToken.lastIndex = this.at;
    const [token] = numberToken.exec(this.text) ?? this.fail();
    this.at += token.length;
    return this.isExact ? exactNumber(token) : Number(token);
  }

  private fail(): never {
    throw new SyntaxError(`invalid JSON at position ${this.at}`);
  }
}
