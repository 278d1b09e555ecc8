/** Explains the bad patterns of causal consistency and convergence, preferring the shortest witnesses. */
import { none, type ReadsFrom } from '../readsFrom.ts';
import type { Edges } from '../graph/edges.ts';
import type { Findings } from './findings.ts';
import type { Order } from './order.ts';
import { shortestPath, type Hop, type Path, type CausalGraph } from './paths.ts';
import { operationsOnPath, Explainer } from './explainer.ts';
import type { Anomaly } from '../../contract/verdict.ts';

/** Maximum number of violations of each kind to explain. */
export const explainedMax = 8;
/** Maximum number of candidate cycles to compare. */
const comparedMax = 16;

/** Reads and writes that depend on each other (CyclicCO). */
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

/** Reads of a value that was overwritten in their causal past (WriteCORead). */
export function explainOverwritten({ readsFrom, readers, overwritten }: Findings): Anomaly[] {
  const graph = { readsFrom, readers };
  return firstByRead(overwritten).map((edge) => {
    const later = overwritten.before.at(edge) ?? 0;
    const earlier = overwritten.after.at(edge) ?? 0;
    const read = overwritten.because.at(edge) ?? 0;
    const explainer = new Explainer(readsFrom);
    const overwriting = operationsOnPath(earlier, shortestPath(graph, earlier, later) ?? [], later);
    const toRead = operationsOnPath(later, shortestPath(graph, later, read) ?? [], read);
    const explanation = `${explainer.chain([...overwriting, ...toRead])}, although ${explainer.value(later)} had overwritten it`;
    return explainer.anomaly('WriteCORead', explanation, read);
  });
}

/** Reads that together imply a cyclic order of writes (CyclicCF). */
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

/** Splits a cycle at the hops that satisfy `isSplit`. Returns each such hop with the path that leads to it. */
export function partsBetween(
  cycle: Path,
  isSplit: (hop: Hop) => boolean,
): { readonly hop: Hop; readonly start: number; readonly path: Path }[] {
  const first = cycle.findIndex(isSplit);
  const rotated = [...cycle.slice(first + 1), ...cycle.slice(0, first + 1)];
  const parts: { hop: Hop; start: number; path: Path }[] = [];
  let start = cycle[first]?.to ?? none;
  let path: Hop[] = [];
  for (const hop of rotated) {
    if (!isSplit(hop)) path.push(hop);
    else {
      parts.push({ hop, start, path });
      start = hop.to;
      path = [];
    }
  }
  return parts;
}

/** The shortest cycle among the candidates, as a path followed by the hop that closes it. */
function shortestCycle(graph: CausalGraph, order: Order, edges: Edges | undefined): Path | undefined {
  let shortest: Path | undefined;
  for (const closing of cycleOfSessions(graph.readsFrom, order, edges).slice(0, comparedMax)) {
    const path = shortestPath(graph, closing.to, closing.from);
    if (path && (!shortest || path.length + 1 < shortest.length)) shortest = [...path, closing];
  }
  return shortest;
}

/** The hops of a cycle of sessions in which each session waits for the next. */
function cycleOfSessions(readsFrom: ReadsFrom, { reached }: Order, edges: Edges | undefined): Hop[] {
  const { sessionCount, sessionStart, session } = readsFrom;
  let at = 0;
  while (at < sessionCount && (reached[at] ?? 0) === (sessionStart[at + 1] ?? 0)) at++;
  if (at === sessionCount) return [];
  const blockingEdges = edges && unreachedEdges(readsFrom, reached, edges);
  const hops: Hop[] = [];
  const hopIndex = new Map<number, number>();
  while (!hopIndex.has(at)) {
    hopIndex.set(at, hops.length);
    const id = reached[at] ?? 0;
    const source = readsFrom.from[id] ?? none;
    const isSourceMissing = source >= 0 && source >= (reached[session[source] ?? 0] ?? 0);
    const edge = isSourceMissing ? none : (blockingEdges?.get(id) ?? none);
    const from = isSourceMissing ? source : (edges?.before.at(edge) ?? source);
    hops.push({ from, to: id, edge });
    at = session[from] ?? 0;
  }
  return hops.slice(hopIndex.get(at));
}

/** Maps the first unordered operation of each session to an incoming edge from another unordered operation. */
function unreachedEdges({ session }: ReadsFrom, reached: Int32Array, edges: Edges): Map<number, number> {
  const blockingEdges = new Map<number, number>();
  for (let edge = 0; edge < edges.length; edge++) {
    const before = edges.before.at(edge) ?? 0;
    const after = edges.after.at(edge) ?? 0;
    if (after === reached[session[after] ?? 0] && before >= (reached[session[before] ?? 0] ?? 0))
      blockingEdges.set(after, edge);
  }
  return blockingEdges;
}

/** The first `explainedMax` edges, with at most one per read. */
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
