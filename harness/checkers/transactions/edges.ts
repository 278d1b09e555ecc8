/** Dependency edges between transactions: collected in a list, then grouped by source node. */
import { GrowableArray } from '../../history/columns/growing.ts';
import { groupBy } from '../graph/groups.ts';

/** The target overwrote a value that the source wrote. */
export const wwEdge = 1;
/** The target read a value that the source wrote. */
export const wrEdge = 2;
/** The target overwrote a value that the source read. */
export const rwEdge = 4;
/** From a meeting point to an overwriting transaction: the second half of an rw edge. */
export const meetingEdge = 8;
/** Both transactions wrote the same key, and the source is assumed to have written first. */
export const assumedEdge = 16;

/** Marks an edge that has no associated micro-operation. */
export const noMicro = -1;

export class Edges {
  /** The number of nodes. Transactions come first, then meeting points. */
  nodes: number;
  readonly from = new GrowableArray(Int32Array);
  readonly to = new GrowableArray(Int32Array);
  readonly kind = new GrowableArray(Uint8Array);
  /** The overwriting write (ww, rw), or the write that was read (wr). */
  readonly micro = new GrowableArray(Int32Array);

  constructor(transactions: number) {
    this.nodes = transactions;
  }

  /** Ignores self-loops. */
  add(from: number, to: number, kind: number, micro: number): void {
    if (from === to) return;
    this.from.push(from);
    this.to.push(to);
    this.kind.push(kind);
    this.micro.push(micro);
  }

  /** Adds an intermediate node that joins the rw edges from many readers to many writers. */
  meetingPoint(): number {
    return this.nodes++;
  }
}

/** Edges grouped by source node: the edges of v are `offset[v] … offset[v + 1] − 1`. */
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
