/** Turns the nodes' states into periods with one role and term, and finds the time without a leader. */
import type { NodeState, RaftState } from '../../harness/contract/trace.ts';
import { forNode, type Span } from '../../harness/faults/intervals.ts';
import type { Band } from '../data/bands.ts';
import { hits, isCrash } from '../story/relevantFault.ts';

export interface Period extends Span {
  /** `running` if the node reports a term but no role. */
  readonly role: NonNullable<RaftState['role']> | 'running' | 'down' | 'paused';
  readonly term: number | undefined;
}

/** The fault that keeps a node from running at this time. */
export function outageAt(
  bands: readonly Band[],
  node: string,
  timeNs: number,
): 'down' | 'paused' | undefined {
  const active = bands.filter(
    (band) => band.fromNs <= timeNs && timeNs < forNode(band, node).toNs && hits(band, node),
  );
  if (active.some(isCrash)) return 'down';
  return active.some(({ fault }) => fault === 'pause') ? 'paused' : undefined;
}

/** A state lasts until the next one, but not beyond a crash: after a restart, nothing is known until the next sample. */
export function periodsOf(
  node: string,
  states: readonly NodeState[],
  allBands: readonly Band[],
  endNs: number,
): readonly Period[] {
  const bands = allBands.filter((band) => hits(band, node)).map((band) => forNode(band, node));
  const edgesNs = new Set(bands.flatMap(({ fromNs, toNs }) => [fromNs, toNs]));
  const changes = [
    ...[...edgesNs].map((timeNs) => ({ timeNs, raft: undefined })),
    ...states.filter((one) => one.node === node),
  ].sort((a, b) => a.timeNs - b.timeNs);
  const periods: Period[] = [];
  let known: RaftState | undefined;
  let outage: ReturnType<typeof outageAt>;
  for (const [at, { timeNs, raft }] of changes.entries()) {
    const [fromNs, toNs] = [Math.max(0, timeNs), Math.min(endNs, changes[at + 1]?.timeNs ?? endNs)];
    if (edgesNs.has(timeNs)) outage = outageAt(bands, node, timeNs);
    known = outage === 'down' ? undefined : (raft ?? known);
    const role = outage ?? (known && (known.role ?? 'running'));
    if (role === undefined || toNs <= fromNs) continue;
    const term = outage === undefined ? known?.term : undefined;
    const last = periods.at(-1);
    if (last?.toNs === fromNs && last.role === role && last.term === term)
      periods[periods.length - 1] = { ...last, toNs };
    else periods.push({ fromNs, toNs, role, term });
  }
  return periods;
}

/** The spans in which every node is known not to act as leader. A node whose role is unknown might be the leader. */
export function leaderlessSpans(nodes: readonly (readonly Period[])[]): readonly Span[] {
  const edges = nodes
    .flat()
    .filter(({ role }) => role !== 'leader' && role !== 'running')
    .flatMap(({ fromNs, toNs }) => [
      { timeNs: fromNs, change: 1 },
      { timeNs: toNs, change: -1 },
    ])
    .sort((a, b) => a.timeNs - b.timeNs);
  const spans: Span[] = [];
  let others = 0;
  for (const [at, { timeNs, change }] of edges.entries()) {
    others += change;
    const toNs = edges[at + 1]?.timeNs ?? timeNs;
    if (others < nodes.length || toNs === timeNs) continue;
    const fromNs = spans.at(-1)?.toNs === timeNs ? spans.pop()?.fromNs : undefined;
    spans.push({ fromNs: fromNs ?? timeNs, toNs });
  }
  return spans;
}
