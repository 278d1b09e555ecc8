/**
 * A readable proof that a few transactions have no valid order. Of two writers of a key, one must come first, and
 * either choice leads to a dependency cycle. The decision tree over such pairs is built without the solver, so it
 * independently confirms the solver's result.
 */
import { never } from '../../../history/columns/operations.ts';
import { initialSource } from '../inference.ts';
import type { Footprints } from './footprints.ts';
import { knownPairs, type Part } from './part.ts';
import type { PromisedOrder } from './points.ts';

/** Why one transaction precedes another. */
export type Reason = 'observed' | 'overwritten' | 'order' | 'known' | 'assumed';

/** `from` precedes `to`. Both are transaction numbers in the full history. */
export interface Dependency {
  readonly from: number;
  readonly to: number;
  readonly because: Reason;
  /** The key involved, or −1. */
  readonly key: number;
}

/** Assumes that `first` wrote the key before `second`. */
export interface Assumption {
  readonly first: number;
  readonly second: number;
  readonly key: number;
}

export interface Case {
  readonly assumed: readonly Assumption[];
  readonly cycle: readonly Dependency[];
}

/** Limits on the number of cases and transactions in a proof. */
const casesMax = 32;
const membersMax = 10;

/** All cases, each with its cycle, or undefined if there are too many. Throws if a valid order exists. */
export function casesOf(part: Part, whole: Footprints, promise: PromisedOrder): readonly Case[] | undefined {
  if (part.length > membersMax) return undefined;
  return new CaseAnalysis(part, whole, promise).cases([]);
}

class CaseAnalysis {
  private readonly part: Part;
  private readonly promise: PromisedOrder;
  private readonly known: readonly Dependency[];
  private readonly pairs: readonly Assumption[];
  private count = 0;

  constructor(part: Part, whole: Footprints, promise: PromisedOrder) {
    this.part = part;
    this.promise = promise;
    this.known = [...observed(part), ...ordered(part, whole, promise), ...knownWriteOrder(part, whole)];
    this.pairs = writerPairs(part);
  }

  cases(assumed: readonly Assumption[]): readonly Case[] | undefined {
    const cycle = this.cycleIn(assumed);
    if (cycle) return ++this.count > casesMax ? undefined : [{ assumed, cycle }];
    const open = this.pairs.filter((pair) => !assumed.some((other) => isSamePair(pair, other)));
    if (open.length === 0) throw new Error('the solver rejected transactions that have a valid order');
    // Prefer pairs for which one or both orders yield a cycle immediately, since those need no further branching.
    const closedCount = ({ first, second, key }: Assumption): number =>
      [
        { first, second, key },
        { first: second, second: first, key },
      ].filter((each) => this.cycleIn([...assumed, each])).length;
    const [pair] = open.toSorted((a, b) => closedCount(b) - closedCount(a));
    if (!pair) return undefined;
    const { first, second, key } = pair;
    const one = this.cases([...assumed, pair]);
    const other = one && this.cases([...assumed, { first: second, second: first, key }]);
    return other && [...one, ...other];
  }

  private cycleIn(assumed: readonly Assumption[]): readonly Dependency[] | undefined {
    const writes = assumed.map(({ first, second, key }) => ({
      from: first,
      to: second,
      because: 'assumed' as const,
      key,
    }));
    const before = [...writes, ...this.known.filter(({ because }) => because === 'known')];
    return shortestCycle(
      [...this.known, ...writes, ...overwritten(this.part, before)],
      this.promise.isSnapshot,
    );
  }
}

const isSamePair = (a: Assumption, b: Assumption): boolean =>
  (a.first === b.first && a.second === b.second) || (a.first === b.second && a.second === b.first);

function observed(part: Part): Dependency[] {
  return part.flatMap(({ txn, reads }) =>
    reads.flatMap(({ key, from }) =>
      from === initialSource ? [] : [{ from, to: txn, because: 'observed' as const, key }],
    ),
  );
}

/** A reader precedes every writer of a later version than the one it read. */
function overwritten(part: Part, writes: readonly Dependency[]): Dependency[] {
  const isLater = (from: number, other: number): boolean =>
    from === initialSource || writes.some((write) => write.from === from && write.to === other);
  return part.flatMap(({ txn, reads }) =>
    reads.flatMap(({ key, from }) =>
      part
        .filter((other) => other.txn !== txn && other.txn !== from && other.writes.includes(key))
        .filter((other) => isLater(from, other.txn))
        .map((other) => ({ from: txn, to: other.txn, because: 'overwritten' as const, key })),
    ),
  );
}

function ordered(part: Part, { row, operations }: Footprints, { order }: PromisedOrder): Dependency[] {
  const { start, end, process } = operations;
  const rowOf = (txn: number): number => row[txn] ?? 0;
  const isBefore = (a: number, b: number): boolean => {
    const hasEnded = (end[rowOf(a)] ?? never) < (start[rowOf(b)] ?? 0);
    return hasEnded && (order === 'realtime' || process[rowOf(a)] === process[rowOf(b)]);
  };
  if (order === 'none') return [];
  return part.flatMap(({ txn: from }) =>
    part
      .filter(({ txn: to }) => isBefore(from, to))
      .map(({ txn: to }) => ({ from, to, because: 'order' as const, key: -1 })),
  );
}

function knownWriteOrder(part: Part, whole: Footprints): Dependency[] {
  const writes = new Map(part.map((member) => [member.txn, member.writes]));
  return knownPairs(part, whole).map(([from, to]) => {
    const key = writes.get(from)?.find((each) => writes.get(to)?.includes(each)) ?? -1;
    return { from, to, because: 'known' as const, key };
  });
}

function writerPairs(part: Part): Assumption[] {
  return part.flatMap((a, at) =>
    part.slice(at + 1).flatMap((b) => {
      const key = a.writes.find((each) => b.writes.includes(each));
      return key === undefined ? [] : [{ first: a.txn, second: b.txn, key }];
    }),
  );
}

/**
 * The shortest cycle. Under snapshot isolation, an overwriter only has to commit after the reader starts, so the
 * cycle must not have two consecutive rw steps (Cerone & Gotsman, PODC 2016).
 */
function shortestCycle(all: readonly Dependency[], isSnapshot: boolean): readonly Dependency[] | undefined {
  let best: readonly Dependency[] | undefined;
  const canFollow = (before: Dependency, next: Dependency): boolean =>
    before.to === next.from &&
    !(isSnapshot && before.because === 'overwritten' && next.because === 'overwritten');
  for (const first of all) {
    let paths: (readonly Dependency[])[] = [[first]];
    const reached = new Set([first]);
    for (let length = 1; paths.length > 0 && length < (best?.length ?? Infinity); length++) {
      best = paths.find((path) => canFollow(path.at(-1) ?? first, first)) ?? best;
      paths = paths.flatMap((path) =>
        all
          .filter((next) => !reached.has(next) && canFollow(path.at(-1) ?? first, next))
          .map((next) => {
            reached.add(next);
            return [...path, next];
          }),
      );
    }
  }
  return best;
}
