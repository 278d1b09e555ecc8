/**
 * An exact check of sequential consistency for lists. Reads reveal the order of the appends that they saw, so every
 * precedence constraint is known, and the history is sequentially consistent if the constraints are acyclic.
 *
 * An append follows the append of the preceding element. A read follows the append of its last element and precedes
 * the append of the next. If a read contains every element that was ever read, the unread appends follow it in any
 * order.
 */
import { Digraph } from '../graph/cycles.ts';
import { Edges } from '../graph/edges.ts';
import { type Finding, incompatibleReadsOf, corruptReadOf } from './finding.ts';
import { findingOfCycle, reasons } from './cycles.ts';
import { none, type Lists } from './lists.ts';
import { ordersOf, type Orders } from './orders.ts';

/** A violation of sequential consistency, if there is one. O(elements read). */
export function refuteSequential(lists: Lists): Finding | undefined {
  const orders = ordersOf(lists);
  const finding = corruptReadOf(lists, orders) ?? incompatibleReadsOf(lists, orders);
  if (finding) return finding;
  const graph = new Digraph(precedenceGraph(lists, orders), lists.length + lists.keyCount);
  return graph.unordered.length === 0 ? undefined : findingOfCycle(lists, graph, 'CyclicOrder');
}

/** The precedence graph. Each key has an auxiliary node between its longest reads and its unread appends. */
function precedenceGraph(lists: Lists, { longest }: Orders): Edges {
  const { length, next, key, elements } = lists;
  const graph = new Edges();
  const wasRead = new Uint8Array(length);
  for (const order of longest)
    for (let at = 0; at < order.length; at++) {
      wasRead[order[at] ?? 0] = 1;
      if (at > 0) graph.add(order[at - 1] ?? 0, order[at] ?? 0, reasons.listOrder);
    }
  for (let node = 0; node < length; node++) {
    const after = next[node] ?? none;
    if (after !== none) graph.add(node, after, reasons.session);
    const seen = elements[node];
    const auxiliary = length + (key[node] ?? 0);
    if (seen) {
      const order = longest[key[node] ?? 0];
      const last = seen.at(-1);
      if (last !== undefined) graph.add(last, node, reasons.saw);
      graph.add(node, order?.[seen.length] ?? auxiliary, reasons.missed);
    } else if (wasRead[node] === 0) graph.add(auxiliary, node, reasons.missed);
  }
  return graph;
}
