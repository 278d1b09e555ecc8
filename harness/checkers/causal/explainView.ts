/** Explains a contradiction in one session's view (WriteHBInitRead, CyclicHB). */
import type { Groups } from '../graph/groups.ts';
import { none, type ReadsFrom } from '../readsFrom.ts';
import { partsBetween } from './explain.ts';
import { shortestPath, type Hop, type Path, type CausalGraph } from './paths.ts';
import { operationsOnPath, Explainer } from './explainer.ts';
import type { View } from './view.ts';
import type { Anomaly } from '../../contract/verdict.ts';

/** Maximum number of candidate cycles to compare. */
const comparedMax = 16;
/** Maximum number of inference steps in an explanation. */
const stepsMax = 12;

export interface ViewToExplain {
  readonly readsFrom: ReadsFrom;
  readonly readers: Groups;
  readonly view: View;
  /** Whether the reads of other sessions count (causal memory), or only this session's reads (PRAM). */
  readonly countsOthersReads: boolean;
}

/** Explains the view's contradiction, if it has one, with the steps that lead to it. */
export function explainView({ readsFrom, readers, view, countsOthersReads }: ViewToExplain): Anomaly[] {
  const { contradiction, edges, session } = view;
  if (!contradiction) return [];
  const sees = (read: number): boolean => countsOthersReads || readsFrom.session[read] === session;
  const graph: CausalGraph = { readsFrom, readers, sees, edges };
  const explainer = new Explainer(readsFrom);
  if (contradiction.kind === 'future') {
    const { write, read } = contradiction;
    const explanation = `${explainer.chain([read, write])}: it read its own write before making it`;
    return [explainer.anomaly('CyclicHB', explanation, read)];
  }
  if (contradiction.kind === 'initial') {
    const { write, read } = contradiction;
    const path = shortestPath(graph, write, read) ?? [];
    const steps = stepsFor(graph, explainer, path);
    const end = `${pathSentence(explainer, write, path, read)}, as if ${explainer.value(write)} had never been written`;
    return [explainer.anomaly('WriteHBInitRead', [...steps, end].join('; '), read)];
  }
  const cycle = cycleThrough(graph, contradiction.write);
  const steps = stepsFor(graph, explainer, cycle);
  const parts = partsBetween(cycle, ({ edge }) => edge !== none).filter(
    ({ hop, start }) => hop.from !== start,
  );
  const paths = parts.map(
    ({ hop, start, path }) => `but ${explainer.chain(operationsOnPath(start, path, hop.from))}`,
  );
  const conclusion = `no order of these writes explains what process ${explainer.process(edges.because.at(0) ?? 0)} read`;
  return [
    explainer.anomaly('CyclicHB', `${[...steps, ...paths].join('; ')}: ${conclusion}`, contradiction.write),
  ];
}

/** The shortest cycle through an edge into `write`. */
function cycleThrough(graph: CausalGraph, write: number): Path {
  const { edges } = graph;
  let shortest: Path = [];
  let compared = 0;
  for (let edge = (edges?.length ?? 0) - 1; edge >= 0 && compared < comparedMax; edge--) {
    if (!edges || edges.after.at(edge) !== write) continue;
    const from = edges.before.at(edge) ?? 0;
    const path = shortestPath(graph, write, from);
    compared++;
    if (path && (shortest.length === 0 || path.length + 1 < shortest.length))
      shortest = [...path, { from, to: write, edge }];
  }
  return shortest;
}

/** Justifies each edge of a path. An edge's premises are listed before the edge itself. */
function stepsFor(graph: CausalGraph, explainer: Explainer, path: Path): string[] {
  const needed = new Map<number, Path>();
  const open = edgesIn(path);
  for (let edge = open.pop(); edge !== undefined && needed.size < stepsMax; edge = open.pop()) {
    if (needed.has(edge)) continue;
    const from = graph.edges?.before.at(edge) ?? 0;
    const read = graph.edges?.because.at(edge) ?? 0;
    // An edge is derived only from earlier edges.
    const premises = shortestPath({ ...graph, edgesMax: edge }, from, read) ?? [];
    needed.set(edge, premises);
    open.push(...edgesIn(premises));
  }
  return [...needed]
    .sort(([a], [b]) => a - b)
    .map(([edge, premises]) => {
      const from = graph.edges?.before.at(edge) ?? 0;
      const to = graph.edges?.after.at(edge) ?? 0;
      const read = graph.edges?.because.at(edge) ?? 0;
      return `${pathSentence(explainer, from, premises, read)}, so it saw ${explainer.assignment(from)} before ${explainer.assignment(to)}`;
    });
}

function edgesIn(path: Path): number[] {
  return path.flatMap(({ edge }) => (edge === none ? [] : [edge]));
}

/** Describes a path. Its edges have already been justified by earlier steps. */
function pathSentence(explainer: Explainer, start: number, path: Path, goal: number): string {
  const first = path.findIndex(({ edge }) => edge !== none);
  if (first === -1) return explainer.chain(operationsOnPath(start, path, goal));
  const { from, to } = path[first] as Hop;
  const before =
    from === start
      ? ''
      : `${explainer.chain(operationsOnPath(start, path.slice(0, first), from))}, which came before ${explainer.value(to)}; `;
  const after = pathSentence(explainer, to, path.slice(first + 1), goal);
  return `${before}${after}`;
}
