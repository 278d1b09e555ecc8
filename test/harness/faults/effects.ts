/** What a fault does to a small cluster, for tests. */
import assert from 'node:assert/strict';
import type { ClusterView, Fault, FaultEffect } from '../../../harness/faults/fault.ts';
import { faultNamed } from '../../../harness/faults/index.ts';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import type { ScheduleEntry } from '../../../harness/contract/schedule.ts';

export function cluster(size: number, leader: number | null = 1): ClusterView {
  const nodes = Array.from({ length: size }, (_, index) => nodeId(index + 1));
  return { nodes, leader: leader === null ? null : nodeId(leader) };
}

export function fault(name: string): Fault {
  const found = faultNamed(name);
  assert(found);
  return found;
}

export function effectOf(
  name: string,
  params: ScheduleEntry['params'],
  view: ClusterView,
  seed = 1,
): FaultEffect {
  const effect = fault(name).effect(params, view, createPrng(seed));
  assert(!('unavailable' in effect));
  return effect;
}

/** The connected components, counting only links that are open in both directions. */
export function islands(links: readonly (readonly [NodeId, NodeId])[], nodes: readonly NodeId[]): NodeId[][] {
  const cut = new Set(links.map(([from, to]) => `${from}>${to}`));
  const hears = (a: NodeId, b: NodeId): boolean => !cut.has(`${a}>${b}`) && !cut.has(`${b}>${a}`);
  const left = new Set(nodes);
  const found: NodeId[][] = [];
  for (const node of left) {
    const island = [node];
    left.delete(node);
    for (const member of island)
      for (const other of [...left])
        if (hears(member, other)) {
          island.push(other);
          left.delete(other);
        }
    found.push(island);
  }
  return found;
}
