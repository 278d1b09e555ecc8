/**
 * Decides whether the transactions have an order that satisfies a level. The problem is NP-complete (Papadimitriou
 * 1979), but the search is usually near-linear because it starts from the order in time, which is almost correct.
 */
import { atMost } from '../../budget.ts';
import type { Budget } from '../../checker.ts';
import type { Footprints } from './footprints.ts';
import { moment, pointsOf, type Points, type PromisedOrder } from './points.ts';
import { replayOf } from './replay.ts';
import { Solver } from './solver.ts';
import { TotalOrder } from './totalOrder.ts';

export type SearchOutcome =
  /** A valid order. Each transaction appears once, or twice if it begins and commits at different points. */
  | { readonly sequence: Int32Array }
  /** No order exists, because of these transactions. */
  | { readonly refutedBy: readonly number[] }
  /** The budget ran out. */
  | 'unknown';

/** Search nodes per turn of an attempt: the allowance per transaction, and the minimum. */
const turnNodesPerTransaction = 100;
const turnNodesMin = 10_000;

const orders = ['realtime', 'process', 'none'] as const;

/** Whether every order that satisfies `stronger` also satisfies `weaker`. */
function implies(stronger: PromisedOrder, weaker: PromisedOrder): boolean {
  const isOrderKept = orders.indexOf(stronger.order) <= orders.indexOf(weaker.order);
  return isOrderKept && (weaker.isSnapshot || !stronger.isSnapshot);
}

/** All promises, the strongest first. */
const promises: readonly PromisedOrder[] = [false, true].flatMap((isSnapshot) =>
  orders.map((order) => ({ isSnapshot, order })),
);

/**
 * An order that satisfies a stronger promise is also a solution, and is usually found sooner because it is more
 * constrained. The searches for the promise and for all stronger ones therefore take turns, so the total time is
 * within a small factor of the fastest.
 */
export function searchOrder(footprints: Footprints, promise: PromisedOrder, budget: Budget): SearchOutcome {
  const turnNodes = Math.max(turnNodesMin, turnNodesPerTransaction * footprints.count);
  let attempts = promises
    .filter((each) => implies(each, promise))
    .map((each) => new Attempt(footprints, each));
  for (let [attempt] = attempts; attempt !== undefined && budget.spend(0); [attempt] = attempts) {
    const outcome = attempt.resume(attempts.length > 1 ? atMost(turnNodes, budget) : budget);
    const tried = attempt.promise;
    if (outcome === 'unknown') {
      if (attempts.length === 1) break;
      attempts = [...attempts.slice(1), attempt];
    } else if ('sequence' in outcome || implies(promise, tried)) return outcome;
    else attempts = attempts.filter((other) => !implies(other.promise, tried));
  }
  return 'unknown';
}

/** A resumable search for one promise. */
class Attempt {
  readonly promise: PromisedOrder;
  private readonly footprints: Footprints;
  private started: { readonly points: Points; readonly order: TotalOrder } | undefined;
  private solver: Solver | undefined;

  constructor(footprints: Footprints, promise: PromisedOrder) {
    this.footprints = footprints;
    this.promise = promise;
  }

  resume(budget: Budget): SearchOutcome {
    const { footprints, promise } = this;
    if (this.started === undefined) {
      const all = pointsOf(footprints, promise);
      if (!budget.spend(all.points)) return 'unknown';
      this.started = { points: all, order: new TotalOrder(all) };
    }
    const { points, order } = this.started;
    const transactionsAt = (subset: Int32Array): Int32Array =>
      subset.map((point) => points.txn[point] ?? moment).filter((txn) => txn !== moment);
    const refutedBy = (subset: Iterable<number>): SearchOutcome => ({
      refutedBy: [...new Set(transactionsAt(Int32Array.from(subset)))],
    });
    if (order.cycle) return refutedBy(order.cycle);
    this.solver ??= new Solver(order, replayOf(footprints, points, promise.isSnapshot, order));
    const found = this.solver.solve(budget);
    if (found === 'order') return { sequence: transactionsAt(order.at) };
    return found === 'unknown' ? found : refutedBy(found.refutedBy);
  }
}
