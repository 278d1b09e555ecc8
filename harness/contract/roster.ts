/**
 * The processes of a cluster: the model's nodes, n1 to nN, followed by any front processes (proxies) that its options
 * enable. All runtimes use this to lay out a cluster and to find the nodes that clients connect to.
 */
import { nodeId, type NodeId } from '../base/ids.ts';
import type { OptionValues, System } from './system.ts';

/** The nodes of each role. */
export type Roles = Readonly<Record<string, readonly NodeId[]>>;

export interface Roster {
  readonly nodes: readonly NodeId[];
  readonly fronts: readonly NodeId[];
  /** Nodes and fronts: the possible targets of faults. */
  readonly all: readonly NodeId[];
  /** The processes that clients connect to. */
  readonly entrances: readonly NodeId[];
  /** Whether those are the fronts. */
  readonly isProxied: boolean;
  /** Unless the system names its own: `nodes`, and `proxy` if there are fronts. */
  readonly roles: Roles;
}

/** The roster of a cluster with `nodeCount` nodes of the model. */
export function rosterOf(
  {
    front,
    firstNumber = 1,
    rolesAt,
    servesAtFirst,
  }: Pick<System, 'front' | 'firstNumber' | 'rolesAt' | 'servesAtFirst'>,
  options: OptionValues,
  nodeCount: number,
): Roster {
  const numbered = (count: number, after: number): readonly NodeId[] =>
    Array.from({ length: count }, (_, at) => nodeId(firstNumber + after + at));
  const nodes = numbered(nodeCount, 0);
  const fronts = numbered(front?.of(options)?.count ?? 0, nodeCount);
  const roles = rolesAt?.(nodeCount) ?? { nodes, ...(fronts.length > 0 && { proxy: fronts }) };
  const isProxied = fronts.length > 0 && front?.isBypassed !== true;
  return {
    nodes,
    fronts,
    roles,
    isProxied,
    all: [...nodes, ...fronts],
    entrances: isProxied ? fronts : servesAtFirst ? nodes.slice(0, 1) : nodes,
  };
}
