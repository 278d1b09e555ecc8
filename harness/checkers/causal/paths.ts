/**
 * Shortest causal paths between operations. Moving along a session is free, so the breadth-first search counts only
 * hops between sessions: reaching an operation also reaches everything after it in its session.
 */
import { groupBy, type Groups } from '../graph/groups.ts';
import { none, type ReadsFrom } from '../readsFrom.ts';
import type { Edges } from '../graph/edges.ts';

/** What leads from one session to another: a write and its reader, or an edge of a list. */
export interface Hop {
  readonly from: number;
  readonly to: number;
  /** The number of the edge, or `none` when `to` read from `from`. */
  readonly edge: number;
}

/** Which hops there are. */
export interface CausalGraph {
  readonly readsFrom: ReadsFrom;
  readonly readers: Groups;
  /** Whether a read may be used as a hop from what it read; all by default. */
  readonly sees?: (read: number) => boolean;
  readonly edges?: Edges;
  /** Only the edges before this one; all by default. */
  readonly edgesMax?: number;
  /** Whether an operation, and so those after it in its session, may be passed at all; by default they may. */
  readonly isWithin?: (id: number) => boolean;
}

/** A path: hops, each from an operation at or after the one where the last hop landed, in its session. */
export type Path = readonly Hop[];

/**
 * The path with the fewest hops from `start` to `goal`, or undefined. It may be empty, when the goal is in the same
 * session, not before the start. O(operations + edges).
 */
export function shortestPath(graph: CausalGraph, start: number, goal: number): Path | undefined {
  return new PathSearch(graph, [start], (id) => id === goal).run()?.path;
}

/** A path with its ends. */
export interface Route {
  readonly start: number;
  readonly path: Path;
  readonly goal: number;
}

/** The same from any of several starts to the first goal that is reached. */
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
  /** By session: its operations from here on were looked at. */
  private readonly explored: Int32Array;
  /** By operation that a hop reached: that hop. */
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

  /** The landing from which an operation was explored. */
  private landingBefore(id: number): number {
    const { session, sessionStart } = this.graph.readsFrom;
    const first = sessionStart[session[id] ?? 0] ?? 0;
    for (let at = id; at >= first; at--) if (this.hopTo.has(at) || this.starts.has(at)) return at;
    return id;
  }
}
