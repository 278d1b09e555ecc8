/** What each process of a reference cluster runs: the model, or its front. */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Roster } from '../../harness/contract/roster.ts';
import type { NodeModel } from './model.ts';
import type { OptionValues } from '../../harness/contract/system.ts';
import { journalBugs } from './bugs.ts';

/** The configuration of one process in a cluster. */
export interface ProcessConfig {
  readonly model: NodeModel;
  readonly options: OptionValues;
  /** Null unless the planted bug belongs to this process's model. */
  readonly bug: string | null;
  /** Its initial peers. */
  readonly peers: readonly NodeId[];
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

/** Without those that need a failing disk, which no directed test, built-in rubric or lesson has. */
export function protocolBugs(model: NodeModel): NodeModel['bugs'] {
  return plantableBugs(model).filter(({ name }) => !Object.values<string>(journalBugs).includes(name));
}
