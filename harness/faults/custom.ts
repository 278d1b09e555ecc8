/**
 * A fault that a user's test defines. Its code stays with the target, and the schedule holds only its name and, in the
 * parameter `among`, the nodes that it may hit. So nothing else needs to know the definition.
 */
import type { Fault } from './fault.ts';
import { namedNodes } from './targets.ts';

export function customFault(name: string): Fault {
  return {
    name,
    meaning: 'defined by the test',
    // Like a pause, it counts as effective only if clients are active while it lasts.
    kind: 'pauses',
    simulated: 'never',
    plot: { color: 'gray', label: name },
    // Shorter than the gap between entries, because an entry that overlaps another on the same node does nothing.
    lasts: { min: 0.08, max: 0.35 },
    draw: () => ({}),
    effect: (params, view, prng) => {
      const candidates = namedNodes({ nodes: params['among'] ?? view.nodes }, view) ?? [];
      const named = namedNodes(params, view);
      const nodes = named ?? [prng.pick(candidates)];
      return {
        custom: nodes.map((node) => ({ fault: name, node })),
        resolved: { target: named === null ? 'one' : 'named', nodes },
      };
    },
  };
}
