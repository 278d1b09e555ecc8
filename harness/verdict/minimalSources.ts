/**
 * Where what an operation saw came from: the operations that were asked to leave that value, element or version. Values
 * are compared, nothing is known of the object but which of its operations only look; what several may have left came
 * from any of them. A sum came from all that was added until it was read.
 */
import { fieldsOf, type Json } from '../../nodes/kernel/wire.ts';
import { idsOf } from '../checkers/objects/rows.ts';
import type { History } from '../history/columns/history.ts';
import { falseId, trueId } from '../history/columns/interner.ts';
import { failOutcome, okOutcome } from '../history/columns/operations.ts';

/** Operations that move a sum, which reads return. etcd's revision is one. */
const amounts: readonly string[] = ['add', 'restock', 'sell', 'transact', 'grant', 'revoke'];

export interface Sources {
  readonly observers: readonly string[];
  /**
   * These rows, ascending, and for all that they and the added ones saw a row that left it, if any did in the whole
   * history.
   */
  closure(rows: readonly number[]): number[];
}

/** The sources of a history; indexed when they are first asked for. O(size of what was asked to be left). */
export function sourcesIn(history: History, observers: readonly string[]): Sources {
  let index: Index | undefined;
  return {
    observers,
    closure: (rows) => closureOf((index ??= new Index(history, observers)), rows),
  };
}

/**
 * Who left what. Closures are asked for again and again, so a trace has a number, and what a row has seen is found out once.
 */
class Index {
  private readonly history: History;
  private readonly numbers = new Map<string, number>();
  /** By trace, the rows that left it; by row, the traces that it left, unless it only looked. */
  private readonly writers: number[][] = [];
  private readonly left = new Map<number, readonly number[]>();
  private readonly seen = new Map<number, readonly number[]>();
  /** Of every key the traces of texts, for those that were made of several. */
  private readonly texts = new Map<string, string[]>();
  private readonly pieces = new Map<string, readonly number[]>();
  /** By key, the rows that were asked to move its sum. */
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
    const names = amounts.map((name) => events.fNames.find(name));
    for (let row = 0; row < operations.length; row++) {
      const isRefused = operations.outcome[row] === failOutcome || operations.output[row] === falseId;
      if (isRefused || !names.includes(operations.f[row] ?? 0)) continue;
      pushTo(this.terms, operations.key[row] ?? 0, row);
    }
  }

  private addTraces(history: History, observers: readonly string[]): void {
    const { length, f } = history.operations;
    const looks = idsOf(history, observers);
    for (let row = 0; row < length; row++) {
      if (looks.has(f[row] ?? 0)) continue;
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
   * What a sum that this row has read may consist of, however much: without its terms any sum is wrong. Undefined if it
   * read none. Whoever sells has seen that there is enough. O(terms).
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

  /** The rows that left it. */
  writersOf(trace: number): readonly number[] {
    return this.writers[trace] ?? [];
  }

  leftBy(row: number): readonly number[] {
    return this.left.get(row) ?? [];
  }

  /** Of what the row has seen, all that anybody left. */
  seenBy(row: number): readonly number[] {
    const known = this.seen.get(row);
    if (known) return known;
    const seen = seenBy(this.history, row).flatMap((trace) => this.piecesOf(trace));
    this.seen.set(row, seen);
    return seen;
  }

  /** What it was made of: itself if somebody left it whole, or the texts within a text (appends to a string). */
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

/** The key of a trace, and its text without the quotes; empty if it is of something else. */
function textIn(trace: string): { readonly key: string; readonly text: string } {
  const [, key = '', text = ''] = /^(.*?) "(.*)"$/s.exec(trace) ?? [];
  return { key, text };
}

function closureOf(index: Index, rows: readonly number[]): number[] {
  const kept = new Set(rows);
  /** Of the traces that were looked at: the rows among those kept that left them. Few values may have very many writers. */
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
      // Mostly there is one, and it is there.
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

/** A trace names a value (or element) at a key. */
function leftBy(history: History, row: number): string[] {
  const { f, input, key } = history.operations;
  const { fNames, values } = history.events;
  const at = key[row] ?? 0;
  const asked = values.get(input[row] ?? 0);
  const name = fNames.get(f[row] ?? 0);
  if (name === 'remove') return [];
  if (name === 'txn')
    return [...microOperations(asked)].flatMap(({ isRead, traces }) => (isRead ? [] : traces));
  if (name === 'cas' && Array.isArray(asked)) return tracesOf(at, (asked as readonly Json[])[1] ?? null);
  return tracesOf(at, asked);
}

function seenBy(history: History, row: number): string[] {
  const { f, input, output, outcome, key } = history.operations;
  const { fNames, values } = history.events;
  const at = key[row] ?? 0;
  const asked = values.get(input[row] ?? 0);
  const name = fNames.get(f[row] ?? 0);
  if (name === 'cas' && Array.isArray(asked))
    return output[row] === falseId ? [] : tracesOf(at, (asked as readonly Json[])[0] ?? null);
  if (outcome[row] !== okOutcome || output[row] === input[row]) return [];
  if (name === 'contains') return output[row] === trueId ? tracesOf(at, asked) : [];
  const answered = values.get(output[row] ?? 0);
  if (name === 'txn')
    return [...microOperations(answered)].flatMap(({ isRead, traces }) => (isRead ? traces : []));
  return tracesOf(at, answered);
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

/** A value, or the elements of a list; null is nothing. */
function tracesOf(key: number | string, value: Json): string[] {
  const parts = Array.isArray(value) ? (value as readonly Json[]) : [value];
  return parts.flatMap((part) => (part === null ? [] : `${key} ${JSON.stringify(part)}`));
}
