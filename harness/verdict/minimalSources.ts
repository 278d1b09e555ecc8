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
const sumOperations: readonly string[] = ['add', 'restock', 'sell', 'transact', 'grant', 'revoke'];

export interface Sources {
  readonly observers: readonly string[];
  /**
   * Returns the rows, sorted, extended transitively with a source for every value that they saw, if the history has
   * one.
   */
  closure(rows: readonly number[]): number[];
}

/** The sources of a history, indexed on first use. O(total size of the written values). */
export function sourcesIn(history: History, observers: readonly string[]): Sources {
  let index: Index | undefined;
  return {
    observers,
    closure: (rows) => closureOf((index ??= new Index(history, observers)), rows),
  };
}

/**
 * An index of which rows wrote which traces. Closures are computed many times, so traces are numbered, and the traces
 * that a row saw are cached.
 */
class Index {
  private readonly history: History;
  private readonly numbers = new Map<string, number>();
  /**
   * Per trace, the rows that wrote it (`writers`). Per row other than an observer, the traces that it wrote (`left`).
   */
  private readonly writers: number[][] = [];
  private readonly left = new Map<number, readonly number[]>();
  private readonly seen = new Map<number, readonly number[]>();
  /** Per key, the strings written, for splitting up a string that was built by appends. */
  private readonly texts = new Map<string, string[]>();
  private readonly pieces = new Map<string, readonly number[]>();
  /** Per key, the rows that may have changed its sum. */
  private readonly terms = new Map<number, number[]>();

  constructor(history: History, observers: readonly string[]) {
    this.history = history;
    this.addTerms(history);
    this.addTraces(history, observers);
    for (const trace of this.numbers.keys()) {
      const { key, text } = textIn(trace);
      if (text !== '') pushTo(this.texts, key, text);
    }
  }

  private addTerms({ operations, events }: History): void {
    const names = sumOperations.map((name) => events.fNames.find(name));
    for (let row = 0; row < operations.length; row++) {
      const isRejected = operations.outcome[row] === failOutcome || operations.output[row] === falseId;
      if (isRejected || !names.includes(operations.f[row] ?? 0)) continue;
      pushTo(this.terms, operations.key[row] ?? 0, row);
    }
  }

  private addTraces(history: History, observers: readonly string[]): void {
    const { length, f } = history.operations;
    const observerIds = idsOf(history, observers);
    for (let row = 0; row < length; row++) {
      if (observerIds.has(f[row] ?? 0)) continue;
      const traces = leftBy(history, row).map((trace) => this.numberOf(trace));
      this.left.set(row, traces);
      for (const trace of traces) this.writers[trace]?.push(row);
    }
  }

  private numberOf(trace: string): number {
    const known = this.numbers.get(trace);
    if (known !== undefined) return known;
    this.numbers.set(trace, this.writers.length);
    return this.writers.push([]) - 1;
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

  leftBy(row: number): readonly number[] {
    return this.left.get(row) ?? [];
  }

  /** The traces that the row saw and that some operation wrote. */
  seenBy(row: number): readonly number[] {
    const known = this.seen.get(row);
    if (known) return known;
    const seen = seenBy(this.history, row).flatMap((trace) => this.piecesOf(trace));
    this.seen.set(row, seen);
    return seen;
  }

  /**
   * The trace itself if it was written whole, and otherwise the written strings that it contains (appends to a
   * string).
   */
  private piecesOf(trace: string): readonly number[] {
    const own = this.numbers.get(trace);
    if (own !== undefined) return [own];
    const known = this.pieces.get(trace);
    if (known) return known;
    const { key, text: whole } = textIn(trace);
    const within = (this.texts.get(key) ?? []).filter((text) => whole.includes(text));
    const pieces = within.map((text) => this.numberOf(`${key} "${text}"`));
    this.pieces.set(trace, pieces);
    return pieces;
  }
}

function pushTo<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key);
  if (list) list.push(value);
  else lists.set(key, [value]);
}

/** Splits a trace into its key and its unquoted string. Both are empty if the value is not a string. */
function textIn(trace: string): { readonly key: string; readonly text: string } {
  const [, key = '', text = ''] = /^(.*?) "(.*)"$/s.exec(trace) ?? [];
  return { key, text };
}

function closureOf(index: Index, rows: readonly number[]): number[] {
  const kept = new Set(rows);
  /**
   * Per trace examined so far, its writers among the kept rows. Cached because a value may have very many writers.
   */
  const keptWriters = new Map<number, number[]>();
  const open = [...kept];
  for (let row = open.pop(); row !== undefined; row = open.pop()) {
    const terms = index.termsOf(row);
    if (terms !== undefined) {
      for (const term of terms) kept.add(term);
      continue;
    }
    for (const trace of index.seenBy(row)) {
      const writers = index.writersOf(trace);
      // Common case: the only writer is already kept.
      if (writers.length === 1 && (writers[0] === row || kept.has(writers[0] ?? 0))) continue;
      const known = keptWriters.get(trace) ?? writers.filter((writer) => kept.has(writer));
      keptWriters.set(trace, known);
      if (known.some((writer) => writer !== row)) continue;
      const source = writers.find((writer) => writer !== row);
      if (source === undefined) continue;
      kept.add(source);
      open.push(source);
      for (const own of index.leftBy(source)) keptWriters.get(own)?.push(source);
    }
  }
  return [...kept].sort((a, b) => a - b);
}

/** The traces that a row wrote. A trace identifies a value or element at a key. */
function leftBy(history: History, row: number): string[] {
  const { f, input, key } = history.operations;
  const { fNames, values } = history.events;
  const at = key[row] ?? 0;
  const argument = values.get(input[row] ?? 0);
  const name = fNames.get(f[row] ?? 0);
  if (name === 'remove') return [];
  if (name === 'txn')
    return [...microOperations(argument)].flatMap(({ isRead, traces }) => (isRead ? [] : traces));
  if (name === 'cas' && Array.isArray(argument))
    return tracesOf(at, (argument as readonly Json[])[1] ?? null);
  return tracesOf(at, argument);
}

function seenBy(history: History, row: number): string[] {
  const { f, input, output, outcome, key } = history.operations;
  const { fNames, values } = history.events;
  const at = key[row] ?? 0;
  const argument = values.get(input[row] ?? 0);
  const name = fNames.get(f[row] ?? 0);
  if (name === 'cas' && Array.isArray(argument))
    return output[row] === falseId ? [] : tracesOf(at, (argument as readonly Json[])[0] ?? null);
  if (outcome[row] !== okOutcome || output[row] === input[row]) return [];
  if (name === 'contains') return output[row] === trueId ? tracesOf(at, argument) : [];
  const result = values.get(output[row] ?? 0);
  if (name === 'txn')
    return [...microOperations(result)].flatMap(({ isRead, traces }) => (isRead ? traces : []));
  return tracesOf(at, result);
}

/** The micro-operations of a transaction, `[f, key, value]` each. */
function* microOperations(txn: Json): Generator<{ readonly isRead: boolean; readonly traces: string[] }> {
  if (!Array.isArray(txn)) return;
  for (const micro of txn as readonly Json[]) {
    if (!Array.isArray(micro)) continue;
    const [f, key = null, value = null] = micro as readonly Json[];
    yield { isRead: f === 'r', traces: tracesOf(JSON.stringify(key), value) };
  }
}

/** The traces of a value, or of the elements of a list. Null has no trace. */
function tracesOf(key: number | string, value: Json): string[] {
  const parts = Array.isArray(value) ? (value as readonly Json[]) : [value];
  return parts.flatMap((part) => (part === null ? [] : `${key} ${JSON.stringify(part)}`));
}
