/** Shrinks the search's refutation to a few transactions and turns it into a readable anomaly. */
import type { Budget } from '../../checker.ts';
import type { Anomaly } from '../../../contract/verdict.ts';
import type { Analysis } from '../analysis.ts';
import { witnessOf } from '../anomalies.ts';
import { kindOfCycle } from '../cycleKind.ts';
import { assumedEdge, noMicro, rwEdge, wrEdge, wwEdge } from '../edges.ts';
import { explainCases, explainCycle, explainMany } from '../explainCycle.ts';
import { cycleClasses, type CycleKind, splitKind } from '../findings.ts';
import { readMicro } from '../../../history/columns/microScanner.ts';
import { orderStep, type Step } from '../shortestCycle.ts';
import { casesOf, type Reason, type Case, type Dependency } from './cases.ts';
import type { Footprints } from './footprints.ts';
import { isRefuted, partOf, smallestPart, type Part } from './part.ts';
import type { PromisedOrder } from './points.ts';

/**
 * The promises that a promise implies, weakest first. An anomaly is named after the weakest promise that it violates.
 */
function impliedPromises({ isSnapshot, order }: PromisedOrder): readonly PromisedOrder[] {
  const orders = (['none', 'process', 'realtime'] as const).slice(0, orderRank[order] + 1);
  const kinds = isSnapshot ? [true] : [true, false];
  return orders.flatMap((each) => kinds.map((snapshot) => ({ isSnapshot: snapshot, order: each })));
}

const orderRank = { none: 0, process: 1, realtime: 2 } as const;

/** The transactions that remain after shrinking, and the weakest promise that they violate. */
export interface Refutation {
  readonly part: Part;
  readonly promise: PromisedOrder;
}

export function smallestRefutation(
  whole: Footprints,
  refutedBy: readonly number[],
  promise: PromisedOrder,
  budget: Budget,
): Refutation {
  const part = partOf(whole, refutedBy);
  const weakest = impliedPromises(promise).find((each) => isRefuted(part, whole, each, budget)) ?? promise;
  return { part: smallestPart(part, whole, weakest, budget), promise: weakest };
}

export function anomalyOf(analysis: Analysis, whole: Footprints, { part, promise }: Refutation): Anomaly {
  const cases = casesOf(part, whole, promise);
  if (cases) return anomalyOfCases(analysis, whole, part, cases);
  const rows = part.map(({ txn }) => whole.row[txn] ?? 0);
  const suffix = suffixes[orderRank[promise.order]] ?? '';
  return {
    kind: `${promise.isSnapshot ? 'G-nonadjacent' : 'G2-item'}${suffix}`,
    ...witnessOf(analysis, rows),
    explanation: explainMany(analysis, rows),
    dependencies: [],
  };
}

function anomalyOfCases(analysis: Analysis, whole: Footprints, part: Part, cases: readonly Case[]): Anomaly {
  const edges = new WitnessEdges(analysis, whole);
  const steps = cases.map(({ cycle }) => cycle.map((each) => edges.step(each)));
  const { graph, process } = edges;
  const rowOf = (txn: number): number => whole.row[txn] ?? 0;
  const rows = part.map(({ txn }) => rowOf(txn));
  const shown = { ...analysis, graph: { ...analysis.graph, ...graph } };
  const explained = cases.map(({ assumed }, at) => ({
    assumed: assumed.map(({ first, second }) => [rowOf(first), rowOf(second)] as const),
    steps: steps[at] ?? [],
  }));
  const [only = []] = steps;
  return {
    kind: mildest(steps.map((each) => kindOfCycle(each, graph, process))),
    ...witnessOf(analysis, rows),
    ...(steps.length === 1 ? explainCycle(shown, only) : explainCases(shown, rows, explained)),
  };
}

const suffixes = ['', '-process', '-realtime'] as const;

/**
 * The cases may end in different kinds of cycle. A level that forbids them all must forbid the mildest class under
 * the strongest order, so that combination names the anomaly.
 */
function mildest(kinds: readonly CycleKind[]): CycleKind {
  const parts = kinds.map(splitKind);
  const cycleClass = cycleClasses.findLast((each) => parts.some(([base]) => base === each)) ?? 'G2-item';
  const suffix = suffixes.findLast((each) => parts.some(([, own]) => own === each));
  return `${cycleClass}${suffix ?? ''}`;
}

const kindOfEdge: Readonly<Record<Exclude<Reason, 'order'>, number>> = {
  observed: wrEdge,
  overwritten: rwEdge,
  known: wwEdge,
  assumed: assumedEdge,
};

/** Converts dependencies to the graph edges that explanations use. */
class WitnessEdges {
  readonly process: Int32Array;
  private readonly kinds: number[] = [];
  private readonly micros: number[] = [];
  private readonly analysis: Analysis;
  private readonly whole: Footprints;

  constructor(analysis: Analysis, whole: Footprints) {
    this.analysis = analysis;
    this.whole = whole;
    this.process = whole.operations.process;
  }

  get graph(): { readonly kind: Uint8Array; readonly micro: Int32Array } {
    return { kind: Uint8Array.from(this.kinds), micro: Int32Array.from(this.micros) };
  }

  step({ from, to, because, key }: Dependency): Step {
    const [before = 0, after = 0] = [from, to].map((txn) => this.whole.row[txn]);
    if (because === 'order') return { from: before, to: after, edge: orderStep };
    this.kinds.push(kindOfEdge[because]);
    this.micros.push(this.lastWrite(because === 'observed' ? before : after, key));
    return { from: before, to: after, edge: this.kinds.length - 1 };
  }

  private lastWrite(txn: number, key: number): number {
    const { firstMicro, kind, key: keyOf } = this.analysis.txns;
    for (let micro = (firstMicro[txn + 1] ?? 0) - 1; micro >= (firstMicro[txn] ?? 0); micro--)
      if (kind[micro] !== readMicro && keyOf[micro] === key) return micro;
    return noMicro;
  }
}
