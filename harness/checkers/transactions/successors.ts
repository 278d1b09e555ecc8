/**
 * Views of the graph for searching: edges of selected kinds, plus real-time or session edges where they apply. After
 * the graph's own nodes comes one extra node per transaction t, the instant just before t was invoked, from which t
 * and all later transactions are reachable. Real time thus takes three edges per transaction, however many overlap.
 */
import { meetingEdge, rwEdge, wrEdge, wwEdge, type Graph } from './edges.ts';
import type { Order } from './order.ts';

/** The ordering edges that apply in addition to data dependencies. */
export type OrderKind = 'none' | 'process' | 'realtime';

/** Returned after a node's last successor. */
export const endOfSuccessors = -1;
/** Returned if there is no successor at this index, but there may be later ones. */
export const skipped = -2;

export interface Successors {
  readonly nodes: number;
  /** Whether a node is known not to be on any cycle. */
  isOffCycle(node: number): boolean;
  /** The successor of a node at a zero-based index, `skipped`, or `endOfSuccessors`. */
  next(node: number, index: number): number;
}

/** The component number of a node that is not on any cycle. */
export const noComponent = -1;

function isInside(inside: Int32Array, node: number, target: number): boolean {
  return inside[node] !== noComponent && inside[target] === inside[node];
}

/** All edges whose kind is in `kinds`. Selecting rw edges also selects the edges out of meeting points. */
export class PlainSuccessors implements Successors {
  readonly nodes: number;
  private readonly graph: Graph;
  private readonly order: Order;
  private readonly kinds: number;
  private readonly isProcess: boolean;
  private readonly isRealtime: boolean;
  /** If set, only edges within one of these components are followed. */
  private readonly inside: Int32Array | undefined;

  constructor(graph: Graph, order: Order, kinds: number, orderKind: OrderKind, inside?: Int32Array) {
    this.graph = graph;
    this.order = order;
    this.kinds = (kinds & rwEdge) === 0 ? kinds : kinds | meetingEdge;
    this.isProcess = orderKind === 'process';
    this.isRealtime = orderKind === 'realtime';
    this.inside = inside;
    this.nodes = graph.nodes + graph.transactions;
  }

  isOffCycle(node: number): boolean {
    // Only real-time edges lead from a transaction to an instant.
    if (!this.isRealtime && node >= this.graph.nodes) return true;
    return this.inside !== undefined && this.inside[node] === noComponent;
  }

  next(node: number, index: number): number {
    const target = this.target(node, index);
    if (target < 0 || this.inside === undefined) return target;
    return isInside(this.inside, node, target) ? target : skipped;
  }

  private target(node: number, index: number): number {
    const { graph } = this;
    if (node >= graph.nodes) return this.afterInstant(node, index);
    const edge = (graph.offset[node] ?? 0) + index;
    const end = graph.offset[node + 1] ?? 0;
    if (edge < end) return ((graph.kind[edge] ?? 0) & this.kinds) === 0 ? skipped : (graph.to[edge] ?? 0);
    if (node >= graph.transactions || edge > end) return endOfSuccessors;
    if (this.isRealtime) {
      const after = this.order.firstAfter[node] ?? 0;
      return after < graph.transactions ? graph.nodes + after : endOfSuccessors;
    }
    if (!this.isProcess) return endOfSuccessors;
    const successor = this.order.nextOfProcess[node] ?? endOfSuccessors;
    return successor < 0 ? endOfSuccessors : successor;
  }

  /** The successors of an instant: the transaction invoked there, and the next instant. */
  private afterInstant(node: number, index: number): number {
    const txn = node - this.graph.nodes;
    if (index === 0) return this.order.isCommitted[txn] === 1 ? txn : skipped;
    return index === 1 && txn + 1 < this.graph.transactions ? node + 1 : endOfSuccessors;
  }
}

/**
 * Paths without two consecutive rw edges. Every node v has two twins: 2v if it was not entered through an rw edge,
 * and 2v + 1 if it was, in which case no rw edge may follow. Cycles in this graph are those that snapshot isolation
 * forbids (Cerone & Gotsman 2016, theorem 10: (ww ∪ wr) ; rw? is acyclic).
 */
export class NonAdjacentSuccessors implements Successors {
  readonly nodes: number;
  private readonly graph: Graph;
  private readonly dependencies: PlainSuccessors;
  private readonly inside: Int32Array;

  constructor(graph: Graph, order: Order, orderKind: OrderKind, inside: Int32Array) {
    this.graph = graph;
    this.inside = inside;
    this.dependencies = new PlainSuccessors(graph, order, wwEdge | wrEdge, orderKind, inside);
    this.nodes = 2 * this.dependencies.nodes;
  }

  isOffCycle(twin: number): boolean {
    return this.inside[twin >> 1] === noComponent;
  }

  next(twin: number, index: number): number {
    const { graph, inside } = this;
    const node = twin >> 1;
    const edge = (graph.offset[node] ?? 0) + index;
    if (node < graph.nodes && edge < (graph.offset[node + 1] ?? 0)) {
      const kind = graph.kind[edge] ?? 0;
      if (kind === rwEdge || kind === meetingEdge) {
        const target = graph.to[edge] ?? 0;
        const mayFollow = kind === meetingEdge || (twin & 1) === 0;
        return mayFollow && isInside(inside, node, target) ? 2 * target + 1 : skipped;
      }
    }
    const target = this.dependencies.next(node, index);
    return target < 0 ? target : 2 * target;
  }
}
