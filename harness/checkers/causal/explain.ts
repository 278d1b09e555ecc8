/** The bad patterns of causal consistency and convergence in sentences, shortest ones first. */
import { none, type ReadsFrom } from '../readsFrom.ts';
import type { Edges } from '../graph/edges.ts';
import type { Findings } from './findings.ts';
import type { Order } from './order.ts';
import { shortestPath, type Hop, type Path, type CausalGraph } from './paths.ts';
import { operationsOnPath, Explainer } from './explainer.ts';
import type { Anomaly } from '../../contract/verdict.ts';

/** So many violations of a kind are explained. */
export const explainedMax = 8;
/** So many paths round a cycle are compared. */
const comparedMax = 16;

/** Reads and writes that wait for each other (CyclicCO). */
export function explainCyclicOrder({ readsFrom, readers, order }: Findings): Anomaly[] {
  const cycle = shortestCycle({ readsFrom, readers }, order, undefined);
  const closing = cycle?.at(-1);
  if (!cycle || !closing) return [];
  const explainer = new Explainer(readsFrom);
  const operations = operationsOnPath(closing.to, cycle.slice(0, -1), closing.from);
  const explanation = `${explainer.chain(operations)}, but process ${explainer.process(closing.to)} had already read that value, so these operations form a causal cycle`;
  return [explainer.anomaly('CyclicCO', explanation)];
}

/** Reads of the initial value that depend on a write of their key (WriteCOInitRead). */
export function explainInitialReads({ readsFrom, readers, initial }: Findings): Anomaly[] {
  return firstByRead(initial).map((edge) => {
    const write = initial.before.at(edge) ?? 0;
    const read = initial.because.at(edge) ?? 0;
    const explainer = new Explainer(readsFrom);
    const path = shortestPath({ readsFrom, readers }, write, read) ?? [];
    const explanation = `${explainer.chain(operationsOnPath(write, path, read))}, as if ${explainer.value(write)} had never been written`;
    return explainer.anomaly('WriteCOInitRead', explanation, read);
  });
}

/** Reads of what they know to be overwritten (WriteCORead). */
export function explainOverwritten({ readsFrom, readers, overwritten }: Findings): Anomaly[] {
  const graph = { readsFrom, readers };
  return firstByRead(overwritten).map((edge) => {
    const later = overwritten.before.at(edge) ?? 0;
    const earlier = overwritten.after.at(edge) ?? 0;
    const read = overwritten.because.at(edge) ?? 0;
    const explainer = new Explainer(readsFrom);
    const overwriting = operationsOnPath(earlier, shortestPath(graph, earlier, later) ?? [], later);
    const knowing = operationsOnPath(later, shortestPath(graph, later, read) ?? [], read);
    const explanation = `${explainer.chain([...overwriting, ...knowing])}, although ${explainer.value(later)} had overwritten it`;
    return explainer.anomaly('WriteCORead', explanation, read);
  });
}

/** Reads from which follows that writes come before each other (CyclicCF). */
export function explainCyclicConflicts({
  readsFrom,
  readers,
  conflicts,
  conflictOrder,
}: Findings): Anomaly[] {
  const graph = { readsFrom, readers, edges: conflicts };
  const cycle = shortestCycle(graph, conflictOrder, conflicts);
  if (!cycle) return [];
  const explainer = new Explainer(readsFrom);
  const sentences = partsBetween(cycle, ({ edge }) => edge !== none).map(({ hop, start, path }) => {
    const then = hop.from === start ? '' : ` ${reasonOf(explainer, start, path, hop.from)};`;
    return `${then} ${conflictSentence(graph, explainer, hop)}`.trim();
  });
  const explanation = `${sentences.join('; ')}: no single order of the writes explains what every session read`;
  return [explainer.anomaly('CyclicCF', explanation)];
}

function reasonOf(explainer: Explainer, start: number, path: Path, goal: number): string {
  return `${explainer.chain(operationsOnPath(start, path, goal))}, so ${explainer.assignment(start)} precedes ${explainer.assignment(goal)}`;
}

function conflictSentence(
  { readsFrom, readers, edges }: CausalGraph,
  explainer: Explainer,
  { edge, from, to }: Hop,
): string {
  const read = edges?.because.at(edge) ?? 0;
  const path = shortestPath({ readsFrom, readers }, from, read) ?? [];
  return `${explainer.chain(operationsOnPath(from, path, read))}, so ${explainer.assignment(from)} precedes ${explainer.assignment(to)}`;
}

/** What stands between the hops of a kind, once round the cycle: each such hop with the path that leads to it. */
export function partsBetween(
  cycle: Path,
  isMeant: (hop: Hop) => boolean,
): { readonly hop: Hop; readonly start: number; readonly path: Path }[] {
  const first = cycle.findIndex(isMeant);
  const turned = [...cycle.slice(first + 1), ...cycle.slice(0, first + 1)];
  const parts: { hop: Hop; start: number; path: Path }[] = [];
  let start = cycle[first]?.to ?? none;
  let path: Hop[] = [];
  for (const hop of turned) {
    if (!isMeant(hop)) path.push(hop);
    else {
      parts.push({ hop, start, path });
      start = hop.to;
      path = [];
    }
  }
  return parts;
}

/** A cycle of as few hops as can be found: a path, and the hop that leads back to where it began. */
function shortestCycle(graph: CausalGraph, order: Order, edges: Edges | undefined): Path | undefined {
  let shortest: Path | undefined;
  for (const closing of cycleOfSessions(graph.readsFrom, order, edges).slice(0, comparedMax)) {
    const path = shortestPath(graph, closing.to, closing.from);
    if (path && (!shortest || path.length + 1 < shortest.length)) shortest = [...path, closing];
  }
  return shortest;
}

/** The hops of a cycle of sessions, each of which waits for the next one. */
function cycleOfSessions(readsFrom: ReadsFrom, { reached }: Order, edges: Edges | undefined): Hop[] {
  const { sessionCount, sessionStart, session } = readsFrom;
  let at = 0;
  while (at < sessionCount && (reached[at] ?? 0) === (sessionStart[at + 1] ?? 0)) at++;
  if (at === sessionCount) return [];
  const awaited = edges && unreachedEdges(readsFrom, reached, edges);
  const hops: Hop[] = [];
  const place = new Map<number, number>();
  while (!place.has(at)) {
    place.set(at, hops.length);
    const id = reached[at] ?? 0;
    const source = readsFrom.from[id] ?? none;
    const isSourceMissing = source >= 0 && source >= (reached[session[source] ?? 0] ?? 0);
    const edge = isSourceMissing ? none : (awaited?.get(id) ?? none);
    const from = isSourceMissing ? source : (edges?.before.at(edge) ?? source);
    hops.push({ from, to: id, edge });
    at = session[from] ?? 0;
  }
  return hops.slice(place.get(at));
}

/** By operation: an edge that leads to it from where the order has not reached. */
function unreachedEdges({ session }: ReadsFrom, reached: Int32Array, edges: Edges): Map<number, number> {
  const awaited = new Map<number, number>();
  for (let edge = 0; edge < edges.length; edge++) {
    const before = edges.before.at(edge) ?? 0;
    const after = edges.after.at(edge) ?? 0;
    if (after === reached[session[after] ?? 0] && before >= (reached[session[before] ?? 0] ?? 0))
      awaited.set(after, edge);
  }
  return awaited;
}

/** The first edges, one a read. */
function firstByRead(edges: Edges): number[] {
  const seen = new Set<number>();
  const found: number[] = [];
  for (let edge = 0; edge < edges.length && found.length < explainedMax; edge++) {
    const read = edges.because.at(edge) ?? 0;
    if (seen.has(read)) continue;
    seen.add(read);
    found.push(edge);
  }
  return found;
}
