/** Explains a cycle of operations in which each must precede the next. */
import type { AnomalyKind } from '../../contract/messages/anomalyKinds.ts';
import type { Digraph } from '../graph/cycles.ts';
import { act, action, element, type Finding } from './finding.ts';
import type { Lists } from './lists.ts';

/** Why one operation precedes another. */
export const reasons = {
  /** They belong to the same process. */
  session: 0,
  /** The read saw the append. */
  saw: 1,
  /** The read did not see the append. */
  missed: 2,
  /** A list shows the elements in this order. */
  listOrder: 3,
} as const;

/**
 * Builds a finding from a short cycle in the graph. Auxiliary nodes, numbered after those of the history, are
 * omitted.
 */
export function findingOfCycle(lists: Lists, graph: Digraph, kind: AnomalyKind): Finding {
  const { before, because } = graph.edges;
  const steps = graph
    .firstCycle()
    .map((edge) => ({ node: before.at(edge) ?? 0, reason: because.at(edge) ?? 0 }))
    .filter(({ node }) => node < lists.length);
  const nodes = steps.map(({ node }) => node);
  const clauses = steps.map(({ node, reason }, at) => {
    const next = nodes[(at + 1) % nodes.length] ?? node;
    return clause(lists, node, next, reason);
  });
  return { kind, nodes, sentence: `${clauses.join('; ')}: these operations form a cycle` };
}

function clause(lists: Lists, node: number, next: number, reason: number): string {
  switch (reason) {
    case reasons.session:
      return `${act(lists, node)}, then ${action(lists, next)}`;
    case reasons.saw:
      return `${act(lists, node)}, and ${act(lists, next)}, which includes it`;
    case reasons.missed:
      return `${act(lists, node)}, which is missing ${element(lists, next)}, so the read happened before ${act(lists, next)}`;
    default:
      return `${element(lists, node)} precedes ${element(lists, next)} in a list, so ${act(lists, node)} before ${act(lists, next)}`;
  }
}
