/** Topological order and short cycles of directed graphs with numbered nodes. */
import type { Edges } from './edges.ts';
import { groupBy, membersOfGroup, type Groups } from './groups.ts';

/**
 * The edges of a shortest cycle through `start`, in order from `start`. Empty if there is none. Breadth-first search.
 */
export function shortestCycleThrough<E>(
  start: number,
  edgesFrom: (node: number) => Iterable<E>,
  targetOf: (edge: E) => number,
): E[] {
  const reached = new Map<number, { readonly from: number; readonly edge: E }>();
  const queue = [start];
  for (const from of queue) {
    if (reached.has(start)) break;
    for (const edge of edgesFrom(from)) {
      const to = targetOf(edge);
      if (reached.has(to)) continue;
      reached.set(to, { from, edge });
      queue.push(to);
    }
  }
  const cycle: E[] = [];
  for (let step = reached.get(start); step; step = step.from === start ? undefined : reached.get(step.from))
    cycle.push(step.edge);
  return cycle.reverse();
}

/** Maximum number of start nodes to try when searching for a short cycle. */
const startsMax = 16;

/** A directed graph of the edges that exist at construction time. */
export class Digraph {
  /** A topological order (Kahn 1962) of the nodes that no cycle reaches. */
  readonly order: Int32Array;
  /** The other nodes, ascending: each is on a cycle or reachable from one. Empty if the graph is acyclic. */
  readonly unordered: number[] = [];
  readonly edges: Edges;
  private readonly outgoing: Groups;
  /** Per unordered node, an incoming edge from another unordered node. */
  private readonly incoming: Int32Array;

  /** O(nodes + edges). */
  constructor(edges: Edges, nodes: number) {
    const [before, after] = [edges.before.filled(), edges.after.filled()];
    this.edges = edges;
    this.outgoing = groupBy(before, nodes);
    const { start, items } = this.outgoing;
    const indegree = new Int32Array(nodes);
    for (const node of after) indegree[node] = (indegree[node] ?? 0) + 1;
    const order = new Int32Array(nodes);
    let length = 0;
    for (let node = 0; node < nodes; node++) if (indegree[node] === 0) order[length++] = node;
    for (let at = 0; at < length; at++) {
      const node = order[at] ?? 0;
      for (let place = start[node] ?? 0; place < (start[node + 1] ?? 0); place++) {
        const next = after[items[place] ?? 0] ?? 0;
        if ((indegree[next] = (indegree[next] ?? 0) - 1) === 0) order[length++] = next;
      }
    }
    this.order = order.subarray(0, length);
    this.incoming = new Int32Array(length < nodes ? nodes : 0);
    if (length === nodes) return;
    for (let node = 0; node < nodes; node++) if (indegree[node] !== 0) this.unordered.push(node);
    for (let edge = 0; edge < before.length; edge++)
      if (indegree[before[edge] ?? 0] !== 0) this.incoming[after[edge] ?? 0] = edge;
  }

  /** The edges of a short cycle through one of the lowest-numbered nodes that are on a cycle. */
  firstCycle(): readonly number[] {
    let shortest: readonly number[] = [];
    let starts = 0;
    for (const node of this.unordered) {
      const cycle = this.cycleThrough(node);
      if (cycle.length === 0) continue;
      if (starts === 0 || cycle.length < shortest.length) shortest = cycle;
      if (++starts === startsMax) break;
    }
    return shortest;
  }

  /** The edges of a short cycle from which an unordered node is reachable. */
  cycleReaching(node: number): readonly number[] {
    const { before, after } = this.edges;
    const path: number[] = [];
    const position = new Map<number, number>();
    let at = node;
    for (; !position.has(at); at = before.at(path.at(-1) ?? 0) ?? 0)
      position.set(at, path.push(this.incoming[at] ?? 0) - 1);
    const first = path.slice(position.get(at)).reverse();
    return first
      .slice(0, startsMax)
      .map((edge) => this.cycleThrough(after.at(edge) ?? 0))
      .reduce((shortest, cycle) => (cycle.length < shortest.length ? cycle : shortest), first);
  }

  private cycleThrough(node: number): number[] {
    const { outgoing, edges } = this;
    return shortestCycleThrough(
      node,
      (from) => membersOfGroup(outgoing, from),
      (edge) => edges.after.at(edge) ?? 0,
    );
  }
}
