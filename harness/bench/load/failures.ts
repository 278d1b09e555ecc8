/** Injects one failure during a load, using the same nemesis as all other faults (harness/faults). */
import type { NodeId } from '../../base/ids.ts';
import type { FailureResults } from '../../contract/bench.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import { isLeaderless, type SystemDescription } from '../../contract/systemDescription.ts';
import { Nemesis } from '../../faults/nemesis.ts';

/** The failures that apply to a system. Two nodes have no minority, and a leaderless system has no leader to kill. */
export function possibleFailures({
  description,
}: {
  readonly description: SystemDescription;
}): readonly FailureResults['failure'][] {
  const { nodes, isProxied } = description.roster;
  // Proxies hide which node is the leader.
  const hasLeader = !isLeaderless(description) && !isProxied;
  return [
    ...(nodes.length > 1 ? (['node-down'] as const) : []),
    ...(nodes.length > 2 ? (['minority-cut'] as const) : []),
    ...(hasLeader ? (['leader-killed'] as const) : []),
  ];
}

/**
 * A nemesis that injects a failure into the nodes `targets`. Start it with `advance(0, null)` and end it with `heal()`.
 */
export function nemesisOf(
  failure: FailureResults['failure'],
  nodes: readonly NodeId[],
  targets: readonly NodeId[],
): Nemesis {
  const entry: ScheduleEntry = {
    id: 0,
    fault: failure === 'minority-cut' ? 'partition' : 'kill',
    atMs: 0,
    // Lasts until `heal()`.
    durationMs: Number.MAX_SAFE_INTEGER,
    // As on a real network, isolated nodes receive nothing, and messages in flight arrive late.
    params: failure === 'minority-cut' ? { nodes: targets, mode: 'hold' } : { nodes: targets },
    seed: failure,
  };
  return new Nemesis({ nodes, schedule: targets.length === 0 ? [] : [entry] });
}

/**
 * Only `leader-killed` affects the leader, so that each failure measures one effect. The choice is not random, because
 * nodes differ in their regions and keys, and the result must not depend on the seed.
 */
export function targetNodes(
  failure: FailureResults['failure'],
  nodes: readonly NodeId[],
  leader: NodeId | null,
): readonly NodeId[] {
  if (failure === 'leader-killed') return leader === null ? [] : [leader];
  const others = nodes.filter((node) => node !== leader);
  return others.slice(0, failure === 'node-down' ? 1 : Math.floor((nodes.length - 1) / 2));
}
