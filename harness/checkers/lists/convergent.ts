/**
 * An exact check of causal convergence (CCv) for lists. There must be one order of all appends that extends causality
 * and explains every read: a read returns the appends to its key in its causal past, in that order (Bouajjani et al.,
 * POPL 2017, who define it for registers).
 *
 * Causality is session order plus an edge from each append to the reads that contain it. Everything a read contains
 * is in its causal past by definition, so only the converse needs checking. The order then exists if the union of
 * causality and the list orders is acyclic.
 */
import { message, type Phrase } from '../../contract/messages/index.ts';
import { firstNotBelow } from '../../history/columns/sorted.ts';
import type { Budget } from '../checker.ts';
import { Digraph } from '../graph/cycles.ts';
import { Edges } from '../graph/edges.ts';
import { budgetUsedUp } from '../conclude.ts';
import { findingOfCycle, reasons } from './cycles.ts';
import { act, element, corruptReadOf, type Finding } from './finding.ts';
import { none, type Lists } from './lists.ts';
import { ordersOf } from './orders.ts';

/** Memory limit for the vector clocks, which take one entry per node and session. */
const clockEntriesMax = 1 << 26;

/**
 * A violation of causal convergence, undefined if there is none, or the reason the result is unknown. O(elements read
 * + nodes * sessions).
 */
export function refuteConvergent(lists: Lists, budget: Budget): Finding | undefined | Phrase {
  const orders = ordersOf(lists);
  const corrupt = corruptReadOf(lists, orders);
  if (corrupt) return corrupt;
  const causality = causalityOf(lists);
  const co = new Digraph(causality, lists.length);
  if (co.unordered.length > 0) return findingOfCycle(lists, co, 'CyclicCO');
  const entries = lists.length * lists.sessionCount;
  if (entries > clockEntriesMax) return message('clocks-too-large', { sessionCount: lists.sessionCount });
  if (!budget.spend(entries)) return budgetUsedUp;
  const incomplete = firstIncomplete(lists, clocksOf(lists, co.order));
  if (incomplete) return incomplete;
  for (const order of orders.distinct)
    for (let at = 1; at < order.length; at++)
      causality.add(order[at - 1] ?? 0, order[at] ?? 0, reasons.listOrder);
  const withOrders = new Digraph(causality, lists.length);
  return withOrders.unordered.length === 0 ? undefined : findingOfCycle(lists, withOrders, 'CyclicCF');
}

/** Session order, plus an edge from every append to the first read that contains it in each session. */
function causalityOf({ length, session, next, elements }: Lists): Edges {
  const graph = new Edges();
  /** The (append, session) pairs that already have an edge. */
  const known = new Set<number>();
  for (let node = 0; node < length; node++) {
    const after = next[node] ?? none;
    if (after !== none) graph.add(node, after, reasons.session);
    for (const seen of elements[node] ?? []) {
      const pair = seen * length + (session[node] ?? 0);
      if (known.has(pair)) continue;
      known.add(pair);
      graph.add(seen, node, reasons.saw);
    }
  }
  return graph;
}

/** Vector clocks: per node and session, how many of the session's operations causally precede or equal the node. */
function clocksOf({ length, session, sessionCount, next, elements }: Lists, sorted: Int32Array): Int32Array {
  const clocks = new Int32Array(length * sessionCount);
  const merge = (from: number, into: number): void => {
    for (let at = 0; at < sessionCount; at++) {
      const [source, target] = [from * sessionCount + at, into * sessionCount + at];
      clocks[target] = Math.max(clocks[target] ?? 0, clocks[source] ?? 0);
    }
  };
  const previous = new Int32Array(length).fill(none);
  for (let node = 0; node < length; node++) if (next[node] !== none) previous[next[node] ?? 0] = node;
  for (const node of sorted) {
    const before = previous[node] ?? none;
    if (before !== none) merge(before, node);
    const own = node * sessionCount + (session[node] ?? 0);
    const seen = elements[node];
    // Merge only appends that are not already in the node's causal past.
    for (const append of seen ?? []) {
      const at = session[append] ?? 0;
      const position = clocks[append * sessionCount + at] ?? 0;
      if ((clocks[node * sessionCount + at] ?? 0) < position) merge(append, node);
    }
    clocks[own] = (clocks[own] ?? 0) + 1;
  }
  return clocks;
}

/** Finds a read that misses an append to its key from its causal past. */
function firstIncomplete(lists: Lists, clocks: Int32Array): Finding | undefined {
  const { length, session, sessionCount, key, elements } = lists;
  const appends = appendsBySession(lists, clocks);
  for (let node = 0; node < length; node++) {
    const seen = elements[node];
    if (!seen) continue;
    for (const [other, own] of appends[key[node] ?? 0] ?? []) {
      const known = clocks[node * sessionCount + other] ?? 0;
      const past = firstNotBelow(own.positions, known + 1);
      let seenCount = 0;
      for (const append of seen) if (session[append] === other) seenCount++;
      if (seenCount === past) continue;
      const present = new Set(seen);
      const missing = own.nodes.slice(0, past).find((append) => !present.has(append)) ?? none;
      return {
        kind: 'WriteCORead',
        nodes: [missing, node],
        sentence: `${act(lists, node)}, which is missing ${element(lists, missing)} although the append is in the read’s causal past: ${act(lists, missing)}`,
      };
    }
  }
  return undefined;
}

interface Appends {
  readonly nodes: number[];
  /** Their 1-based positions in the session, ascending. */
  readonly positions: number[];
}

/** The appends of each key, by session. */
function appendsBySession(lists: Lists, clocks: Int32Array): Map<number, Appends>[] {
  const { length, keyCount, session, sessionCount, key, elements } = lists;
  const appends: Map<number, Appends>[] = Array.from({ length: keyCount }, () => new Map<number, Appends>());
  for (let node = 0; node < length; node++) {
    if (elements[node]) continue;
    const sessionId = session[node] ?? 0;
    const ofKey = appends[key[node] ?? 0];
    const own = ofKey?.get(sessionId) ?? { nodes: [], positions: [] };
    ofKey?.set(sessionId, own);
    own.nodes.push(node);
    own.positions.push(clocks[node * sessionCount + sessionId] ?? 0);
  }
  return appends;
}
