/**
 * The versions of one key: the values that writes left there, with the initial one, and which of them each read saw.
 * By the first event at which an operation on a version ended, acknowledged or seen, that version was there: whatever
 * write began later is newer. By the start of its last read it was still returned.
 */
import { never } from '../../history/columns/operations.ts';
import { mismatchAccess, noValue, readAccess, updateAccess, type Accesses } from '../accesses.ts';
import { groupBy, membersOfGroup } from '../graph/groups.ts';
import { noWriter, Writers } from '../writers.ts';

/** The initial version. */
export const initialVersion = 0;
/** A read whose version nobody can tell, or that nobody had written; anything that is no read. */
export const unjudged = -1;
/** Before the first event. */
const before = -1;

/** Indices of events by version, in the order in which writes began. */
export interface Versions {
  readonly count: number;
  /** -1 of the initial version. */
  readonly writeStart: Int32Array;
  /** `never` of a write without a response; -1 of the initial version. */
  readonly writeEnd: Int32Array;
  /** The first end of its operations; -1 of the initial version, `never` if none ended. */
  readonly firstEnd: Int32Array;
  /** The last start of its reads; -1 if nobody read it. */
  readonly lastRead: Int32Array;
  /** By position in the key's accesses: the version that was read, or `unjudged`. */
  readonly readOf: Int32Array;
  /** Reads of what nothing had written when they ended: their accesses, each with the write that came too late. */
  readonly unexplained: readonly { readonly read: number; readonly writer: number }[];
  /** Why not all can be told about the key: it has a cas, or reads whose version nobody can tell. */
  readonly doubt: Doubt | undefined;
}

export type Doubt = 'cas' | 'ambiguous';

/** The accesses of a key, in the order of their starts. */
export interface KeyAccesses {
  readonly accesses: Accesses;
  /** Indices of accesses. */
  readonly at: Int32Array;
  readonly key: number;
}

/** The accesses of each key with its versions, one key at a time. O(accesses). */
export function* versionsByKey(
  accesses: Accesses,
  initial: number,
): Iterable<readonly [KeyAccesses, Versions]> {
  const writers = new Writers(accesses);
  const versionOf = new Int32Array(accesses.length);
  const groups = groupBy(accesses.key, accesses.keyCount);
  for (let key = 0; key < accesses.keyCount; key++) {
    const own = { accesses, at: membersOfGroup(groups, key), key };
    yield [own, versionsOf(own, writers, initial, versionOf)];
  }
}

/** `versionOf` is scratch space by access, shared by all keys. */
function versionsOf(
  { accesses, at, key }: KeyAccesses,
  writers: Writers,
  initial: number,
  versionOf: Int32Array,
): Versions {
  const { kind, seen, left, start, end } = accesses;
  const [writeStart, writeEnd, firstEnd, lastRead] = [0, 1, 2, 3].map(() =>
    new Int32Array(at.length + 1).fill(before),
  ) as [Int32Array, Int32Array, Int32Array, Int32Array];
  let count = 1;
  let doubt: Doubt | undefined;
  for (const access of at) {
    if (kind[access] === updateAccess || kind[access] === mismatchAccess) doubt ??= 'cas';
    if (left[access] === noValue) continue;
    versionOf[access] = count;
    writeStart[count] = start[access] ?? 0;
    writeEnd[count] = end[access] ?? 0;
    firstEnd[count++] = end[access] ?? 0;
  }
  const readOf = new Int32Array(at.length).fill(unjudged);
  const unexplained: { read: number; writer: number }[] = [];
  for (let position = 0; position < at.length; position++) {
    const access = at[position] ?? 0;
    if (kind[access] !== readAccess) continue;
    const value = seen[access] ?? noValue;
    const writer = writers.firstOf(key, value);
    if (writer !== noWriter && (value === initial || writers.secondOf(writer) !== noWriter)) {
      doubt ??= 'ambiguous';
      continue;
    }
    const isLate = writer !== noWriter && (end[access] ?? 0) < (start[writer] ?? 0);
    if (isLate || (writer === noWriter && value !== initial)) {
      unexplained.push({ read: access, writer });
      continue;
    }
    const version = writer === noWriter ? initialVersion : (versionOf[writer] ?? 0);
    readOf[position] = version;
    lastRead[version] = start[access] ?? 0;
    firstEnd[version] = Math.min(firstEnd[version] ?? 0, end[access] ?? never);
  }
  return { count, writeStart, writeEnd, firstEnd, lastRead, readOf, unexplained, doubt };
}
