/**
 * The versions of one key (its initial value and one per write), and the version that each read saw. A version is
 * known to exist once its write is acknowledged or a read of it completes, so any write that starts later is newer.
 * It was still being returned at the start of its last read.
 */
import { never } from '../../history/columns/operations.ts';
import { mismatchAccess, noValue, readAccess, updateAccess, type Accesses } from '../accesses.ts';
import { groupBy, membersOfGroup } from '../graph/groups.ts';
import { noWriter, Writers } from '../writers.ts';

export const initialVersion = 0;
/** Marks a read whose version is ambiguous or had not been written, and any access that is not a read. */
export const noVersion = -1;
/** Before the first event. */
const before = -1;

/** Event indices per version. Versions are numbered in order of write start. */
export interface Versions {
  readonly count: number;
  /** -1 for the initial version. */
  readonly writeStart: Int32Array;
  /** `never` for an open write, and -1 for the initial version. */
  readonly writeEnd: Int32Array;
  /** The first completion among its operations: -1 for the initial version, `never` if none completed. */
  readonly firstEnd: Int32Array;
  /** The start of its last read, or -1 if it was never read. */
  readonly lastRead: Int32Array;
  /** Per position in the key's accesses, the version that was read, or `noVersion`. */
  readonly readOf: Int32Array;
  /** Reads of a value that had not been written when they completed, each with the later write, if there is one. */
  readonly unexplained: readonly { readonly read: number; readonly writer: number }[];
  /** Why the key cannot be fully analysed: it has a cas, or reads whose version is ambiguous. */
  readonly ambiguity: Ambiguity | undefined;
}

export type Ambiguity = 'cas' | 'ambiguous';

/** The accesses of a key, sorted by start. */
export interface KeyAccesses {
  readonly accesses: Accesses;
  /** Access indices. */
  readonly at: Int32Array;
  readonly key: number;
}

/** Yields the accesses and versions of each key in turn. O(accesses). */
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

/** `versionOf` is scratch space with one entry per access, shared by all keys. */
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
  let ambiguity: Ambiguity | undefined;
  for (const access of at) {
    if (kind[access] === updateAccess || kind[access] === mismatchAccess) ambiguity ??= 'cas';
    if (left[access] === noValue) continue;
    versionOf[access] = count;
    writeStart[count] = start[access] ?? 0;
    writeEnd[count] = end[access] ?? 0;
    firstEnd[count++] = end[access] ?? 0;
  }
  const readOf = new Int32Array(at.length).fill(noVersion);
  const unexplained: { read: number; writer: number }[] = [];
  for (let position = 0; position < at.length; position++) {
    const access = at[position] ?? 0;
    if (kind[access] !== readAccess) continue;
    const value = seen[access] ?? noValue;
    const writer = writers.firstOf(key, value);
    if (writer !== noWriter && (value === initial || writers.secondOf(writer) !== noWriter)) {
      ambiguity ??= 'ambiguous';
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
  return { count, writeStart, writeEnd, firstEnd, lastRead, readOf, unexplained, ambiguity };
}
