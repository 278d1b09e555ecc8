/** Reference implementations of the final-state checkers: convergence, lost writes and unreadable keys. */
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { elementsOf, isSiblings, same, valuesOf, type OpRecord } from './opRecords.ts';

/** The successful reads of a key that started after its last update. */
export function finalReadsOf(records: readonly OpRecord[], spec: SequentialSpec): OpRecord[] {
  const changes = records.filter(({ f }) => !spec.observers.includes(f));
  const lastChange = Math.max(-1, ...changes.map(({ last }) => last));
  return records.filter(({ f, isOk, start }) => spec.observers.includes(f) && isOk && start > lastChange);
}

/** Whether some node received final reads of the key and served none. It may have data that the others lack. */
export function hasSilentNodeRef(
  records: readonly OpRecord[],
  failed: readonly OpRecord[],
  { observers }: SequentialSpec,
): boolean {
  const changes = records.filter(({ f }) => !observers.includes(f));
  const queries = [...records, ...failed].filter(
    ({ f, node, start }) => observers.includes(f) && node !== '' && changes.every(({ last }) => last < start),
  );
  return queries.some(({ node }) => !queries.some((other) => other.isOk && other.node === node));
}

/** Whether the key has acknowledged data that cannot have been removed, and all its final reads failed. */
export function isUnreadRef(
  records: readonly OpRecord[],
  failed: readonly OpRecord[],
  { observers }: SequentialSpec,
): boolean {
  const changes = records.filter(({ f }) => !observers.includes(f));
  const isNothing = (value: Json): boolean => value === null || value === '';
  const mayRemove = (one: OpRecord, other: OpRecord): boolean =>
    one.f === 'remove'
      ? same(one.asked, other.asked)
      : one.f === 'delete' || isNothing(one.f === 'cas' ? (elementsOf(one.asked)[1] ?? null) : one.asked);
  const applied = changes.filter(({ answer }) => answer !== false);
  const holdsData = applied.some(
    (change) =>
      change.isOk && !applied.some((other) => mayRemove(other, change) && other.end >= change.start),
  );
  const tries = [...records, ...failed].filter(
    ({ f, start }) => observers.includes(f) && changes.every(({ last }) => last < start),
  );
  return holdsData && tries.length > 0 && !tries.some(({ isOk }) => isOk);
}

export function lastPerNodeRef(reads: readonly OpRecord[]): OpRecord[] {
  return reads.filter((read) => !reads.some((other) => other.node === read.node && other.start > read.start));
}

/** The number of disjoint final rounds in which every node returned its last value. */
export function quietRoundsRef(
  reads: readonly OpRecord[],
  nameOf: (answer: Json | undefined) => string,
): number {
  const last = lastPerNodeRef(reads);
  const nodes = last.map(({ node }) => node);
  const finalName = (node: string): string => nameOf(last.find((read) => read.node === node)?.answer);
  const changed = Math.max(
    -1,
    ...reads.filter(({ node, answer }) => nameOf(answer) !== finalName(node)).map(({ end }) => end),
  );
  const quiet = reads.filter(({ start }) => start > changed);
  /** The maximum number of rounds after an index, trying every possible end of the first round. */
  const most = (after: number): number =>
    Math.max(
      0,
      ...quiet
        .filter(({ end }) =>
          nodes.every((node) =>
            quiet.some((read) => read.node === node && read.start > after && read.end <= end),
          ),
        )
        .map(({ end }) => 1 + most(end)),
    );
  return most(changed);
}

/**
 * Whether the key lost a write: every node's last read returned an unwritten, initial or certainly overwritten value.
 */
export function lostValueRef(
  records: readonly OpRecord[],
  all: readonly OpRecord[],
  failed: readonly OpRecord[],
  spec: SequentialSpec,
  hasOneLog = false,
): { never: boolean; lost: boolean; lostConflicts: number; missed: number } {
  const updates = records.filter((record) => valuesOf(record).left !== undefined);
  const lastChange = Math.max(-1, ...updates.map(({ last }) => last));
  const isRead = (record: OpRecord): boolean =>
    record.isOk && valuesOf(record).saw !== undefined && valuesOf(record).left === undefined;
  const last = lastPerNodeRef(records.filter((record) => isRead(record) && record.start > lastChange));
  const follows = causalityRef(all);
  const writersOf = (value: Json | undefined): OpRecord[] =>
    updates.filter((update) => same(valuesOf(update).left, value));
  const fault = (read: OpRecord): 'never' | 'lost' | null => {
    const { saw } = valuesOf(read);
    const values = isSiblings(saw) && writersOf(saw).length === 0 ? saw.values : [saw];
    const faults = values.map(faultOfValue);
    if (faults.includes('never')) return 'never';
    return faults.includes(null) ? null : 'lost';
  };
  const faultOfValue = (value: Json | undefined): 'never' | 'lost' | null => {
    const writers = writersOf(value);
    if (writers.length === 0 && value !== null) return 'never';
    return updates.some((update) => replaces(update, value)) ? 'lost' : null;
  };
  const replaces = (update: OpRecord, value: Json | undefined): boolean =>
    update.isOk &&
    !same(valuesOf(update).left, value) &&
    writersOf(value).every((writer) => writer.end < update.start && (hasOneLog || follows(update, writer)));
  const lacking = last.filter((read) => fault(read) === 'lost');
  const faults = last.map(fault);
  const isNewerThan = (update: OpRecord, read: OpRecord): boolean => {
    const writers = writersOf(valuesOf(read).saw);
    return writers.length > 0 && writers.every((writer) => writer.end < update.start);
  };
  const losers = updates.filter((update) => update.isOk && last.every((read) => isNewerThan(update, read)));
  return {
    lostConflicts: faults.includes(null) ? losers.length : 0,
    missed: updates.filter((update) => lacking.every((read) => replaces(update, valuesOf(read).saw))).length,
    never: faults.includes('never'),
    lost:
      faults.includes('lost') &&
      faults.every((one) => one !== null) &&
      !hasSilentNodeRef(records, failed, spec),
  };
}

/** The transitive closure of two relations: process order at the same node, and reads-from with a single writer. */
function causalityRef(records: readonly OpRecord[]): (later: OpRecord, earlier: OpRecord) => boolean {
  const useful = records.filter(
    (record) => valuesOf(record).saw !== undefined || valuesOf(record).left !== undefined,
  );
  const showsSiblings = useful.some(({ isOk, answer }) => isOk && isSiblings(answer));
  const isSessionEdge = (a: OpRecord, b: OpRecord): boolean => {
    if (a.process !== b.process || a.node !== b.node || a.start >= b.start) return false;
    if (!showsSiblings) return true;
    const between = useful.filter(
      (record) =>
        record.process === a.process &&
        record.key === a.key &&
        record.isOk &&
        record.start > a.start &&
        record.start < b.start,
    );
    // The process must not have accessed the key through another node in between.
    return a.isOk && a.key === b.key && between.every(({ node }) => node === a.node);
  };
  const direct = (a: OpRecord, b: OpRecord): boolean => {
    if (isSessionEdge(a, b)) return true;
    const { left } = valuesOf(a);
    const writers = useful.filter((record) => record.key === a.key && same(valuesOf(record).left, left));
    const read = valuesOf(b).saw;
    return (
      a !== b &&
      a.key === b.key &&
      left !== undefined &&
      left !== null &&
      same(read, left) &&
      writers.length === 1 &&
      b.end >= a.start
    );
  };
  const reached = (from: OpRecord): Set<OpRecord> => {
    const seen = new Set<OpRecord>([from]);
    for (let grown = true; grown;) {
      const more = useful.filter(
        (record) => !seen.has(record) && [...seen].some((known) => direct(known, record)),
      );
      for (const record of more) seen.add(record);
      grown = more.length > 0;
    }
    return seen;
  };
  return (later, earlier) => reached(earlier).has(later);
}

/** What a counter can hold after these updates: all that were acknowledged, and any choice of the others. */
export function totalsRef(moves: readonly (readonly [OpRecord, number])[]): readonly number[] {
  let totals = [0];
  for (const [{ isOk }, amount] of moves) {
    const withMove = totals.map((total) => total + amount);
    totals = isOk ? withMove : [...totals, ...withMove];
  }
  return totals;
}
