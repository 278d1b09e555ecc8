/** Checks the released statuses of a run against the invariants of its model. */
import type { NodeId } from '../base/ids.ts';
import type { NodeModel } from '../../nodes/kernel/model.ts';
import type { Phrase } from '../contract/messages/index.ts';
import type { Roster } from '../contract/roster.ts';

function observersOf(
  { invariants }: NodeModel,
  nodes: readonly NodeId[],
): readonly {
  readonly name: string;
  readonly observe: ReturnType<NodeModel['invariants'][number]['observer']>;
}[] {
  return invariants.map((invariant) => ({ name: invariant.name, observe: invariant.observer(nodes) }));
}

/** Passes a released status to every invariant, and returns the first violation. Cost: O(change). */
export type InvariantWatch = (
  node: NodeId,
  incarnation: number,
  status: unknown,
) => { readonly name: string; readonly explanation: Phrase } | null;

/** Proxies in front of a cluster have their own invariants. */
export function watchInvariants(
  model: NodeModel,
  { nodes, fronts }: Pick<Roster, 'nodes' | 'fronts'>,
): InvariantWatch {
  const ofNodes = observersOf(model, nodes);
  const ofFronts = model.front === undefined ? [] : observersOf(model.front.model, nodes);
  return (node, incarnation, status) => {
    const released = { node, incarnation, status };
    for (const { name, observe } of fronts.includes(node) ? ofFronts : ofNodes) {
      const explanation = observe(released);
      if (explanation !== null) return { name, explanation };
    }
    return null;
  };
}

/** Removes the simulator's invariants, which inspect node state that clients cannot see. */
export function withoutInvariants(model: NodeModel): NodeModel {
  const { front, ...others } = model;
  return {
    ...others,
    invariants: [],
    ...(front && { front: { ...front, model: withoutInvariants(front.model) } }),
  };
}
