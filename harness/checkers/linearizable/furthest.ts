/**
 * Locates the first completion that cannot be linearized.
 *
 * A cut after a completion keeps all operations completed by then. Operations in flight become optional, but keep
 * their eventual outputs if they take effect. A search reaches exactly the completions whose cuts are linearizable,
 * unless look-ahead pruned configurations that would fail later. In that case the cuts are checked directly. Later
 * cuts only add constraints, so once a cut is not linearizable, no later one is. The result does not depend on the
 * search order.
 */
import { maskWord, numberWord, stateWord } from './memo.ts';
import { orderOf, type Order } from './order.ts';
import { attempt } from './attempt.ts';
import type { Effort } from './effort.ts';
import type { Search } from './search.ts';

export interface Furthest {
  /** The position in the problem of the operation whose completion cannot be linearized. */
  readonly blocked: number;
  /** A linearization of all operations that completed earlier. */
  readonly order: Order;
  /** The states in which the blocked operation could have taken effect. Empty if there are too many. */
  readonly possible: ReadonlySet<number>;
}

/**
 * A cut rarely costs more than the whole problem. A cut that does is skipped, as are all remaining cuts once the
 * total exceeds `nodesMax`. A later completion may then be reported.
 */
const nodesPerCutMin = 10_000;
const nodesMax = 6_000_000;
/** A search without pruning is slower, by several times if values repeat, however fast the refuting search was. */
const nodesForStates = ({ nodes, problem }: Search): number =>
  Math.min(20_000 + 8 * (nodes + problem.length), nodesMax / 8);

/**
 * Finds where a problem stops being linearizable, given the search that refuted it. If the effort runs out, the
 * result may lack details or point to a later completion.
 */
export function furthestOf(refuted: Search, effort: Effort): Furthest {
  const { automaton, problem, window } = refuted;
  const number = refuted.hasPruned ? firstUnreachable(refuted, effort) : refuted.farthest;
  const before = attempt(automaton, problem, nodesMax, effort, { limit: number, inCompletionOrder: true });
  const order =
    before?.status === 'linearizable'
      ? orderOf(before, number)
      : { length: 0, place: new Int32Array(0), state: new Int32Array(0) };
  const around = attempt(automaton, problem, nodesForStates(refuted), effort, {
    limit: number + 1,
    prunes: false,
  });
  // An unfinished search has not visited all states.
  const possible = around?.status === 'not-linearizable' ? statesAround(around, number) : new Set<number>();
  return { blocked: window.place[number] as number, order, possible };
}

/**
 * Returns the number of the first unreachable completion. A linearizable cut is quick to confirm, while refuting a
 * cut costs as much as the whole problem. So cuts are tried from the search's farthest point, in doubling strides,
 * until one fails.
 */
function firstUnreachable({ automaton, problem, farthest, window, nodes }: Search, effort: Effort): number {
  // Invariant: the cut before completion `low` is linearizable, and the cut that includes `high` is not.
  let low = farthest;
  let high = window.count - 1;
  let nodesLeft = nodesMax;
  for (let stride = 1; low < high && nodesLeft > 0; stride *= 2) {
    const last = Math.min(low + stride, high) - 1;
    const nodesForCut = Math.min(nodesPerCutMin + 2 * nodes, nodesLeft);
    const cut = attempt(automaton, problem, nodesForCut, effort, { limit: last + 1 });
    if (!cut || effort.isCutShort) break;
    nodesLeft -= cut.nodes;
    if (cut.status !== 'not-linearizable') low = last + 1;
    else {
      if (!cut.hasPruned) return cut.farthest;
      low = Math.max(low, cut.farthest);
      high = last;
      stride = 1 / 2;
    }
  }
  return high;
}

/** The states that the search reached while `operation` had started but not yet taken effect. */
function statesAround({ memo, window }: Search, operation: number): ReadonlySet<number> {
  const start = window.start[operation] as number;
  const bit = window.slot[operation] as number;
  const states = new Set<number>();
  for (let entry = 0; entry < memo.used; entry += memo.entryWords) {
    const number = memo.arena[entry + numberWord] as number;
    const hasHappened = ((memo.arena[entry + maskWord + (bit >>> 5)] as number) & (1 << (bit & 31))) !== 0;
    // If the awaited completion is after the operation's start, everything that completed before that start is
    // linearized.
    if ((window.end[number] as number) > start && !hasHappened)
      states.add(memo.arena[entry + stateWord] as number);
  }
  return states;
}
