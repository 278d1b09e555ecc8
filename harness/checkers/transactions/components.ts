/** Strongly connected components: Tarjan's algorithm (1972), without recursion. */
import { noComponent, endOfSuccessors, skipped, type Successors } from './successors.ts';

export interface Components {
  /** Per node: its component number, or `noComponent`. Overwritten by the finder's next search. */
  readonly of: Int32Array;
  readonly count: number;
  /** Per component: its nodes, ascending. */
  readonly nodes: readonly Int32Array[];
}

/** The components with at least two nodes. O(nodes + edges) time, six integers per node. */
export function componentsOf(graph: Successors): Components {
  return new ComponentFinder(graph.nodes).find(graph);
}

/**
 * A reusable finder for graphs of up to `nodesMax` nodes. Each search takes time proportional to the part it visits.
 */
export class ComponentFinder {
  private readonly component: Int32Array;
  private members: Int32Array[] = [];
  /** 0: not visited. */
  private readonly index: Int32Array;
  private readonly low: Int32Array;
  /** Per node: the index of the next successor to examine. */
  private readonly nextSuccessor: Int32Array;
  /** Per node on the current path: its predecessor. */
  private readonly parent: Int32Array;
  private readonly isOnStack: Uint8Array;
  private readonly stack: Int32Array;
  private height = 0;
  /** The first `visitedCount` entries are the nodes visited by this search, in order. */
  private readonly visited: Int32Array;
  private visitedCount = 0;

  constructor(nodesMax: number) {
    this.component = new Int32Array(nodesMax).fill(noComponent);
    this.index = new Int32Array(nodesMax);
    this.low = new Int32Array(nodesMax);
    this.nextSuccessor = new Int32Array(nodesMax);
    this.parent = new Int32Array(nodesMax);
    this.isOnStack = new Uint8Array(nodesMax);
    this.stack = new Int32Array(nodesMax);
    this.visited = new Int32Array(nodesMax);
  }

  /**
   * The components with at least two nodes that are reachable from `roots` (default: all nodes). O(reachable
   * subgraph).
   */
  find(graph: Successors, roots?: Int32Array): Components {
    this.reset();
    if (roots === undefined) for (let node = 0; node < graph.nodes; node++) this.search(graph, node);
    else for (const node of roots) this.search(graph, node);
    return { of: this.component, count: this.members.length, nodes: this.members };
  }

  private reset(): void {
    for (let at = 0; at < this.visitedCount; at++) {
      const node = this.visited[at] ?? 0;
      this.index[node] = 0;
      this.nextSuccessor[node] = 0;
      this.component[node] = noComponent;
    }
    this.visitedCount = 0;
    this.members = [];
  }

  private search(graph: Successors, root: number): void {
    if (this.index[root] !== 0 || graph.isOffCycle(root)) return;
    const { index, low, nextSuccessor, parent, isOnStack } = this;
    this.visit(root, -1);
    for (let node = root; node >= 0;) {
      const at = nextSuccessor[node] ?? 0;
      nextSuccessor[node] = at + 1;
      const target = graph.next(node, at);
      if (target === skipped) continue;
      if (target === endOfSuccessors) {
        this.leave(node);
        node = parent[node] ?? -1;
      } else if (index[target] === 0) {
        this.visit(target, node);
        node = target;
      } else if (isOnStack[target] === 1 && (index[target] ?? 0) < (low[node] ?? 0))
        low[node] = index[target] ?? 0;
    }
  }

  private visit(node: number, parent: number): void {
    this.visited[this.visitedCount++] = node;
    this.index[node] = this.visitedCount;
    this.low[node] = this.visitedCount;
    this.parent[node] = parent;
    this.isOnStack[node] = 1;
    this.stack[this.height++] = node;
  }

  private leave(node: number): void {
    const { low, index, parent, stack, isOnStack } = this;
    const up = parent[node] ?? -1;
    if (up >= 0 && (low[node] ?? 0) < (low[up] ?? 0)) low[up] = low[node] ?? 0;
    if (low[node] !== index[node]) return;
    const height = this.height;
    let top;
    do {
      top = stack[--this.height] ?? 0;
      isOnStack[top] = 0;
    } while (top !== node);
    if (this.height === height - 1) return;
    const members = stack.slice(this.height, height).sort();
    for (const member of members) this.component[member] = this.members.length;
    this.members.push(members);
  }
}
