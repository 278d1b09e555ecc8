/**
 * Shortest causal paths between operations. Moving along a session is free, so the breadth-first search counts only
 * hops between sessions: reaching an operation also reaches everything after it in its session.
 */
import { groupBy, type Groups } from '../graph/groups.ts';
import { none, type ReadsFrom } from '../readsFrom.ts';
import type { Edges } from '../graph/edges.ts';

/** A step between sessions: from a write to its reader, or along an extra edge. */
export interface Hop {
  readonly from: number;
  readonly to: number;
  /** The edge number, or `none` if `to` read from `from`. */
  readonly edge: number;
}

/** Defines the available hops. */
export interface CausalGraph {
  readonly readsFrom: ReadsFrom;
  readonly readers: Groups;
  /** Whether the hop from a write to this read may be used. By default, all may. */
  readonly sees?: (read: number) => boolean;
  readonly edges?: Edges;
  /** Only edges numbered below this are used. By default, all are. */
  readonly edgesMax?: number;
  /** Whether a path may pass this operation, and hence the rest of its session. By default, it may. */
  readonly isWithin?: (id: number) => boolean;
}

/** A sequence of hops. Each starts in the session where the previous hop landed, at or after the landing point. */
export type Path = readonly Hop[];

/**
 * The path with the fewest hops from `start` to `goal`, or undefined if there is none. The path is empty if `goal` is
 * at or after `start` in the same session. O(operations + edges).
 */
export function shortestPath(graph: CausalGraph, start: number, goal: number): Path | undefined {
  return new PathSearch(graph, [start], (id) => id === goal).run()?.path;
}

/** A path with its endpoints. */
export interface Route {
  readonly start: number;
  readonly path: Path;
  readonly goal: number;
}

/** Like `shortestPath`, but from any of several starts to the first goal reached. */
export function routeBetween(
  graph: CausalGraph,
  starts: readonly number[],
  isGoal: (id: number) => boolean,
): Route | undefined {
  return new PathSearch(graph, starts, isGoal).run();
}

class PathSearch {
  private readonly graph: CausalGraph;
  private readonly starts: ReadonlySet<number>;
  private readonly isGoal: (id: number) => boolean;
  private readonly outgoing: Groups | undefined;
  /** Per session, the first explored operation. The rest of the session has been explored too. */
  private readonly explored: Int32Array;
  /** Maps each landing point to the hop that reached it. */
  private readonly hopTo = new Map<number, Hop>();
  private readonly landings: number[] = [];

  constructor(graph: CausalGraph, starts: readonly number[], isGoal: (id: number) => boolean) {
    const { sessionStart, length } = graph.readsFrom;
    this.graph = graph;
    this.starts = new Set(starts);
    this.isGoal = isGoal;
    this.outgoing = graph.edges && groupBy(graph.edges.before.filled(), length);
    this.explored = sessionStart.slice(1);
  }

  run(): Route | undefined {
    const { isWithin } = this.graph;
    for (const start of this.starts) this.landings.push(start);
    for (let at = 0; at < this.landings.length; at++) {
      const landing = this.landings[at] ?? 0;
      const session = this.graph.readsFrom.session[landing] ?? 0;
      const end = this.explored[session] ?? 0;
      if (landing < end) this.explored[session] = landing;
      for (let id = landing; id < end && (!isWithin || isWithin(id)); id++) {
        if (this.isGoal(id)) return this.routeTo(landing, id);
        this.hopFrom(id);
      }
    }
    return undefined;
  }

  private hopFrom(id: number): void {
    const { readers, sees, edges, edgesMax = Infinity } = this.graph;
    const end = readers.start[id + 1] ?? 0;
    for (let at = readers.start[id] ?? 0; at < end; at++) {
      const read = readers.items[at] ?? 0;
      if (!sees || sees(read)) this.reach({ from: id, to: read, edge: none });
    }
    if (!edges || !this.outgoing) return;
    const last = this.outgoing.start[id + 1] ?? 0;
    for (let at = this.outgoing.start[id] ?? 0; at < last; at++) {
      const edge = this.outgoing.items[at] ?? 0;
      if (edge < edgesMax) this.reach({ from: id, to: edges.after.at(edge) ?? 0, edge });
    }
  }

  private reach(hop: Hop): void {
    const session = this.graph.readsFrom.session[hop.to] ?? 0;
    if (hop.to >= (this.explored[session] ?? 0) || this.hopTo.has(hop.to)) return;
    this.hopTo.set(hop.to, hop);
    this.landings.push(hop.to);
  }

  private routeTo(landing: number, goal: number): Route {
    const path: Hop[] = [];
    let at = landing;
    for (let hop = this.hopTo.get(at); hop && !this.starts.has(at); hop = this.hopTo.get(at)) {
      path.push(hop);
      at = this.landingBefore(hop.from);
    }
    return { start: at, path: path.reverse(), goal };
  }

  /** The landing point from which an operation was explored. */
  private landingBefore(id: number): number {
    const { session, sessionStart } = this.graph.readsFrom;
    const first = sessionStart[session[id] ?? 0] ?? 0;
    for (let at = id; at >= first; at--) if (this.hopTo.has(at) || this.starts.has(at)) return at;
    return id;
  }
}
