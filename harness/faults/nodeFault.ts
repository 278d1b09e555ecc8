/** Code shared by `kill`, `stop` and `pause`, which target whole nodes and differ only in what they do to them. */
import type { NodeId } from '../base/ids.ts';
import type { Fault, FaultEffect } from './fault.ts';
import { choiceOf, namedNodes, pickWeighted, resolveTarget, targets, type Target } from './targets.ts';

/** Defines a node fault. Targets are chosen at random with the given weights. */
export function nodeFault(
  description: Pick<Fault, 'name' | 'meaning' | 'kind' | 'evidence' | 'simulated' | 'plot' | 'lasts'> & {
    readonly weights: Readonly<Record<Target, number>>;
    readonly take: (nodes: readonly NodeId[]) => Pick<FaultEffect, 'down' | 'paused'>;
  },
): Fault {
  const { weights, take, ...fault } = description;
  return {
    ...fault,
    generate: (prng, { aim }) => ({ target: aim ?? pickWeighted(prng, weights) }),
    effect: (params, view, prng) => {
      const named = namedNodes(params, view);
      if (named !== null) return { resolved: { target: 'named', nodes: named }, ...take(named) };
      const target = choiceOf(params, 'target', targets);
      const nodes = resolveTarget(target, view, prng);
      return 'unavailable' in nodes ? nodes : { resolved: { target, nodes }, ...take(nodes) };
    },
  };
}
