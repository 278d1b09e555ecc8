/**
 * Values that reads return but nothing wrote. They may be the initial value, or a client's stand-in for null such as
 * -1.
 */
import { falseId, noName, nullId } from '../../../history/columns/interner.ts';
import { History } from '../../../history/columns/history.ts';
import { transactionF } from '../../../history/formats/transactions.ts';
import { okOutcome } from '../../../history/columns/operations.ts';
import type { SequentialSpec } from '../../../specs/spec.ts';
import type { Json } from '../../../../nodes/kernel/wire.ts';
import { isUnwritten, readFromStart, unwrittenIn } from './initialRows.ts';

/** Pairs of operations that remove and add an element. */
const takes: readonly (readonly [take: string, put: string])[] = [
  ['dequeue', 'enqueue'],
  ['pop', 'push'],
];

/** A null token that a removal returned and that was never added. O(operations). */
function unwrittenElement({ operations, events }: History, take: string, put: string): Json | undefined {
  const { f, outcome, input, output } = operations;
  const [takeId, putId] = [events.fNames.find(take), events.fNames.find(put)];
  const elements = new Set([nullId, ...input.filter((_, row) => f[row] === putId)]);
  const row = f.findIndex(
    (id, at) =>
      id === takeId &&
      outcome[at] === okOutcome &&
      !elements.has(output[at] ?? nullId) &&
      isNullToken(events.values.get(output[at] ?? nullId)),
  );
  return row === -1 ? undefined : events.values.get(operations.output[row] ?? nullId);
}

/**
 * An unwritten value returned when the object may have been empty: before the first acknowledged write, in a history
 * with deletes, or in one without times. O(operations).
 */
export function unwrittenValue(
  history: History,
  { accesses, operations: known }: SequentialSpec,
  isTimeless = false,
): Json | undefined {
  const { operations, events } = history;
  const taken = takes.find(([take]) => known.some(({ f }) => f === take));
  if (taken !== undefined) return unwrittenElement(history, ...taken);
  if (known.some(({ f }) => f === transactionF)) return unwrittenIn(history);
  const { f, outcome, input, output, key, start, end } = operations;
  const accessOf = Array.from({ length: events.fNames.size }, (_, id) => accesses?.[events.fNames.get(id)]);
  const parts = partsOf(events);
  const acknowledgedAt = new Map<number, number>();
  for (let row = 0; row < operations.length; row++) {
    const access = accessOf[f[row] ?? 0];
    if (access === undefined) return undefined;
    if (access === 'read' || outcome[row] !== okOutcome) continue;
    const known = acknowledgedAt.get(key[row] ?? 0) ?? Infinity;
    acknowledgedAt.set(key[row] ?? 0, Math.min(known, end[row] ?? 0));
  }
  const isAnytime = isTimeless || f.some((id) => accessOf[id] === 'clear');
  /** The value that an operation observed. A successful cas observed its expected value. */
  const seen = (row: number): number => {
    const access = outcome[row] === okOutcome ? accessOf[f[row] ?? 0] : undefined;
    if (access === 'read') return output[row] ?? nullId;
    return access === 'cas' && output[row] !== falseId ? parts(input[row] ?? nullId)[0] : nullId;
  };
  const writtenIn = (): ReadonlySet<number> =>
    new Set(
      input.map((id, at) => {
        const access = accessOf[f[at] ?? 0];
        return access === 'read' ? nullId : access === 'cas' ? parts(id)[1] : id;
      }),
    );
  /** Computed lazily, because few reads are early enough to need it. */
  let written: ReadonlySet<number> | undefined;
  const row = f.findIndex(
    (_, at) =>
      seen(at) !== nullId &&
      ((start[at] ?? 0) < (acknowledgedAt.get(key[at] ?? 0) ?? Infinity) ||
        (isAnytime && isNullToken(events.values.get(seen(at)))) ||
        accessOf[f[at] ?? 0] === 'cas') &&
      !(written ??= writtenIn()).has(seen(at)),
  );
  return row === -1 ? undefined : events.values.get(seen(row));
}

/** Maps the id of a cas pair to the ids of its two values, or of null if it is not a pair. */
function partsOf({ values }: History['events']): (id: number) => readonly [from: number, to: number] {
  const known = new Map<number, readonly [number, number]>();
  return (id) => {
    let parts = known.get(id);
    if (parts === undefined) {
      const pair = values.get(id);
      const [from = null, to = null] = Array.isArray(pair) ? (pair as readonly Json[]) : [];
      known.set(id, (parts = [values.idOf(from), values.idOf(to)]));
    }
    return parts;
  };
}

/** Advice for the user about an unwritten value. */
export function unwrittenAdvice(unwritten: Json, { operations }: SequentialSpec): string {
  const value = JSON.stringify(unwritten);
  const [take, put] = takes.find(([name]) => operations.some(({ f }) => f === name)) ?? [];
  if (take !== undefined)
    return `${take} returned ${value}, but there was no ${put} of that value; if it means empty, record null instead`;
  return `a read returned ${value}, which was never written; if that is the initial value, pass --initial '${value}'`;
}

/** The same history with reads of this value replaced by null. O(events). */
export function readAsNull(
  { events, reading }: Pick<History, 'events' | 'reading'>,
  unwritten: Json,
  { observers, accesses }: SequentialSpec,
): History {
  if (events.fNames.find(transactionF) !== noName) return readFromStart({ events, reading }, unwritten);
  const id = events.values.idOf(unwritten);
  const reads = new Set(
    [...observers, ...takes.map(([take]) => take)].map((name) => events.fNames.find(name)),
  );
  const parts = partsOf(events);
  const tries = new Set(
    Object.keys(accesses ?? {}).flatMap((name) =>
      accesses?.[name] === 'cas' ? [events.fNames.find(name)] : [],
    ),
  );
  const value = events.value.map((given, index) => {
    const f = events.f[index] ?? 0;
    if (tries.has(f) && parts(given)[0] === id)
      return events.values.idOf([null, events.values.get(parts(given)[1])]);
    return given === id && reads.has(f) ? nullId : given;
  });
  return new History({ ...events, value }, { ...reading, nilRead: 'value' });
}

/**
 * Whether the initial value should be treated as null. It should if reads also return it after a delete, or if no
 * transaction wrote it, because the isolation checkers assume an empty start.
 */
export function isNullAlias(history: History, spec: SequentialSpec, initial: Json): boolean {
  const { events } = history;
  if (events.fNames.find(transactionF) !== noName) return isUnwritten(history, initial);
  const isDeleted = Object.entries(spec.accesses ?? {}).some(
    ([name, access]) => access === 'clear' && events.fNames.find(name) !== noName,
  );
  const unwritten = isDeleted ? unwrittenValue(history, spec) : undefined;
  return unwritten !== undefined && events.values.idOf(unwritten) === events.values.idOf(initial);
}

const nullTokens =
  /^(?:|-1|0|[-–—_?*.]+|\(?(?:null|nil|none|nothing|undefined|empty|missing|absent|n\/?a)\)?)$/i;
const notFound = /\bempty\b|not[ _-]?found$|^no(?:such|[ _-])/i;

/** Whether programs commonly return this for a missing value, as Go's maps do. */
export function isNullToken(value: Json): boolean {
  if (typeof value === 'string') return nullTokens.test(value) || notFound.test(value);
  return value === 0 || value === -1 || value === false;
}
