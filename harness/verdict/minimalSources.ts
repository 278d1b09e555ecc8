/**
 * Finds the sources of an operation: the operations that tried to write the value, element or version that it saw.
 * This only compares values, and knows nothing about the spec except its observers. If a value has several writers,
 * any of them can be the source. The sources of a sum are all additions that started before its read completed.
 */
import { fieldsOf, type Json } from '../base/json.ts';
import { idsOf } from '../checkers/objects/rows.ts';
import type { History } from '../history/columns/history.ts';
import { falseId, trueId } from '../history/columns/interner.ts';
import { failOutcome, okOutcome } from '../history/columns/operations.ts';

/** Operations that change a sum that reads return. etcd's revision counts as such a sum. */
const sumOperations: readonly string[] = ['add', 'restock', 'sell', 'transact', 'grant', 'revoke', 'compact'];

export interface Sources {
  readonly observers: readonly string[];
  /**
   * Returns the rows, sorted, extended transitively with a source for every value that they saw, if the history has
   * one.
   */
  closure(rows: readonly number[]): number[];
  /**
   * The rows, and transitively the sources that have no alternative. Every closure of a superset of the rows contains
   * them. Stops as soon as there are more than `countMax`.
   */
  needed(rows: readonly number[], countMax?: number): ReadonlySet<number>;
  /** Whether the row saw a value that some operation wrote. */
  hasSource(row: number): boolean;
}

/** The sources of a history, indexed on first use. O(total size of the written values). */
export function sourcesIn(history: History, observers: readonly string[]): Sources {
  let index: Index | undefined;
  const indexed = (): Index => (index ??= new Index(history, observers));
  return {
    observers,
    closure: (rows) => closureOf(indexed(), rows),
    needed: (rows, countMax = Infinity) => neededBy(indexed(), rows, countMax),
    hasSource: (row) => indexed().seenBy(row).length > 0,
  };
}

/** Identifies a value or element at a key. The key is an id, or that of a micro-operation. */
type OnTrace = (key: Json, value: Json) => void;

/** A map from JSON values. Only arrays and objects are serialised, because most traces are numbers. */
class JsonMap<V> {
  readonly scalars = new Map<Json, V>();
  private composites: Map<string, V> | undefined;

  get(key: Json): V | undefined {
    return typeof key === 'object' ? this.composites?.get(JSON.stringify(key)) : this.scalars.get(key);
  }

  set(key: Json, value: V): V {
    if (typeof key === 'object') (this.composites ??= new Map()).set(JSON.stringify(key), value);
    else this.scalars.set(key, value);
    return value;
  }
}

/** The writes to one key: `rows[i]` wrote `values[i]`. */
interface KeyWrites {
  readonly rows: number[];
  readonly values: Json[];
  traces?: KeyTraces;
}

/** The traces of one key. */
interface KeyTraces {
  readonly numbers: JsonMap<number>;
  /** Per string that was built by appends, the written strings that it contains. */
  pieces?: Map<string, readonly number[]>;
}

/**
 * An index of which rows wrote which traces. Closures are computed many times, so traces are numbered, and the traces
 * that a row saw are cached.
 */
class Index {
  private readonly history: History;
  private readonly keys = new JsonMap<KeyWrites>();
  private readonly observerIds: ReadonlySet<number>;
  /** Per trace, the rows that wrote it. */
  private readonly writers: number[][] = [];
  private readonly seen = new Map<number, readonly number[]>();
  /** Per key, the rows that may have changed its sum. */
  private readonly terms = new Map<number, number[]>();

  constructor(history: History, observers: readonly string[]) {
    this.history = history;
    this.observerIds = idsOf(history, observers);
    this.addTerms(history);
    this.addWrites(history);
  }

  private addTerms({ operations, events }: History): void {
    const names = sumOperations.map((name) => events.fNames.find(name));
    for (let row = 0; row < operations.length; row++) {
      const isRejected = operations.outcome[row] === failOutcome || operations.output[row] === falseId;
      if (isRejected || !names.includes(operations.f[row] ?? 0)) continue;
      pushTo(this.terms, operations.key[row] ?? 0, row);
    }
  }

  private addWrites(history: History): void {
    const { length, f } = history.operations;
    let row = 0;
    const add: OnTrace = (key, value) => {
      const { rows, values } = this.keys.get(key) ?? this.keys.set(key, { rows: [], values: [] });
      rows.push(row);
      values.push(value);
    };
    for (; row < length; row++) if (!this.observerIds.has(f[row] ?? 0)) visitLeft(history, row, add);
  }

  /** Numbered on first use, because an anomaly in a long history involves few of its keys. */
  private tracesOf(key: Json): KeyTraces | undefined {
    const writes = this.keys.get(key);
    return writes && (writes.traces ??= this.numbered(writes));
  }

  private numbered({ rows, values }: KeyWrites): KeyTraces {
    const numbers = new JsonMap<number>();
    rows.forEach((row, at) => {
      const value = values[at] ?? null;
      const known = numbers.get(value);
      if (known === undefined) numbers.set(value, this.writers.push([row]) - 1);
      else this.writers[known]?.push(row);
    });
    return { numbers };
  }

  /**
   * All possible terms of the sum that this row read, however many, because the sum would be invalid without them.
   * Returns undefined if the row read no sum. A successful sale counts as a read, since it saw enough stock.
   * O(terms).
   */
  termsOf(row: number): readonly number[] | undefined {
    const { operations, events } = this.history;
    const { key, start, end, outcome, output, input, f } = operations;
    const all = this.terms.get(key[row] ?? 0);
    if (all === undefined || outcome[row] !== okOutcome) return undefined;
    const isSale = f[row] === events.fNames.find('sell') && output[row] !== falseId;
    const response = events.values.get(output[row] ?? 0);
    const isSum =
      output[row] !== input[row] && typeof (fieldsOf(response)['revision'] ?? response) === 'number';
    if (!isSale && !isSum) return undefined;
    return all.filter((term) => (start[term] ?? 0) < (end[row] ?? 0));
  }

  /** The rows that wrote the trace. */
  writersOf(trace: number): readonly number[] {
    return this.writers[trace] ?? [];
  }

  /** The traces that the row wrote. */
  leftBy(row: number): readonly number[] {
    const left: number[] = [];
    visitLeft(this.history, row, (key, value) => left.push(this.tracesOf(key)?.numbers.get(value) ?? -1));
    return left;
  }

  /**
   * The traces that the row saw and that some operation wrote. A string that was not written whole stands for the
   * written strings that it contains (appends to a string).
   */
  seenBy(row: number): readonly number[] {
    const known = this.seen.get(row);
    if (known) return known;
    const seen: number[] = [];
    visitSeen(this.history, row, (key, value) => {
      const traces = this.tracesOf(key);
      const own = traces?.numbers.get(value);
      if (own !== undefined) seen.push(own);
      else if (traces && typeof value === 'string')
        for (const piece of piecesOf(traces, value)) seen.push(piece);
    });
    const explained = seen.filter((trace) =>
      this.writersOf(trace).some((writer) => this.mayExplain(writer, row)),
    );
    this.seen.set(row, explained);
    return explained;
  }

  /** A failed write explains an aborted read, and a later one a read from the future. One that is both explains nothing. */
  private mayExplain(writer: number, reader: number): boolean {
    const { outcome, start, end } = this.history.operations;
    return outcome[writer] !== failOutcome || start[writer]! < end[reader]!;
  }
}

function piecesOf(traces: KeyTraces, whole: string): readonly number[] {
  const known = (traces.pieces ??= new Map<string, readonly number[]>()).get(whole);
  if (known) return known;
  const pieces: number[] = [];
  for (const [text, trace] of traces.numbers.scalars)
    if (typeof text === 'string' && text !== '' && whole.includes(text)) pieces.push(trace);
  traces.pieces.set(whole, pieces);
  return pieces;
}

function pushTo<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key);
  if (list) list.push(value);
  else lists.set(key, [value]);
}

function neededBy(index: Index, rows: readonly number[], countMax: number): ReadonlySet<number> {
  const needed = new Set(rows);
  const open = [...needed];
  for (let row = open.pop(); row !== undefined && needed.size <= countMax; row = open.pop()) {
    const terms = index.termsOf(row);
    if (terms !== undefined) {
      for (const term of terms) needed.add(term);
      continue;
    }
    for (const trace of index.seenBy(row)) {
      const writers = index.writersOf(trace);
      const source = writers[0] ?? row;
      if (writers.length > 1 || needed.has(source)) continue;
      needed.add(source);
      open.push(source);
    }
  }
  return needed;
}

function closureOf(index: Index, rows: readonly number[]): number[] {
  const kept = new Set(rows);
  /**
   * Per trace examined so far, its writers among the kept rows. Cached because a value may have very many writers.
   */
  const keptWriters = new Map<number, number[]>();
  const open = [...kept];
  const keep = (source: number): void => {
    kept.add(source);
    open.push(source);
    if (keptWriters.size > 0) for (const own of index.leftBy(source)) keptWriters.get(own)?.push(source);
  };
  for (let row = open.pop(); row !== undefined; row = open.pop()) {
    const terms = index.termsOf(row);
    if (terms !== undefined) {
      for (const term of terms) kept.add(term);
      continue;
    }
    for (const trace of index.seenBy(row)) {
      const writers = index.writersOf(trace);
      // Common case: there is no choice.
      if (writers.length === 1) {
        if (!kept.has(writers[0]!)) keep(writers[0]!);
        continue;
      }
      const known = keptWriters.get(trace) ?? writers.filter((writer) => kept.has(writer));
      keptWriters.set(trace, known);
      if (known.some((writer) => writer !== row)) continue;
      const source = writers.find((writer) => writer !== row);
      if (source !== undefined) keep(source);
    }
  }
  return [...kept].sort((a, b) => a - b);
}

/** Visits the traces that a row wrote. */
function visitLeft(history: History, row: number, onTrace: OnTrace): void {
  const { f, input, key } = history.operations;
  const { fNames, values } = history.events;
  const at = key[row] ?? 0;
  const argument = values.get(input[row] ?? 0);
  const name = fNames.get(f[row] ?? 0);
  if (name === 'txn') visitMicros(argument, false, onTrace);
  else if (name === 'cas' && Array.isArray(argument))
    visitValue(at, (argument as readonly Json[])[1] ?? null, onTrace);
  else if (name !== 'remove') visitValue(at, argument, onTrace);
}

/** Visits the traces that a row saw. */
function visitSeen(history: History, row: number, onTrace: OnTrace): void {
  const { f, input, output, outcome, key } = history.operations;
  const { fNames, values } = history.events;
  const at = key[row] ?? 0;
  const name = fNames.get(f[row] ?? 0);
  const argument = name === 'txn' ? null : values.get(input[row] ?? 0);
  if (name === 'cas' && Array.isArray(argument)) {
    const mayHaveMatched = outcome[row] !== failOutcome && output[row] !== falseId;
    if (mayHaveMatched) visitValue(at, (argument as readonly Json[])[0] ?? null, onTrace);
    return;
  }
  if (outcome[row] !== okOutcome || output[row] === input[row]) return;
  if (name === 'txn') visitMicros(values.get(output[row] ?? 0), true, onTrace);
  else if (name !== 'contains') visitValue(at, values.get(output[row] ?? 0), onTrace);
  else if (output[row] === trueId) visitValue(at, argument, onTrace);
}

/** Visits the reads or the writes among the micro-operations of a transaction, `[f, key, value]` each. */
function visitMicros(txn: Json, visitsReads: boolean, onTrace: OnTrace): void {
  if (!Array.isArray(txn)) return;
  for (const micro of txn as readonly Json[]) {
    if (!Array.isArray(micro)) continue;
    const parts = micro as readonly Json[];
    if ((parts[0] === 'r') === visitsReads) visitValue(parts[1] ?? null, parts[2] ?? null, onTrace);
  }
}

/** Visits the trace of a value, or of each element of a list. Null has no trace. */
function visitValue(key: Json, value: Json, onTrace: OnTrace): void {
  if (!Array.isArray(value)) {
    if (value !== null) onTrace(key, value);
    return;
  }
  for (const element of value as readonly Json[]) if (element !== null) onTrace(key, element);
}
