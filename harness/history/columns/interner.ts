/** Interns values and names. Equal items get equal ids, so a checker's inner loop compares only integers. */
import type { Json } from '../../base/json.ts';
import { canonicalText, rejectNonFinite, InvalidValue } from './canonical.ts';
import { GrowableArray } from './growing.ts';
import { Numbers } from './numbers.ts';
import { Texts } from './texts.ts';

/** The fixed ids of null, false and true. */
export const nullId = 0;
export const falseId = 1;
export const trueId = 2;

/** The size of the cache of parsed values. A history with few distinct values parses each only once. */
const recentMax = 1024;

/**
 * Interns JSON values, assigning ids in order of first appearance. Equality ignores formatting: `{"a":1,"b":2}`
 * equals `{"b":2,"a":1}`, 1.0 equals 1, and −0 equals 0, but 1 does not equal "1".
 *
 * Numbers are stored directly. Everything else is stored as canonical text and parsed on demand, because a history
 * may hold a million lists, few of which are read twice.
 */
export class Values {
  private readonly numbers = new Numbers();
  private readonly texts = new Texts();
  private readonly idOfNumber = new GrowableArray(Int32Array);
  private readonly idOfText = new GrowableArray(Int32Array);
  /** For each id, the ordinal of the number, or the bitwise complement of the ordinal of the text. */
  private readonly place = new GrowableArray(Int32Array);
  private readonly recentId = new Int32Array(recentMax).fill(-1);
  private readonly recent: Json[] = [];

  constructor() {
    // Null, false and true have ids but no table entries.
    for (let id = nullId; id <= trueId; id++) this.place.push(0);
  }

  /** The number of values. Ids range from 0 to `size` − 1. */
  get size(): number {
    return this.place.length;
  }

  /** O(size of the value). Throws InvalidValue if the value is not JSON or is nested too deeply. */
  idOf(value: Json): number {
    if (typeof value === 'number') return this.idOfDouble(value);
    if (value === null) return nullId;
    if (typeof value === 'boolean') return value ? trueId : falseId;
    if (typeof value !== 'string' && typeof value !== 'object')
      throw new InvalidValue(`the value is not JSON: ${typeof value}`);
    return this.idOfTextOrdinal(this.texts.ordinalOfString(canonicalText(value)));
  }

  /**
   * The id of the string, array or object whose text is `bytes[from, to)`. The caller must ensure that the text is
   * canonical, since it is not parsed until `get`. O(to − from).
   */
  idOfCanonical(bytes: Uint8Array, from: number, to: number): number {
    return this.idOfTextOrdinal(this.texts.ordinalOf(bytes, from, to));
  }

  /** The id of a value of another table, which is not parsed for that. */
  idOfCopy(other: Values, id: number): number {
    const [from, to] = [other.textStart(id), other.textEnd(id)];
    return from === to ? this.idOf(other.get(id)) : this.idOfCanonical(other.textBytes, from, to);
  }

  /** The value with this id. Arrays and objects are copies, but the cache may return the same copy again. */
  get(id: number): Json {
    const place = this.place.at(id);
    if (place === undefined) throw new RangeError(`no value has the id ${id}`);
    if (id <= trueId) return id === nullId ? null : id === trueId;
    if (place >= 0) return this.numbers.get(place);
    const slot = id % recentMax;
    if (this.recentId[slot] === id) return this.recent[slot] ?? null;
    const value = JSON.parse(this.texts.get(~place)) as Json;
    while (this.recent.length <= slot) this.recent.push(null);
    this.recentId[slot] = id;
    this.recent[slot] = value;
    return value;
  }

  /**
   * The canonical text of all strings, arrays and objects, for scanning without allocation. A value's text is
   * `textBytes[textStart(id), textEnd(id))`, which is empty for null, booleans and numbers.
   */
  get textBytes(): Uint8Array {
    return this.texts.allBytes;
  }

  textStart(id: number): number {
    const place = this.place.at(id) ?? 0;
    return place < 0 ? this.texts.startOf(~place) : 0;
  }

  textEnd(id: number): number {
    const place = this.place.at(id) ?? 0;
    return place < 0 ? this.texts.endOf(~place) : 0;
  }

  private idOfDouble(value: number): number {
    rejectNonFinite(value);
    const ordinal = this.numbers.ordinalOf(value);
    if (ordinal === this.idOfNumber.length) {
      this.idOfNumber.push(this.size);
      this.place.push(ordinal);
    }
    return this.idOfNumber.at(ordinal) ?? nullId;
  }

  private idOfTextOrdinal(ordinal: number): number {
    if (ordinal === this.idOfText.length) {
      this.idOfText.push(this.size);
      this.place.push(~ordinal);
    }
    return this.idOfText.at(ordinal) ?? nullId;
  }
}

/** The id for a missing name: an operation without a key, or an event without a node. */
export const noName = -1;

/** Interns strings, assigning ids from 0 in order of first appearance. */
export class Names {
  /** Stored JSON-escaped and without quotes, so that every string has distinct bytes, even a lone surrogate. */
  private readonly texts = new Texts();
  private readonly strings: string[] = [];
  /** A cache for `idOf`, because a run's few names recur in every event. */
  private readonly ids = new Map<string, number>();

  get size(): number {
    return this.texts.size;
  }

  idOf(name: string): number {
    let id = this.ids.get(name);
    if (id === undefined) this.ids.set(name, (id = this.texts.ordinalOfString(escapeName(name))));
    return id;
  }

  /** The id of the string in `bytes[from, to)`, which must be escaped as by JSON.stringify, without the quotes. */
  idOfCanonical(bytes: Uint8Array, from: number, to: number): number {
    return this.texts.ordinalOf(bytes, from, to);
  }

  /** The id of a name, or `noName` if it was never interned. */
  find(name: string): number {
    return this.texts.findString(escapeName(name));
  }

  get(id: number): string {
    const known = this.strings[id];
    if (known !== undefined) return known;
    if (!(id >= 0 && id < this.size)) throw new RangeError(`no name has the id ${id}`);
    for (let next = this.strings.length; next <= id; next++)
      this.strings.push(JSON.parse(`"${this.texts.get(next)}"`) as string);
    return this.strings[id] ?? '';
  }
}

/** Characters that JSON.stringify may escape. */
const escaped = /[^ -\uffff]|["\\\ud800-\udfff]/;

function escapeName(name: string): string {
  return escaped.test(name) ? JSON.stringify(name).slice(1, -1) : name;
}
