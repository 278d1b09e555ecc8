/**
 * Tracks the values that operations store and return, and finds reads that no write explains. All functions are
 * O(operations).
 */
import { isObject, type Json } from '../base/json.ts';
import { History } from '../history/columns/history.ts';
import { falseId, nullId } from '../history/columns/interner.ts';
import { okOutcome } from '../history/columns/operations.ts';
import { isTransaction, transactionF } from '../history/formats/transactions.ts';
import { sameValue } from '../specs/describe.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { listAppend } from '../specs/txn.ts';

type Kind = 'read' | 'write' | 'cas' | 'txn';

/** The kind of each operation, indexed by the id of its name. */
export function kindsOf({ events: { fNames } }: History, { observers, accesses }: SequentialSpec): Kind[] {
  return Array.from({ length: fNames.size }, (_, id) => {
    const f = fNames.get(id);
    if (observers.includes(f) || f === 'dequeue' || f === 'pop') return 'read';
    return f === transactionF ? 'txn' : accesses?.[f] === 'cas' ? 'cas' : 'write';
  });
}

/** `microKey` is the key within a transaction. */
export type Visit = (row: number, value: number, microKey?: Json) => void;

/** Visits the id of every value that was written, whatever the outcome, and of every value that was observed. */
export function visitValues(
  history: History,
  spec: SequentialSpec,
  onWrite: Visit,
  onRead: Visit,
  isDone: () => boolean = () => false,
): void {
  const { length, f, input, output, outcome } = history.operations;
  const { values } = history.events;
  const kinds = kindsOf(history, spec);
  for (let row = 0; row < length && !isDone(); row++) {
    const [kind, isOk] = [kinds[f[row] ?? 0], outcome[row] === okOutcome];
    const [given, returned] = [input[row] ?? nullId, output[row] ?? nullId];
    if (kind === 'write') onWrite(row, given);
    else if (kind === 'read' && isOk) onRead(row, returned);
    else if (kind === 'cas') {
      const pair = values.get(given);
      const [from = null, to = null] = Array.isArray(pair) ? (pair as readonly Json[]) : [];
      onWrite(row, values.idOf(to));
      if (isOk && returned !== falseId) onRead(row, values.idOf(from));
    } else if (kind === 'txn') {
      const transaction = values.get(isOk ? returned : given);
      for (const [micro, key, value] of isTransaction(transaction) ? transaction : [])
        if (micro !== 'r') onWrite(row, values.idOf(value), key);
        else if (isOk && !Array.isArray(value)) onRead(row, values.idOf(value), key);
    }
  }
}

export interface ValueFlow {
  readonly written: ReadonlySet<number>;
  /**
   * The values that were observed but never written, each with whether its key may still have been in its initial
   * state.
   */
  readonly unwritten: ReadonlyMap<number, boolean>;
}

export function valueFlow(history: History, spec: SequentialSpec): ValueFlow {
  const known = flows.get(history);
  if (known?.spec === spec) return known.flow;
  const flow = flowOf(history, spec);
  flows.set(history, { spec, flow });
  return flow;
}

/** Cached because the hints and several kinds of alternatives each need it. */
const flows = new WeakMap<History, { readonly spec: SequentialSpec; readonly flow: ValueFlow }>();

function flowOf(history: History, spec: SequentialSpec): ValueFlow {
  const { f, key, start, end, outcome } = history.operations;
  const kinds = kindsOf(history, spec);
  const written = new Set([nullId]);
  const observed = new Map<number, boolean>();
  /** The end of the first acknowledged write to each key. */
  const changedAt = new Map<number | undefined, number>();
  const unchangedUntil = (row: number): number => changedAt.get(key[row]) ?? Infinity;
  const onWrite: Visit = (row, value) => {
    written.add(value);
    if (outcome[row] === okOutcome) changedAt.set(key[row], Math.min(unchangedUntil(row), end[row] ?? 0));
  };
  visitValues(history, spec, onWrite, (row, value) => {
    const isEarly = kinds[f[row] ?? 0] !== 'read' || (start[row] ?? 0) < unchangedUntil(row);
    observed.set(value, isEarly || observed.get(value) === true);
  });
  return { written, unwritten: new Map([...observed].filter(([value]) => !written.has(value))) };
}

/** The row of the first read that ended before any write of its value started, or −1. */
export function readBeforeWritten(history: History, spec: SequentialSpec): number {
  const { key, start, end } = history.operations;
  const firstRead = new Map<string, number>();
  const written = new Set<string>();
  let early = -1;
  const onWrite: Visit = (row, value) => {
    const keyValue = `${key[row]} ${value}`;
    const read = written.has(keyValue) || value === nullId ? undefined : firstRead.get(keyValue);
    if (early === -1 && read !== undefined && (end[read] ?? 0) < (start[row] ?? 0)) early = read;
    written.add(keyValue);
  };
  visitValues(history, spec, onWrite, (row, value) => {
    const keyValue = `${key[row]} ${value}`;
    const other = firstRead.get(keyValue);
    if (other === undefined || (end[row] ?? 0) < (end[other] ?? 0)) firstRead.set(keyValue, row);
  });
  return early;
}

/** The same history with null in place of these values, wherever they are observed, or written to a register. */
export function readingAsNull(history: History, spec: SequentialSpec, tokens: readonly Json[]): History {
  if (tokens.length === 0) return history;
  const { events, reading } = history;
  const kinds = kindsOf(history, spec);
  const observed = (value: Json = null): Json =>
    tokens.some((token) => sameValue(token, value)) ? null : value;
  const value = events.value.map((id, event) => {
    const [kind, given] = [kinds[events.f[event] ?? 0], events.values.get(id)];
    if (kind === 'read' || (kind === 'write' && spec.accesses)) return observed(given) === null ? nullId : id;
    if (kind === 'cas' && Array.isArray(given))
      return events.values.idOf((given as readonly Json[]).map(observed));
    if (kind !== 'txn' || !isTransaction(given)) return id;
    return events.values.idOf(
      given.map(([micro, key, one]) => [micro, key, micro === 'r' ? observed(one) : one]),
    );
  });
  return new History({ ...events, value }, { ...reading, nilRead: 'value' });
}

/**
 * Whether an initial value that is never written stands for null. It does if there are deletes, after which reads return
 * it again.
 */
export function isNullAlias(history: History, spec: SequentialSpec, initial: Json): boolean {
  const { fNames, values } = history.events;
  const names = [...new Set(history.operations.f)].map((id) => fNames.get(id));
  const hasTransactions = names.includes(transactionF);
  const hasDeletes = isKeyValue(history, spec) && names.some((f) => spec.accesses?.[f] === 'clear');
  if (initial === null || !(hasTransactions || hasDeletes)) return false;
  const { written, unwritten } = valueFlow(history, spec);
  const isEarly = unwritten.get(values.idOf(initial));
  if (!hasTransactions) return (isEarly ?? false) || (isEarly === false && isNullToken(initial));
  if (written.has(values.idOf(initial))) return false;
  // An object that no read returns gives the value of each key.
  if (isObject(initial)) return isEarly !== undefined;
  return spec.name === listAppend.name ? !Array.isArray(initial) : observes(history, spec, null);
}

/** Whether a successful operation saw this value. */
export function observes(history: History, spec: SequentialSpec, value: Json): boolean {
  const wanted = history.events.values.idOf(value);
  let isFound = false;
  visitValues(
    history,
    spec,
    () => undefined,
    (_, seen) => {
      isFound ||= seen === wanted;
    },
    () => isFound,
  );
  return isFound;
}

/** Whether every read of null began before anything else had succeeded on its key. Such reads fit at the start of any order. */
export function readsNilOnlyAtFirst(history: History, spec: SequentialSpec): boolean {
  const { length, f, key, output, outcome, start, end } = history.operations;
  const kinds = kindsOf(history, spec);
  const firstEnd = new Map<number | undefined, number>();
  for (let row = 0; row < length; row++) {
    if (outcome[row] !== okOutcome) continue;
    const ended = firstEnd.get(key[row]) ?? Infinity;
    if (kinds[f[row]!] === 'read' && output[row] === nullId) {
      if (ended < start[row]!) return false;
    } else if (end[row]! < ended) firstEnd.set(key[row], end[row]!);
  }
  return true;
}

/** Whether every operation reads or replaces a whole value. */
export function isKeyValue({ operations, events }: History, { accesses }: SequentialSpec): boolean {
  return [...new Set(operations.f)].every((id) => accesses?.[events.fNames.get(id)] !== undefined);
}

const nullTokens =
  /^(?:|-1|0|[-–—_?*.]+|\(?(?:null|nil|none|nothing|undefined|empty|missing|absent|n\/?a)\)?)$|\bempty\b|not[ _-]?found$|^no(?:such|[ _-])/i;

/** Whether programs commonly return this in place of a missing value, as Go maps return 0. */
export function isNullToken(value: Json): boolean {
  return typeof value === 'string' ? nullTokens.test(value) : value === 0 || value === -1 || value === false;
}
