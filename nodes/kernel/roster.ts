/**
 * The processes of a cluster: the model's nodes, n1 to nN, followed by any front processes (proxies) that its options
 * enable. All runtimes use this to lay out a cluster and to find the nodes that clients connect to.
 */
import { nodeId, type NodeId } from './ids.ts';
import type { NodeModel, OptionValues, System } from './model.ts';

export interface Roster {
  readonly nodes: readonly NodeId[];
  readonly fronts: readonly NodeId[];
  /** Nodes and fronts: the possible targets of faults. */
  readonly all: readonly NodeId[];
  /** The processes that clients connect to. */
  readonly entrances: readonly NodeId[];
}

/** The configuration of one process in a cluster. */
export interface ProcessConfig {
  readonly model: NodeModel;
  readonly options: OptionValues;
  /** Null unless the planted bug belongs to this process's model. */
  readonly bug: string | null;
  /** Its initial peers. */
  readonly peers: readonly NodeId[];
}

/** The roster of a cluster with `nodeCount` nodes of the model. */
export function rosterOf(
  { front, firstNumber = 1 }: Pick<System, 'front' | 'firstNumber'>,
  options: OptionValues,
  nodeCount: number,
): Roster {
  const numbered = (count: number, after: number): readonly NodeId[] =>
    Array.from({ length: count }, (_, at) => nodeId(firstNumber + after + at));
  const nodes = numbered(nodeCount, 0);
  const fronts = numbered(front?.of(options)?.count ?? 0, nodeCount);
  return { nodes, fronts, all: [...nodes, ...fronts], entrances: fronts.length > 0 ? fronts : nodes };
}

/** The configuration of `node`. A node that joins later is not in the roster, and starts without peers. */
export function processConfigOf(
  model: NodeModel,
  { options, bug }: { readonly options: OptionValues; readonly bug: string | null },
  { nodes, fronts }: Roster,
  node: NodeId,
): ProcessConfig {
  const planted = ({ bugs }: NodeModel): string | null =>
    bugs.some(({ name }) => name === bug) ? bug : null;
  const setup = fronts.includes(node) ? model.front?.of(options) : null;
  if (model.front !== undefined && setup)
    return {
      model: model.front.model,
      options: setup.options,
      bug: planted(model.front.model),
      peers: nodes,
    };
  const peers = nodes.includes(node) ? nodes.filter((other) => other !== node) : [];
  return { model, options, bug: model.front === undefined ? bug : planted(model), peers };
}

/** The bugs that can be planted in a cluster of this model, including those of its front. */
export function plantableBugs({ bugs, front }: NodeModel): NodeModel['bugs'] {
  return [...bugs, ...(front?.model.bugs ?? [])];
}
