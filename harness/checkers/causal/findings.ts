/**
 * Finds the bad patterns of causal consistency and causal convergence (Bouajjani et al., POPL 2017, table 2). The
 * time is near-linear in the number of operations if the number of sessions is bounded.
 *
 * The causal order co is the transitive closure of session order and reads-from. The patterns are:
 * - CyclicCO: co has a cycle.
 * - WriteCOInitRead: a read of the initial value depends on a write of its key.
 * - WriteCORead: a read depends on a write that overwrote, in co, the write that it read from.
 * - CyclicCF: the union of co and the conflict order has a cycle.
 *
 * CyclicCF is checked first, because its absence rules out WriteCORead: w1 co w2 and a conflict from w2 to w1 form
 * such a cycle.
 */
import type { Budget } from '../checker.ts';
import { groupBy, type Groups } from '../graph/groups.ts';
import { none, type ReadsFrom } from '../readsFrom.ts';
import { blocksOf, clocksOf, type Clocks } from './clocks.ts';
import { Edges } from '../graph/edges.ts';
import { KeyWrites } from './keyWrites.ts';
import { orderOf, type Order } from './order.ts';
import { ConflictSearch, type WriteConflicts } from './overwritten.ts';

export interface Findings extends WriteConflicts {
  readonly readsFrom: ReadsFrom;
  /** The readers of each write. */
  readonly readers: Groups;
  readonly keyWrites: KeyWrites;
  /** A topological order of co, which omits operations that depend on a cycle. */
  readonly order: Order;
  readonly isCyclic: boolean;
  /** The same for the union of co and the conflict order. */
  readonly conflictOrder: Order;
  readonly isConvergent: boolean;
  /** The conflicts from w2 to w1 for which w1 precedes w2 in co. */
  readonly overwritten: Edges;
  /** The clocks of all sessions, if they fit in memory. */
  readonly clocks: Clocks | undefined;
}

/** Caches the findings of each history, without clocks, because several levels need them. */
const cache = new WeakMap<ReadsFrom, Findings>();

/** A cached `findingsOf`. Cached results have no clocks. */
export function sharedFindingsOf(readsFrom: ReadsFrom, budget: Budget): Findings | undefined {
  const cached = cache.get(readsFrom);
  if (cached) return cached;
  const findings = findingsOf(readsFrom, budget);
  if (findings) cache.set(readsFrom, { ...findings, clocks: undefined });
  return findings;
}

/**
 * Searches for all patterns. Returns undefined if the budget runs out. `width` is the number of sessions per pass.
 * O(operations * sessions).
 */
export function findingsOf(readsFrom: ReadsFrom, budget: Budget, width?: number): Findings | undefined {
  const order = orderOf(readsFrom, undefined, budget);
  if (!order) return undefined;
  const readers = groupBy(readsFrom.from, readsFrom.length);
  const keyWrites = new KeyWrites(readsFrom);
  const search = new ConflictSearch(readsFrom, keyWrites, readers);
  const blocks = blocksOf(readsFrom, width);
  let clocks: Clocks | undefined;
  for (const sessions of blocks) {
    clocks = clocksOf(readsFrom, order.sequence, sessions, budget, clocks?.known);
    if (!clocks || !search.add(clocks, budget)) return undefined;
  }
  const { conflicts, initial } = search;
  const conflictOrder = conflicts.length === 0 ? order : orderOf(readsFrom, conflicts, budget);
  if (!conflictOrder) return undefined;
  const allClocks = blocks.length <= 1 ? clocks : undefined;
  const isConvergent = conflictOrder.sequence.length === readsFrom.length;
  const overwritten = isConvergent
    ? new Edges()
    : overwrittenAmong(readsFrom, { conflicts, conflictOrder, order, blocks, clocks: allClocks }, budget);
  if (!overwritten) return undefined;
  const isCyclic = order.sequence.length < readsFrom.length;
  const orders = { order, isCyclic, conflictOrder, isConvergent };
  return { readsFrom, readers, keyWrites, ...orders, conflicts, initial, overwritten, clocks: allClocks };
}

interface Suspects {
  readonly conflicts: Edges;
  readonly conflictOrder: Order;
  readonly order: Order;
  readonly blocks: readonly Int32Array[];
  readonly clocks: Clocks | undefined;
}

/** The conflicts that directly contradict co. They can only involve operations that `conflictOrder` did not reach. */
function overwrittenAmong(readsFrom: ReadsFrom, suspects: Suspects, budget: Budget): Edges | undefined {
  const { order, blocks } = suspects;
  const overwritten = new Edges();
  let clocks = suspects.clocks;
  for (const sessions of blocks) {
    clocks = suspects.clocks ?? clocksOf(readsFrom, order.sequence, sessions, budget, clocks?.known);
    if (!clocks || !budget.spend(suspects.conflicts.length)) return undefined;
    collectOverwritten(readsFrom, suspects, clocks, overwritten);
  }
  return overwritten;
}

function collectOverwritten(
  { session, sessionCount }: ReadsFrom,
  { conflicts, conflictOrder: { reached } }: Suspects,
  { sessions, width, known }: Clocks,
  overwritten: Edges,
): void {
  const column = new Int32Array(sessionCount).fill(none);
  for (let at = 0; at < width; at++) column[sessions[at] ?? 0] = at;
  for (let at = 0; at < conflicts.length; at++) {
    const later = conflicts.before.at(at) ?? 0;
    const earlier = conflicts.after.at(at) ?? 0;
    const own = column[session[earlier] ?? 0] ?? none;
    if (own === none || earlier < (reached[session[earlier] ?? 0] ?? 0)) continue;
    if ((known[later * width + own] ?? 0) > earlier)
      overwritten.add(later, earlier, conflicts.because.at(at) ?? 0);
  }
}
