/** Why what one session has seen makes no sense (WriteHBInitRead, CyclicHB), in sentences. */
import type { Groups } from '../graph/groups.ts';
import { none, type ReadsFrom } from '../readsFrom.ts';
import { partsBetween } from './explain.ts';
import { shortestPath, type Hop, type Path, type CausalGraph } from './paths.ts';
import { operationsOnPath, Explainer } from './explainer.ts';
import type { View } from './view.ts';
import type { Anomaly } from '../../contract/verdict.ts';

/** So many paths round a cycle are compared. */
const comparedMax = 16;
/** So many steps of an argument are told. */
const stepsMax = 12;

export interface ViewToExplain {
  readonly readsFrom: ReadsFrom;
  readonly readers: Groups;
  readonly view: View;
  /** Whether it counts what other sessions have read (causal memory), or only what this one has (PRAM). */
  readonly countsOthersReads: boolean;
}

/** The contradiction of a view, with the steps that lead to it. */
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
  const whose = `no order of these writes explains what process ${explainer.process(edges.because.at(0) ?? 0)} read`;
  return [explainer.anomaly('CyclicHB', `${[...steps, ...paths].join('; ')}: ${whose}`, contradiction.write)];
}

/** The shortest cycle that leads through an edge to this write. */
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

/** Why each edge of a path holds, what it rests on before it. */
function stepsFor(graph: CausalGraph, explainer: Explainer, path: Path): string[] {
  const needed = new Map<number, Path>();
  const open = edgesIn(path);
  for (let edge = open.pop(); edge !== undefined && needed.size < stepsMax; edge = open.pop()) {
    if (needed.has(edge)) continue;
    const from = graph.edges?.before.at(edge) ?? 0;
    const read = graph.edges?.because.at(edge) ?? 0;
    // An edge rests on earlier ones only.
    const knowing = shortestPath({ ...graph, edgesMax: edge }, from, read) ?? [];
    needed.set(edge, knowing);
    open.push(...edgesIn(knowing));
  }
  return [...needed]
    .sort(([a], [b]) => a - b)
    .map(([edge, knowing]) => {
      const from = graph.edges?.before.at(edge) ?? 0;
      const to = graph.edges?.after.at(edge) ?? 0;
      const read = graph.edges?.because.at(edge) ?? 0;
      return `${pathSentence(explainer, from, knowing, read)}, so it saw ${explainer.assignment(from)} before ${explainer.assignment(to)}`;
    });
}

function edgesIn(path: Path): number[] {
  return path.flatMap(({ edge }) => (edge === none ? [] : [edge]));
}

/** A path in words; what its edges rest on is told by steps before. */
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
