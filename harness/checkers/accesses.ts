/**
 * Represents operations on registers (one value per key) as reads and writes of value ids. This is the input of every
 * checker that matches reads to writes.
 *
 * Failed operations and open reads constrain nothing, and are dropped. A cas from a value to itself is a read if it
 * matched, and is dropped if it is open. A cas that returned `false` shows only which value was absent; each checker
 * decides whether it can use that.
 */
import type { Json } from '../base/json.ts';
import type { History } from '../history/columns/history.ts';
import { falseId, nullId } from '../history/columns/interner.ts';
import { failOutcome, never, okOutcome } from '../history/columns/operations.ts';
import type { AccessKind, SequentialSpec } from '../specs/spec.ts';
import { zeros } from './graph/arrays.ts';

/** Access kinds. A cas that matched, or may have matched, is an update: it saw one value and left another. */
export const readAccess = 0;
export const writeAccess = 1;
export const updateAccess = 2;
/** A cas that returned `false`: the register held a value other than `seen`. */
export const mismatchAccess = 3;

/** The access did not read a value, or did not write one. */
export const noValue = -1;

/** The accesses in columns, in invocation order. */
export interface Accesses {
  readonly history: History;
  readonly length: number;
  /** The row in `history.operations`. */
  readonly row: Int32Array;
  readonly kind: Uint8Array;
  /** Dense key numbers, from 0 to `keyCount` - 1. */
  readonly key: Int32Array;
  readonly keyCount: number;
  /** Dense process numbers, from 0 to `sessionCount` - 1. The operations of a session never overlap. */
  readonly session: Int32Array;
  readonly sessionCount: number;
  /** Id of the value read (for a cas, its `from`), or `noValue`. */
  readonly seen: Int32Array;
  /** Id of the value written, or `noValue`. */
  readonly left: Int32Array;
  /** Index of the invocation. */
  readonly start: Int32Array;
  /** Index of the completion; `never` when open. */
  readonly end: Int32Array;
}

/** The accesses of a history, or undefined if any operation is not a register access. O(operations). */
export function accessesOf(history: History, spec: SequentialSpec): Accesses | undefined {
  const { length, f, outcome, start, end, process, key } = history.operations;
  const column = (): Int32Array => zeros(length);
  const columns = {
    row: column(),
    kind: new Uint8Array(length),
    key: column(),
    session: column(),
    seen: column(),
    left: column(),
    start: column(),
    end: column(),
  };
  const reader = new AccessReader(history, spec);
  const keys = new Numbering(history.events.keyNames.size);
  const sessions = new Numbering(2 * length);
  let at = 0;
  for (let row = 0; row < length; row++) {
    if (!reader.supports(f[row] ?? 0)) return undefined;
    if (outcome[row] === failOutcome) continue;
    const isOk = outcome[row] === okOutcome;
    if (!reader.read(row, isOk)) return undefined;
    if (reader.isNoOp) continue;
    columns.row[at] = row;
    columns.kind[at] = reader.kind;
    columns.key[at] = spec.byKey ? keys.of(key[row] ?? 0) : 0;
    columns.session[at] = sessions.of(process[row] ?? 0);
    columns.seen[at] = reader.seen;
    columns.left[at] = reader.left;
    columns.start[at] = start[row] ?? 0;
    columns.end[at] = isOk ? (end[row] ?? 0) : never;
    at++;
  }
  return {
    history,
    length: at,
    keyCount: spec.byKey ? keys.count : 1,
    sessionCount: sessions.count,
    row: columns.row.subarray(0, at),
    kind: columns.kind.subarray(0, at),
    key: columns.key.subarray(0, at),
    session: columns.session.subarray(0, at),
    seen: columns.seen.subarray(0, at),
    left: columns.left.subarray(0, at),
    start: columns.start.subarray(0, at),
    end: columns.end.subarray(0, at),
  };
}

/** The id of the initial value, normalised in the same way as the values of accesses. */
export function initialId(history: History, spec: SequentialSpec, initial: Json | undefined): number {
  if (initial === undefined) return nullId;
  const id = history.events.values.idOf(initial);
  return absentIds(history, spec).includes(id) ? nullId : id;
}

function absentIds({ events: { values } }: History, spec: SequentialSpec): readonly number[] {
  return spec.emptyIsAbsent ? [values.idOf(''), values.idOf([])] : [];
}

/** Decodes rows one at a time. `kind`, `seen` and `left` describe the last row decoded. */
export class AccessReader {
  kind = readAccess;
  seen = noValue;
  left = noValue;
  /** Whether the row neither read a value nor can have written one. */
  isNoOp = false;
  private readonly history: History;
  private readonly kinds: readonly (AccessKind | undefined)[];
  private readonly aliases: readonly number[];

  constructor(history: History, spec: SequentialSpec) {
    const { fNames } = history.events;
    this.history = history;
    const kinds: (AccessKind | undefined)[] = [];
    for (let id = 0; id < fNames.size; id++) kinds.push(accessKind(spec, fNames.get(id)));
    this.kinds = kinds;
    this.aliases = absentIds(history, spec);
  }

  supports(f: number): boolean {
    return this.kinds[f] !== undefined;
  }

  /** Decodes a row that did not fail. Returns false if it is not a well-formed access. */
  read(row: number, isOk: boolean): boolean {
    const { f, input, output } = this.history.operations;
    this.isNoOp = false;
    switch (this.kinds[f[row] ?? 0]) {
      case 'read':
        this.isNoOp = !isOk;
        this.set(readAccess, this.normalize(output[row] ?? 0), noValue);
        return true;
      case 'write':
        this.set(writeAccess, noValue, this.normalize(input[row] ?? 0));
        return true;
      case 'clear':
        this.set(writeAccess, noValue, nullId);
        return true;
      case 'cas':
        return this.readCas(input[row] ?? 0, output[row] ?? 0, isOk);
      case undefined:
        return false;
    }
  }

  private readCas(input: number, output: number, isOk: boolean): boolean {
    const { values } = this.history.events;
    const pair = values.get(input);
    if (!Array.isArray(pair) || pair.length !== 2) return false;
    const [from, to] = pair as unknown as readonly [Json, Json];
    const seen = this.normalize(values.idOf(from));
    const left = this.normalize(values.idOf(to));
    if (isOk && output === falseId) this.set(mismatchAccess, seen, noValue);
    else if (seen === left) {
      this.isNoOp = !isOk;
      this.set(readAccess, seen, noValue);
    } else this.set(updateAccess, seen, left);
    return true;
  }

  private set(kind: number, seen: number, left: number): void {
    this.kind = kind;
    this.seen = seen;
    this.left = left;
  }

  /** Maps all values that mean "absent" to null. */
  private normalize(id: number): number {
    return this.aliases.includes(id) ? nullId : id;
  }
}

export function accessKind(spec: SequentialSpec, f: string): AccessKind | undefined {
  return spec.accesses && Object.hasOwn(spec.accesses, f) ? spec.accesses[f] : undefined;
}

/** Assigns dense numbers to ids in order of first use. Small ids use an array, and the rest a map. */
class Numbering {
  count = 0;
  private readonly small: Int32Array;
  private readonly others = new Map<number, number>();

  constructor(smallMax: number) {
    this.small = new Int32Array(smallMax).fill(-1);
  }

  of(id: number): number {
    const known = id >= 0 && id < this.small.length ? (this.small[id] ?? -1) : (this.others.get(id) ?? -1);
    if (known !== -1) return known;
    if (id >= 0 && id < this.small.length) this.small[id] = this.count;
    else this.others.set(id, this.count);
    return this.count++;
  }
}
