/**
 * The reads-from relation, which matches each read to its write. Together with session order, it is all that the
 * causal levels, the session guarantees and sequential consistency need, provided that no value that is read was
 * written twice to its key ("unique writes", Bouajjani et al., POPL 2017, section 3).
 *
 * An open write may take effect arbitrarily late, so no later operation of its process is ordered after it. It is
 * dropped if it was never read, and otherwise may form its own session (sessionNumbers.ts).
 *
 * Reads of values with several writers, and mismatched cas operations, cannot be matched to one write. They are set
 * aside and counted. Removing them cannot create a violation, so any violation found is real, but finding none proves
 * nothing.
 */
import type { Json } from '../base/json.ts';
import type { History } from '../history/columns/history.ts';
import { never } from '../history/columns/operations.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { accessesOf, initialId, mismatchAccess, noValue, type Accesses } from './accesses.ts';
import { groupBy } from './graph/groups.ts';
import { sessionNumbers } from './sessionNumbers.ts';
import { noWriter, Writers } from './writers.ts';

/** The read saw the initial value. */
export const fromInitial = -1;
/** The operation does not read. */
export const readsNothing = -2;
/** No operation wrote the value. */
const fromThinAir = -3;
/** The value has several possible sources. */
const fromMany = -4;

/** No operation. */
export const none = -1;

/** The operations in columns, numbered by session and then in session order. */
export interface ReadsFrom {
  readonly history: History;
  readonly length: number;
  /** The row in `history.operations`. */
  readonly row: Int32Array;
  readonly session: Int32Array;
  readonly sessionCount: number;
  /** The operations of session s are `sessionStart[s]` up to `sessionStart[s + 1]`. */
  readonly sessionStart: Int32Array;
  readonly key: Int32Array;
  readonly keyCount: number;
  /** 1 for an operation that writes: a plain write or a cas. */
  readonly writes: Uint8Array;
  /** The write that it read from, or `fromInitial`, or `readsNothing`. */
  readonly from: Int32Array;
  /** The operations in invocation order. */
  readonly byStart: Int32Array;
  /**
   * Rows of reads and cas operations that saw a value that was never written. These observations are otherwise
   * ignored.
   */
  readonly thinAir: readonly number[];
  readonly setAside: SetAside;
}

/** Counts of the operations that were set aside, with an example of an ambiguous read. */
export interface SetAside {
  readonly ambiguousReads: number;
  /**
   * The rows of the read and of two writes of its value. `second` is `none` if the other source is the initial value.
   */
  readonly ambiguous?: readonly [read: number, first: number, second: number];
  readonly mismatches: number;
}

/** Maximum length of `thinAir`. */
const thinAirMax = 64;

interface CacheEntry {
  readonly spec: SequentialSpec;
  readonly initial: Json | undefined;
  readonly readsFrom: ReadsFrom | undefined;
}

/** Caches the last result for each history, because several levels need it. */
const cache = new WeakMap<History, CacheEntry>();

/** Matches every read to its write. Returns undefined if any operation is not a read, write or cas. O(operations). */
export function readsFromOf(
  history: History,
  spec: SequentialSpec,
  initial: Json | undefined,
): ReadsFrom | undefined {
  const known = cache.get(history);
  if (known?.spec === spec && known.initial === initial) return known.readsFrom;
  const readsFrom = computeReadsFrom(history, spec, initial);
  cache.set(history, { spec, initial, readsFrom });
  return readsFrom;
}

function computeReadsFrom(
  history: History,
  spec: SequentialSpec,
  initial: Json | undefined,
): ReadsFrom | undefined {
  const accesses = accessesOf(history, spec);
  if (accesses === undefined) return undefined;
  const writers = new Writers(accesses);
  const from = sourcesOf(accesses, writers, initialId(history, spec, initial));
  const happened = tookEffect(accesses, from);
  return {
    history,
    ...setAsideOf(accesses, writers, from, happened),
    ...columnsOf(history, accesses, from, happened),
  };
}

/** Per access, the access that it read from. */
function sourcesOf(accesses: Accesses, writers: Writers, initial: number): Int32Array {
  const { length, key, seen } = accesses;
  const from = new Int32Array(length).fill(readsNothing);
  for (let at = 0; at < length; at++) {
    const value = seen[at] ?? noValue;
    if (value === noValue || accesses.kind[at] === mismatchAccess) continue;
    const first = writers.firstOf(key[at] ?? 0, value);
    if (first === noWriter) from[at] = value === initial ? fromInitial : fromThinAir;
    else from[at] = value === initial || writers.secondOf(first) !== noWriter ? fromMany : first;
  }
  return from;
}

/** Per access, 1 if it is known to have taken effect. For an open access, that requires a read of its value. */
function tookEffect({ length, end }: Accesses, from: Int32Array): Uint8Array {
  const happened = new Uint8Array(length);
  for (let at = 0; at < length; at++) {
    // Follow chains of open cas operations. Each access is visited once, so the total is linear.
    if (end[at] === never) continue;
    for (let next = at; next >= 0 && happened[next] === 0; next = from[next] ?? none) happened[next] = 1;
  }
  return happened;
}

function setAsideOf(
  { length, row, kind, key, seen }: Accesses,
  writers: Writers,
  from: Int32Array,
  happened: Uint8Array,
): Pick<ReadsFrom, 'thinAir' | 'setAside'> {
  const thinAir: number[] = [];
  let ambiguousReads = 0;
  let example = none;
  let mismatches = 0;
  for (let at = 0; at < length; at++) {
    if (happened[at] === 0) continue;
    if (kind[at] === mismatchAccess) mismatches++;
    if (from[at] === fromThinAir && thinAir.length < thinAirMax) thinAir.push(row[at] ?? 0);
    if (from[at] === fromMany && ambiguousReads++ === 0) example = at;
  }
  if (example === none) return { thinAir, setAside: { ambiguousReads, mismatches } };
  const first = writers.firstOf(key[example] ?? 0, seen[example] ?? 0);
  const second = writers.secondOf(first);
  const ambiguous = [
    row[example] ?? 0,
    row[first] ?? 0,
    second === noWriter ? none : (row[second] ?? 0),
  ] as const;
  return { thinAir, setAside: { ambiguousReads, ambiguous, mismatches } };
}

/** Builds the columns from the relevant accesses, grouped by session. */
function columnsOf(
  history: History,
  accesses: Accesses,
  from: Int32Array,
  happened: Uint8Array,
): Omit<ReadsFrom, 'history' | 'thinAir' | 'setAside'> {
  const isRelevant = (at: number): boolean =>
    happened[at] === 1 && ((accesses.left[at] ?? noValue) !== noValue || (from[at] ?? 0) >= fromInitial);
  const relevant = new Int32Array(accesses.length);
  let length = 0;
  for (let at = 0; at < accesses.length; at++) if (isRelevant(at)) relevant[length++] = at;
  const places = relevant.subarray(0, length);
  const sessions = sessionNumbers(
    history,
    places.map((at) => accesses.row[at] ?? 0),
    accesses.row.subarray(0, accesses.length),
  );
  const { start: sessionStart, items } = groupBy(sessions.session, sessions.count);
  const idOf = new Int32Array(accesses.length).fill(none);
  const byStart = new Int32Array(length);
  for (let id = 0; id < length; id++) {
    const place = items[id] ?? 0;
    idOf[places[place] ?? 0] = id;
    byStart[place] = id;
  }
  const columns = {
    row: new Int32Array(length),
    session: new Int32Array(length),
    key: new Int32Array(length),
    writes: new Uint8Array(length),
    from: new Int32Array(length),
  };
  for (let place = 0; place < length; place++) {
    const at = places[place] ?? 0;
    const id = byStart[place] ?? 0;
    const source = from[at] ?? readsNothing;
    columns.row[id] = accesses.row[at] ?? 0;
    columns.session[id] = sessions.session[place] ?? 0;
    columns.key[id] = accesses.key[at] ?? 0;
    columns.writes[id] = accesses.left[at] === noValue ? 0 : 1;
    // A cas whose source is unknown still counts as a write.
    columns.from[id] = source >= 0 ? (idOf[source] ?? none) : Math.max(source, readsNothing);
  }
  return {
    length,
    keyCount: accesses.keyCount,
    sessionCount: sessions.count,
    sessionStart,
    byStart,
    ...columns,
  };
}
