/** What orders two transactions: a list of edges while they are found, and then by the transaction they lead from. */
import { Growing } from '../../history/columns/growing.ts';
import { groupBy } from '../graph/groups.ts';

/** The first wrote what the second overwrote. */
export const wwEdge = 1;
/** The first wrote what the second read. */
export const wrEdge = 2;
/** The first read what the second overwrote. */
export const rwEdge = 4;
/** From a meeting point to one of those who overwrote: the second half of an rw edge. */
export const meetingEdge = 8;
/** Both wrote the same key, and it is assumed that the first one was first. */
export const assumedEdge = 16;

/** Why there is an edge when no micro-operation says it. */
export const noMicro = -1;

export class Edges {
  /** Nodes: transactions, and then meeting points. */
  nodes: number;
  readonly from = new Growing(Int32Array);
  readonly to = new Growing(Int32Array);
  readonly kind = new Growing(Uint8Array);
  /** The write that was overwritten by (ww, rw), or read from (wr). */
  readonly micro = new Growing(Int32Array);

  constructor(transactions: number) {
    this.nodes = transactions;
  }

  /** Edges of a transaction to itself say nothing. */
  add(from: number, to: number, kind: number, micro: number): void {
    if (from === to) return;
    this.from.push(from);
    this.to.push(to);
    this.kind.push(kind);
    this.micro.push(micro);
  }

  /** A node where rw edges from many readers meet before they lead on to many writers. */
  meetingPoint(): number {
    return this.nodes++;
  }
}

/** Edges by the node that they lead from: those of v are `offset[v] … offset[v + 1] − 1`. */
export interface Graph {
  readonly transactions: number;
  readonly nodes: number;
  readonly offset: Int32Array;
  readonly to: Int32Array;
  readonly kind: Uint8Array;
  readonly micro: Int32Array;
}

/** O(nodes + edges). */
export function graphOf(edges: Edges, transactions: number): Graph {
  const { start: offset, items } = groupBy(edges.from.filled(), edges.nodes);
  const [to, kind, micro] = [edges.to.filled(), edges.kind.filled(), edges.micro.filled()];
  const kinds = new Uint8Array(items.length);
  const micros = new Int32Array(items.length);
  for (let at = 0; at < items.length; at++) {
    const edge = items[at] ?? 0;
    kinds[at] = kind[edge] ?? 0;
    micros[at] = micro[edge] ?? 0;
    // The permutation is no longer needed, so its array takes the targets.
    items[at] = to[edge] ?? 0;
  }
  return { transactions, nodes: edges.nodes, offset, to: items, kind: kinds, micro: micros };
}
