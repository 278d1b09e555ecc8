/**
 * The initial topological order of a graph (Kahn 1962), taking the lowest hint first. Finds a short cycle if there is
 * none.
 */
import { shortestCycleThrough } from '../../graph/cycles.ts';
import { MinHeap } from '../../graph/minHeap.ts';

/** Edges in per-point linked lists. */
export interface LinkedGraph {
  readonly points: number;
  readonly edges: number;
  readonly from: Int32Array;
  readonly to: Int32Array;
  readonly firstOut: Int32Array;
  readonly nextOut: Int32Array;
  readonly firstIn: Int32Array;
  readonly nextIn: Int32Array;
}

export interface FirstOrder {
  /** The points in order. Incomplete if there is a cycle. */
  readonly at: Int32Array;
  /** The points of a short cycle, in order. */
  readonly cycle: readonly number[] | undefined;
}

/** O(points · log points + edges). */
export function firstOrder(graph: LinkedGraph, hint: Float64Array): FirstOrder {
  const { points, edges, to, firstOut, nextOut } = graph;
  /** Per point: the number of incoming edges from unplaced points. */
  const indegree = new Int32Array(points);
  for (let edge = 0; edge < edges; edge++)
    indegree[to[edge] as number] = (indegree[to[edge] as number] as number) + 1;
  const at = new Int32Array(points);
  const ready = new MinHeap(new Int32Array(points), hint);
  for (let point = 0; point < points; point++) if (indegree[point] === 0) ready.push(point);
  let placed = 0;
  while (ready.size > 0) {
    const point = ready.pop();
    at[placed++] = point;
    for (let edge = firstOut[point] as number; edge >= 0; edge = nextOut[edge] as number) {
      const target = to[edge] as number;
      const left = (indegree[target] as number) - 1;
      indegree[target] = left;
      if (left === 0) ready.push(target);
    }
  }
  return { at, cycle: placed === points ? undefined : cycleAmong(graph, indegree) };
}

/**
 * Every unplaced point has an unplaced predecessor, so a backward walk must revisit a point. Returns the shortest
 * cycle through that point.
 */
function cycleAmong(graph: LinkedGraph, indegree: Int32Array): readonly number[] {
  const { points, from, to, firstIn, nextIn, firstOut, nextOut } = graph;
  let start = indegree.findIndex((count) => count > 0);
  const visited = new Uint8Array(points);
  while (visited[start] === 0) {
    visited[start] = 1;
    let edge = firstIn[start] as number;
    while (indegree[from[edge] as number] === 0) edge = nextIn[edge] as number;
    start = from[edge] as number;
  }
  function* edgesFrom(point: number): Iterable<number> {
    for (let edge = firstOut[point] as number; edge >= 0; edge = nextOut[edge] as number) yield edge;
  }
  const targetOf = (edge: number): number => to[edge] as number;
  return shortestCycleThrough(start, edgesFrom, targetOf).map(targetOf);
}
