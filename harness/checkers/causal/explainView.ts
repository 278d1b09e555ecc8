/** Why what one session has seen makes no sense (WriteHBInitRead, CyclicHB), in sentences. */
import type { Groups } from '../graph/groups.ts';
import { none, type ReadsFrom } from '../readsFrom.ts';
import { partsBetween } from './explain.ts';
import { wayFrom, type Leap, type Way, type Web } from './paths.ts';
import { stationsOf, Explainer } from './explainer.ts';
import type { View } from './view.ts';
import type { Anomaly } from '../../contract/verdict.ts';

/** So many ways round a cycle are compared. */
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
  const web: Web = { readsFrom, readers, sees, edges };
  const explainer = new Explainer(readsFrom);
  if (contradiction.kind === 'future') {
    const { write, read } = contradiction;
    const explanation = `${explainer.chain([read, write])}: it read its own write before making it`;
    return [explainer.anomaly('CyclicHB', explanation, read)];
  }
  if (contradiction.kind === 'initial') {
    const { write, read } = contradiction;
    const way = wayFrom(web, write, read) ?? [];
    const steps = stepsFor(web, explainer, way);
    const end = `${waySentence(explainer, write, way, read)}, as if ${explainer.value(write)} had never been written`;
    return [explainer.anomaly('WriteHBInitRead', [...steps, end].join('; '), read)];
  }
  const cycle = cycleThrough(web, contradiction.write);
  const steps = stepsFor(web, explainer, cycle);
  const parts = partsBetween(cycle, ({ edge }) => edge !== none).filter(
    ({ leap, start }) => leap.from !== start,
  );
  const ways = parts.map(
    ({ leap, start, way }) => `but ${explainer.chain(stationsOf(start, way, leap.from))}`,
  );
  const whose = `no order of these writes explains what process ${explainer.process(edges.because.at(0) ?? 0)} read`;
  return [explainer.anomaly('CyclicHB', `${[...steps, ...ways].join('; ')}: ${whose}`, contradiction.write)];
}

/** The shortest cycle that leads through an edge to this write. */
function cycleThrough(web: Web, write: number): Way {
  const { edges } = web;
  let shortest: Way = [];
  let compared = 0;
  for (let edge = (edges?.length ?? 0) - 1; edge >= 0 && compared < comparedMax; edge--) {
    if (!edges || edges.after.at(edge) !== write) continue;
    const from = edges.before.at(edge) ?? 0;
    const way = wayFrom(web, write, from);
    compared++;
    if (way && (shortest.length === 0 || way.length + 1 < shortest.length))
      shortest = [...way, { from, to: write, edge }];
  }
  return shortest;
}

/** Why each edge of a way holds, what it rests on before it. */
function stepsFor(web: Web, explainer: Explainer, way: Way): string[] {
  const needed = new Map<number, Way>();
  const open = edgesIn(way);
  for (let edge = open.pop(); edge !== undefined && needed.size < stepsMax; edge = open.pop()) {
    if (needed.has(edge)) continue;
    const from = web.edges?.before.at(edge) ?? 0;
    const read = web.edges?.because.at(edge) ?? 0;
    // An edge rests on earlier ones only.
    const knowing = wayFrom({ ...web, edgesMax: edge }, from, read) ?? [];
    needed.set(edge, knowing);
    open.push(...edgesIn(knowing));
  }
  return [...needed]
    .sort(([a], [b]) => a - b)
    .map(([edge, knowing]) => {
      const from = web.edges?.before.at(edge) ?? 0;
      const to = web.edges?.after.at(edge) ?? 0;
      const read = web.edges?.because.at(edge) ?? 0;
      return `${waySentence(explainer, from, knowing, read)}, so it saw ${explainer.assignment(from)} before ${explainer.assignment(to)}`;
    });
}

function edgesIn(way: Way): number[] {
  return way.flatMap(({ edge }) => (edge === none ? [] : [edge]));
}

/** A way in words; what its edges rest on is told by steps before. */
function waySentence(explainer: Explainer, start: number, way: Way, goal: number): string {
  const first = way.findIndex(({ edge }) => edge !== none);
  if (first === -1) return explainer.chain(stationsOf(start, way, goal));
  const { from, to } = way[first] as Leap;
  const before =
    from === start
      ? ''
      : `${explainer.chain(stationsOf(start, way.slice(0, first), from))}, which came before ${explainer.value(to)}; `;
  const after = waySentence(explainer, to, way.slice(first + 1), goal);
  return `${before}${after}`;
}
