/**
 * Checks coherence (sequential consistency of each key alone) in linear time, for values that are written once.
 * Session order induces an order on the blocks of values. A key's operations can be ordered if and only if that order
 * is acyclic, no block precedes the initial value, no two cas operations matched the same value, and no session moves
 * backwards within a block.
 */
import { Digraph } from '../graph/cycles.ts';
import { Edges } from '../graph/edges.ts';
import { Explainer } from '../causal/explainer.ts';
import { none, readsNothing, type ReadsFrom } from '../readsFrom.ts';
import { Blocks } from './blocks.ts';
import type { Anomaly } from '../../contract/verdict.ts';

/** Maximum number of violations to explain. */
const explainedMax = 8;
const kind = 'non-coherent';

/** Finds the coherence violations. Requires that co is acyclic. O(operations). */
export function coherenceViolations(readsFrom: ReadsFrom): Anomaly[] {
  const blocks = new Blocks(readsFrom);
  const forked = blocks.forks.slice(0, explainedMax).map(([first, second]) => {
    const explainer = new Explainer(readsFrom);
    return explainer.anomaly(
      kind,
      `${explainer.act(first)}; ${explainer.act(second)}: both replaced ${explainer.seen(first)}, although the key held that value only once`,
      first,
    );
  });
  if (forked.length > 0) return forked;
  const { backward, between } = stepsOf(readsFrom, blocks);
  const violations = backward
    .slice(0, explainedMax)
    .map(([id, next]) => explainBackward(readsFrom, blocks, id, next));
  return violations.length > 0 ? violations : cyclesAmong(readsFrom, blocks, between);
}

interface Steps {
  /** Pairs of consecutive operations by one session on one key whose order is impossible. */
  readonly backward: readonly (readonly [id: number, next: number])[];
  /** Edges between block heads, each labelled with the later of the two operations. */
  readonly between: Edges;
}

/** Examines each pair of consecutive operations by one session on one key. */
function stepsOf({ length, session, key, keyCount, from, writes }: ReadsFrom, blocks: Blocks): Steps {
  const last = new Int32Array(keyCount).fill(none);
  const backward: [number, number][] = [];
  const between = new Edges();
  for (let id = 0; id < length; id++) {
    const before = last[key[id] ?? 0] ?? none;
    last[key[id] ?? 0] = id;
    if (before === none || session[before] !== session[id]) continue;
    const left = blocks.resultNode(before);
    const isBlind = writes[id] === 1 && from[id] === readsNothing;
    const found = isBlind ? id : blocks.seenNode(id);
    if (blocks.head[left] !== blocks.head[found]) {
      if (blocks.isInitial(blocks.head[found] ?? none)) backward.push([before, id]);
      else between.add(blocks.head[left] ?? 0, blocks.head[found] ?? 0, id);
    } else if ((blocks.place[left] ?? 0) > (blocks.place[found] ?? 0)) backward.push([before, id]);
  }
  return { backward, between };
}

function explainBackward(readsFrom: ReadsFrom, blocks: Blocks, id: number, next: number): Anomaly {
  const explainer = new Explainer(readsFrom);
  const left = blocks.resultNode(id);
  const found = blocks.seenNode(next);
  if (blocks.head[left] !== blocks.head[found]) {
    const changes = blocks.changesBetween(blocks.head[found] ?? 0, found).map((cas) => explainer.act(cas));
    const derivation = changes.length === 0 ? '' : `; ${changes.join('; ')}`;
    return explainer.anomaly(
      kind,
      `${explainer.chain([id, next])}${derivation}: the initial value cannot reappear after a write`,
      next,
    );
  }
  const changes = blocks.changesBetween(found, left).map((cas) => explainer.act(cas));
  return explainer.anomaly(
    kind,
    `${explainer.chain([id, next])}, but ${changes.join('; ')}: ${explainer.seen(next)} had already been overwritten`,
    next,
  );
}

/** Reports one cycle of blocks per affected key, up to `explainedMax`. */
function cyclesAmong(readsFrom: ReadsFrom, blocks: Blocks, between: Edges): Anomaly[] {
  const cycles = new Digraph(between, readsFrom.length + readsFrom.keyCount);
  const keys = new Set<number>();
  const anomalies: Anomaly[] = [];
  for (const node of cycles.unordered) {
    const key = blocks.isInitial(node) ? node - readsFrom.length : (readsFrom.key[node] ?? 0);
    if (keys.has(key)) continue;
    keys.add(key);
    anomalies.push(explainCycle(readsFrom, blocks, between, cycles.cycleReaching(node)));
    if (anomalies.length === explainedMax) break;
  }
  return anomalies;
}

function explainCycle(
  readsFrom: ReadsFrom,
  blocks: Blocks,
  between: Edges,
  cycle: readonly number[],
): Anomaly {
  const explainer = new Explainer(readsFrom);
  const laterOf = (edge: number): number => between.because.at(edge) ?? 0;
  const parts = cycle.map((edge, at) => {
    const later = laterOf(edge);
    const next = laterOf(cycle[(at + 1) % cycle.length] ?? 0);
    const found = readsFrom.from[later] === readsNothing ? later : blocks.seenNode(later);
    const left = blocks.resultNode(previousOnKey(readsFrom, next));
    const [low, high] =
      (blocks.place[found] ?? 0) <= (blocks.place[left] ?? 0) ? [found, left] : [left, found];
    const changes = blocks.changesBetween(low, high).map((cas) => `; ${explainer.act(cas)}`);
    return `${explainer.chain([previousOnKey(readsFrom, later), later])}${changes.join('')}`;
  });
  const first = laterOf(cycle[0] ?? 0);
  return explainer.anomaly(
    kind,
    `${parts.join('; ')}: no order of the values of ${explainer.key(first)} explains all of these`,
    first,
  );
}

/** The previous operation on the same key in the same session. */
function previousOnKey({ key }: ReadsFrom, id: number): number {
  let before = id - 1;
  while (key[before] !== key[id]) before--;
  return before;
}
