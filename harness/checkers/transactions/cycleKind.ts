/** Classifies a cycle by the kinds of its edges. */
import { meetingEdge, rwEdge, wrEdge, type Graph } from './edges.ts';
import type { CycleClass, CycleKind, OrderSuffix } from './findings.ts';
import { orderStep, type Step } from './shortestCycle.ts';

export function kindOfCycle(
  steps: readonly Step[],
  graph: Pick<Graph, 'kind'>,
  process: Int32Array,
): CycleKind {
  let kinds = 0;
  let suffix: OrderSuffix = '';
  const isRw = steps.map(
    ({ edge }) => edge !== orderStep && ((graph.kind[edge] ?? 0) & (rwEdge | meetingEdge)) !== 0,
  );
  for (const { from, to, edge } of steps) {
    if (edge !== orderStep) kinds |= graph.kind[edge] ?? 0;
    else if (process[from] !== process[to]) suffix = '-realtime';
    else if (suffix === '') suffix = '-process';
  }
  return `${classOf(kinds, isRw)}${suffix}`;
}

function classOf(kinds: number, isRw: readonly boolean[]): CycleClass {
  const count = isRw.filter((flag) => flag).length;
  if (count === 0) return (kinds & wrEdge) === 0 ? 'G0' : 'G1c';
  if (count === 1) return 'G-single';
  const isAdjacent = isRw.some((flag, at) => flag && isRw[(at + 1) % isRw.length]);
  return isAdjacent ? 'G2-item' : 'G-nonadjacent';
}
