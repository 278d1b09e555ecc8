/** Searches for cycles class by class, most severe first. Reports the shortest one found per class and component. */
import { firstNotBelow } from '../../history/columns/sorted.ts';
import type { Budget } from '../checker.ts';
import { kindOfCycle } from './cycleKind.ts';
import { ComponentFinder, componentsOf, type Components } from './components.ts';
import { meetingEdge, rwEdge, wrEdge, wwEdge, type Graph } from './edges.ts';
import { type CycleClass, type CycleKind, splitKind } from './findings.ts';
import type { Order } from './order.ts';
import { CycleSearch, orderStep, type Region, type Step } from './shortestCycle.ts';
import { NonAdjacentSuccessors, PlainSuccessors, type OrderKind } from './successors.ts';

export interface Cycle {
  readonly kind: CycleKind;
  readonly steps: readonly Step[];
}

/** The cycles that a level forbids. */
export interface Forbidden {
  /** Most severe first. Every other class implies the last. */
  readonly classes: readonly CycleClass[];
  readonly order: OrderKind;
}

/** Maximum number of components searched per class, smallest first. */
const componentsMax = 16;
/** Maximum number of edges examined for a component's shortest cycle. The first search may exceed it. */
const stepsMax = 200_000;
/** Maximum number of a meeting point's writers examined for a two-step cycle. */
const writersMax = 64;
/** Without session or real-time edges, every start is tried with a short length limit before the limit is raised. */
const lengthLimits = [2, 3, 5, Infinity];

/** Per class: the edge kinds that its cycles consist of, and the kind that they must contain at least once. */
const edgesOfClass: Readonly<Record<CycleClass, { readonly of: number; readonly with: number }>> = {
  G0: { of: wwEdge, with: wwEdge },
  G1c: { of: wwEdge | wrEdge, with: wrEdge },
  'G-single': { of: wwEdge | wrEdge, with: rwEdge },
  'G-nonadjacent': { of: wwEdge | wrEdge | rwEdge | meetingEdge, with: rwEdge },
  'G2-item': { of: wwEdge | wrEdge | rwEdge | meetingEdge, with: rwEdge },
};

const isNonAdjacent = (cycleClass: CycleClass): boolean =>
  cycleClass === 'G-single' || cycleClass === 'G-nonadjacent';

/** Per class: all classes that such a cycle belongs to. */
const implied: Readonly<Record<CycleClass, readonly CycleClass[]>> = {
  G0: ['G0', 'G1c'],
  G1c: ['G1c'],
  'G-single': ['G-single', 'G-nonadjacent', 'G2-item'],
  'G-nonadjacent': ['G-nonadjacent', 'G2-item'],
  'G2-item': ['G2-item'],
};

const ordersUpTo: Readonly<Record<OrderKind, readonly OrderKind[]>> = {
  none: ['none'],
  process: ['none', 'process'],
  realtime: ['none', 'process', 'realtime'],
};

export class Cycles {
  private readonly graph: Graph;
  private readonly order: Order;
  private readonly process: Int32Array;
  private readonly budget: Budget;
  private cachedSearch: CycleSearch | undefined;
  private cachedFinder: ComponentFinder | undefined;
  private readonly found: Cycle[] = [];
  /** Per component of the full graph: the classes for which an example has been found. */
  private readonly covered = new Map<number, Set<CycleClass>>();
  private isOutOfBudget = false;

  constructor(graph: Graph, order: Order, process: Int32Array, budget: Budget) {
    this.graph = graph;
    this.order = order;
    this.process = process;
    this.budget = budget;
  }

  /** Examples of forbidden cycles. Empty if and only if there are none. */
  find({ classes, order }: Forbidden): readonly Cycle[] {
    const mildest = classes.at(-1) ?? 'G0';
    const kinds = edgesOfClass[isNonAdjacent(mildest) ? 'G2-item' : mildest].of;
    const whole = componentsOf(new PlainSuccessors(this.graph, this.order, kinds, order));
    if (whole.count === 0) return [];
    for (const orderKind of ordersUpTo[order])
      for (const cycleClass of classes)
        if (!this.isOutOfBudget && !this.isCoveredIn(whole, cycleClass))
          this.findClass(cycleClass, edgesOfClass[cycleClass].with, orderKind, whole);
    if (this.found.length > 0) return this.found;
    // The budget ran out, so accept any forbidden cycle.
    const components = this.findClass(mildest, wwEdge | wrEdge | rwEdge, order, whole);
    if (components > 0 && this.found.length === 0)
      throw new Error('no cycle was found in a strongly connected component');
    return this.found;
  }

  private get search(): CycleSearch {
    return (this.cachedSearch ??= new CycleSearch(this.graph, this.order));
  }

  /** Finds components within those of the full graph. Most nodes are on no cycle and are never visited. */
  private get finder(): ComponentFinder {
    const { nodes, transactions } = this.graph;
    return (this.cachedFinder ??= new ComponentFinder(2 * (nodes + transactions)));
  }

  /** The components for one class, within the components of the full graph. */
  private components(
    cycleClass: CycleClass,
    orderKind: OrderKind,
    { of: inside, nodes }: Components,
  ): Components {
    const { graph, order } = this;
    const roots = sortedNodes(nodes);
    return isNonAdjacent(cycleClass)
      ? this.finder.find(new NonAdjacentSuccessors(graph, order, orderKind, inside), twinsOf(roots))
      : this.finder.find(
          new PlainSuccessors(graph, order, edgesOfClass[cycleClass].of, orderKind, inside),
          roots,
        );
  }

  /** Searches for cycles of a class that contain an edge of a kind in `startKinds`. Returns the number of components. */
  private findClass(
    cycleClass: CycleClass,
    startKinds: number,
    orderKind: OrderKind,
    whole: Components,
  ): number {
    const { of: inside, count, nodes } = this.components(cycleClass, orderKind, whole);
    if (count === 0) return 0;
    const twin = isNonAdjacent(cycleClass);
    const members = nodes.map((own) => this.transactionsOf(own, twin));
    const smallest = members.map((_, component) => component).sort(bySize(members));
    let searched = 0;
    for (const component of smallest) {
      const own = members[component] ?? noMembers;
      const outer = whole.of[own[0] ?? 0] ?? 0;
      if (own.length === 0 || this.isCovered(outer, cycleClass)) continue;
      const region = {
        kinds: edgesOfClass[cycleClass].of,
        orderKind,
        isNonAdjacent: twin,
        inside,
        component,
        members: own,
      };
      const steps = this.shortest(region, startKinds);
      if (steps) this.add(outer, { kind: kindOfCycle(steps, this.graph, this.process), steps });
      if (++searched === componentsMax || (this.isOutOfBudget && this.found.length > 0)) break;
    }
    return count;
  }

  private isCovered(component: number, cycleClass: CycleClass): boolean {
    return this.covered.get(component)?.has(cycleClass) === true;
  }

  private add(component: number, cycle: Cycle): void {
    const [base] = splitKind(cycle.kind);
    const covered = this.covered.get(component) ?? new Set();
    for (const cycleClass of implied[base as CycleClass]) covered.add(cycleClass);
    this.covered.set(component, covered);
    this.found.push(cycle);
  }

  private isCoveredIn({ count }: Components, cycleClass: CycleClass): boolean {
    for (let component = 0; component < count; component++)
      if (!this.isCovered(component, cycleClass)) return false;
    return true;
  }

  /** The transactions among `nodes`, ascending. With twins, only those not entered through an rw edge. */
  private transactionsOf(nodes: Int32Array, twin: boolean): Int32Array {
    const { transactions } = this.graph;
    if (!twin) return nodes.filter((node) => node < transactions);
    return nodes.filter((node) => node % 2 === 0 && node < 2 * transactions).map((node) => node / 2);
  }

  /** The shortest cycle in a region that contains an edge of these kinds, within the search limits. */
  private shortest(region: Region, kinds: number): readonly Step[] | undefined {
    const starts = this.startsIn(region, kinds);
    if (region.orderKind !== 'none') {
      for (const start of starts) {
        const edge = this.edgeBack(start, region.orderKind);
        if (edge >= 0) return twoStepCycle(this.from(start), this.graph.to[edge] ?? 0, edge);
      }
      return this.shortestFrom(furthestBackFirst(starts, this.graph.to, this.from), region, Infinity);
    }
    for (const length of lengthLimits) {
      const cycle = this.shortestFrom(starts, region, length);
      if (cycle) return cycle;
    }
    return undefined;
  }

  /** The shortest cycle of at most `length` steps that starts with one of these edges, within the search limits. */
  private shortestFrom(
    starts: readonly number[],
    region: Region,
    length: number,
  ): readonly Step[] | undefined {
    const { search } = this;
    const stepsEnd = search.steps + stepsMax;
    let best: readonly Step[] | undefined;
    for (const edge of starts) {
      const before = search.steps;
      const found = search.through(this.from(edge), edge, region, best ? best.length : length + 1);
      best = found ?? best;
      if (!this.budget.spend(1 + search.steps - before)) this.isOutOfBudget = true;
      if (best?.length === 2 || this.isOutOfBudget || search.steps > stepsEnd) return best;
    }
    return best;
  }

  /** The edges of these kinds between transactions of a region. */
  private startsIn(region: Region, kinds: number): number[] {
    const { graph } = this;
    const starts: number[] = [];
    for (const txn of region.members)
      for (let edge = graph.offset[txn] ?? 0; edge < (graph.offset[txn + 1] ?? 0); edge++)
        if (((graph.kind[edge] ?? 0) & kinds) !== 0 && this.isInside(region, edge)) starts.push(edge);
    return starts;
  }

  private isInside({ inside, component, isNonAdjacent: twin }: Region, edge: number): boolean {
    const target = this.graph.to[edge] ?? 0;
    const isRw = this.graph.kind[edge] === rwEdge;
    return inside[twin ? 2 * target + (isRw ? 1 : 0) : target] === component;
  }

  /** The source node of an edge. O(log nodes). */
  private readonly from = (edge: number): number => {
    const { offset, nodes } = this.graph;
    return firstNotBelow(offset, edge + 1, 1, nodes + 1) - 1;
  };

  /**
   * An edge to a transaction that precedes the source of `start` in session or real-time order: `start` itself, or an
   * edge out of its meeting point. −1 if there is none.
   */
  private edgeBack(start: number, orderKind: OrderKind): number {
    const { graph } = this;
    const from = this.from(start);
    const target = graph.to[start] ?? 0;
    if (target < graph.transactions) return this.isBefore(target, from, orderKind) ? start : -1;
    const first = graph.offset[target] ?? 0;
    const end = Math.min(graph.offset[target + 1] ?? 0, first + writersMax);
    for (let edge = first; edge < end; edge++)
      if (this.isBefore(graph.to[edge] ?? 0, from, orderKind)) return edge;
    return -1;
  }

  private isBefore(txn: number, other: number, orderKind: OrderKind): boolean {
    if (orderKind === 'realtime') return (this.order.firstAfter[txn] ?? 0) <= other;
    return txn < other && this.process[txn] === this.process[other];
  }
}

const noMembers = new Int32Array(0);

/** All nodes of the components. */
function sortedNodes(components: readonly Int32Array[]): Int32Array {
  const all = new Int32Array(components.reduce((sum, { length }) => sum + length, 0));
  let filled = 0;
  for (const nodes of components) {
    all.set(nodes, filled);
    filled += nodes.length;
  }
  return all.sort();
}

/** Both twins of each node, as numbered by `NonAdjacentSuccessors`. */
function twinsOf(nodes: Int32Array): Int32Array {
  const twins = new Int32Array(2 * nodes.length);
  for (let at = 0; at < twins.length; at++) twins[at] = 2 * (nodes[at >> 1] ?? 0) + (at & 1);
  return twins;
}

function twoStepCycle(from: number, to: number, edge: number): Step[] {
  return [
    { from, to, edge },
    { from: to, to: from, edge: orderStep },
  ];
}

/** Moves the edge that points furthest back to the front, since it is likely to close a short cycle. */
function furthestBackFirst(
  edges: readonly number[],
  to: Int32Array,
  from: (edge: number) => number,
): readonly number[] {
  let furthest = 0;
  let first = edges[0];
  for (const edge of edges) {
    const back = from(edge) - (to[edge] ?? 0);
    if (back <= furthest) continue;
    furthest = back;
    first = edge;
  }
  return first === undefined ? [] : [first, ...edges.filter((edge) => edge !== first)];
}

const bySize =
  (members: readonly Int32Array[]) =>
  (a: number, b: number): number =>
    (members[a]?.length ?? 0) - (members[b]?.length ?? 0) || a - b;
