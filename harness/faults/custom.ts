/**
 * A fault defined by a user's test. Its code stays in the target; the schedule holds only its name and, in the
 * parameter `among`, its candidate nodes. No other module needs the definition.
 */
import type { Fault } from './fault.ts';
import { namedNodes, resolveTarget, targets } from './targets.ts';

export function customFault(name: string): Fault {
  return {
    name,
    meaning: 'defined by the test',
    // Like a pause, it counts as effective only if clients are active while it lasts.
    kind: 'pauses',
    evidence: { exempt: 'only its author knows what it does, so it counts once its `start` has succeeded' },
    simulated: 'never',
    plot: { color: 'gray', label: name },
    // Shorter than the gap between entries, because an entry that overlaps another on the same node does nothing.
    lasts: { min: 0.08, max: 0.35 },
    generate: () => ({}),
    effect: (params, view, prng) => {
      // An entry's own role replaces the one in the fault's definition.
      const among = 'role' in params ? undefined : params['among'];
      const candidates = namedNodes({ nodes: among ?? view.nodes }, view) ?? [];
      const named = namedNodes(params, view);
      const target = targets.find((one) => one === params['target']) ?? 'one';
      const leader = candidates.find((node) => node === view.leader) ?? null;
      const nodes = named ?? resolveTarget(target, { nodes: candidates, leader }, prng);
      if ('unavailable' in nodes) return nodes;
      return {
        custom: nodes.map((node) => ({ fault: name, node })),
        resolved: { target: named === null ? target : 'named', nodes },
      };
    },
  };
}
