/** Directed tests and searches name nodes by number, from 1. An *order* lists the nodes that the numbers stand for, each once. */
import type { Group } from './directedTest.ts';

/** The other nodes keep their order. */
export function withFirst<Node>(first: Node, order: readonly Node[]): readonly Node[] {
  return [first, ...order.filter((node) => node !== first)];
}

/** Leaves out the numbers that the cluster is too small for. */
function nodesOf<Node>(group: Group, order: readonly Node[]): readonly Node[] {
  if (typeof group === 'string') return order.slice(group === 'all' ? 0 : 1);
  return group.flatMap((number) => order[number - 1] ?? []);
}

/** The parameters of a fault that list nodes. Undefined if the cluster has none of a list's nodes, so that the fault is skipped. */
export function nodeListsOf<Node>(
  { nodes, from, to }: Partial<Record<'nodes' | 'from' | 'to', Group | undefined>>,
  order: readonly Node[],
): Partial<Record<'nodes' | 'from' | 'to', readonly Node[]>> | undefined {
  const lists = {
    ...(nodes && { nodes: nodesOf(nodes, order) }),
    ...(from && { from: nodesOf(from, order) }),
    ...(to && { to: nodesOf(to, order) }),
  };
  return Object.values(lists).some(({ length }) => length === 0) ? undefined : lists;
}
