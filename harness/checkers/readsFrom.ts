/**
 * Sessions that write and read: which write every read has read from. This is all that causal levels, session
 * guarantees and sequential consistency look at, when no value that is read was written twice to its key ("unique
 * writes", Bouajjani et al., POPL 2017, section 3).
 *
 * What may have happened at any later time is ordered before nothing: an open write that nobody read is left out, and one
 * that was read may be a session of its own (sessionNumbers.ts).
 *
 * What cannot be traced to one write is set aside, and said: reads of values that several operations wrote, and a cas
 * that did not match. A history without them holds whatever it holds with them, so a violation found without them is
 * one; but that none is found then proves nothing.
 */
import type { Json } from '../../nodes/kernel/wire.ts';
import type { History } from '../history/columns/history.ts';
import { never } from '../history/columns/operations.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { accessesOf, initialId, mismatchAccess, noValue, type Accesses } from './accesses.ts';
import { groupBy } from './graph/groups.ts';
import { sessionNumbers } from './sessionNumbers.ts';
import { noWriter, Writers } from './writers.ts';

/** The read saw the value before the first operation. */
export const fromInitial = -1;
/** The operation reads nothing. */
export const readsNothing = -2;
/** Nobody wrote the value. */
const fromThinAir = -3;
/** Several wrote the value. */
const fromMany = -4;

/** No operation. */
export const none = -1;

/** The operations in columns, numbered session by session, and in each in its order. */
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
  /** 1 for what leaves a value: writes, and cas, which also read. */
  readonly writes: Uint8Array;
  /** The write that it read from, or `fromInitial`, or `readsNothing`. */
  readonly from: Int32Array;
  /** The operations in the order of their invocations. */
  readonly byStart: Int32Array;
  /** Rows of reads, and cas, of values that nobody wrote. They take no part otherwise. */
  readonly thinAir: readonly number[];
  readonly setAside: SetAside;
}

/** What was set aside, each with an example. */
export interface SetAside {
  readonly ambiguousReads: number;
  /** Rows: the read, and two that wrote its value; the second is `none` when it is the initial value. */
  readonly ambiguous?: readonly [read: number, first: number, second: number];
  readonly mismatches: number;
}

/** Reads of values that nobody wrote are listed up to this number. */
const thinAirMax = 64;

interface Traced {
  readonly spec: SequentialSpec;
  readonly initial: Json | undefined;
  readonly readsFrom: ReadsFrom | undefined;
}

/** The last answer for each history: one is asked level after level. */
const traced = new WeakMap<History, Traced>();

/** Traces every read to its write; undefined when some operation is neither read, write nor cas. O(operations). */
export function readsFromOf(
  history: History,
  spec: SequentialSpec,
  initial: Json | undefined,
): ReadsFrom | undefined {
  const known = traced.get(history);
  if (known?.spec === spec && known.initial === initial) return known.readsFrom;
  const readsFrom = trace(history, spec, initial);
  traced.set(history, { spec, initial, readsFrom });
  return readsFrom;
}

function trace(history: History, spec: SequentialSpec, initial: Json | undefined): ReadsFrom | undefined {
  const accesses = accessesOf(history, spec);
  if (accesses === undefined) return undefined;
  const writers = new Writers(accesses);
  const from = sourcesOf(accesses, writers, initialId(history, spec, initial));
  const happened = whatHappened(accesses, from);
  return {
    history,
    ...setAsideOf(accesses, writers, from, happened),
    ...columnsOf(history, accesses, from, happened),
  };
}

/** By access: what it read from, as an access. */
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

/** By access: 1 if it has taken effect, which of an open one is known only when somebody read it. */
function whatHappened({ length, end }: Accesses, from: Int32Array): Uint8Array {
  const happened = new Uint8Array(length);
  for (let at = 0; at < length; at++) {
    // A chain of open cas is as long as the history at most, and nothing is followed twice.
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

/** The accesses that take part, session by session. */
function columnsOf(
  history: History,
  accesses: Accesses,
  from: Int32Array,
  happened: Uint8Array,
): Omit<ReadsFrom, 'history' | 'thinAir' | 'setAside'> {
  const takesPart = (at: number): boolean =>
    happened[at] === 1 && ((accesses.left[at] ?? noValue) !== noValue || (from[at] ?? 0) >= fromInitial);
  const taking = new Int32Array(accesses.length);
  let length = 0;
  for (let at = 0; at < accesses.length; at++) if (takesPart(at)) taking[length++] = at;
  const places = taking.subarray(0, length);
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
    // A cas whose value cannot be traced is still a write.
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
