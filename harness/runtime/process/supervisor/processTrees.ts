/** Follows the trees of a few processes, without reading every process of the machine each time. */
import { processIds, stateOf, type ProcessState } from '../../platform.ts';
import { processTreeOf } from './processGroup.ts';

export interface ProcessTable {
  readonly processIds: () => readonly number[];
  readonly stateOf: (id: number) => ProcessState | null;
  /** With this, a tree also has the daemons that carry its root's mark. */
  readonly markOf?: (id: number) => string | undefined;
}

/** A stranger's id may pass to a descendant between two readings, so every so often all processes are read. */
export const readingsPerCensus = 25;

export class ProcessTrees {
  private readonly table: ProcessTable;
  /** The processes that are known to be in no tree. They cannot join one, since only an ancestor adopts an orphan. */
  private strangers = new Set<number>();
  private readings = 0;

  constructor(table: ProcessTable = { processIds, stateOf }) {
    this.table = table;
  }

  /** Each root with its descendants. Linux only. */
  read(roots: readonly number[]): (readonly ProcessState[])[] {
    const isCensus = this.readings++ % readingsPerCensus === 0 || roots.some((id) => this.strangers.has(id));
    const ids = this.table.processIds();
    const strangers = new Set(isCensus ? [] : ids.filter((id) => this.strangers.has(id)));
    const others = ids.filter((id) => !strangers.has(id)).flatMap((id) => this.table.stateOf(id) ?? []);
    const marks = new Map(others.map(({ id }) => [id, this.table.markOf?.(id)]));
    const marked = others.filter(({ id }) => marks.get(id) !== undefined);
    // A process whose parent ended during this reading may be in a tree, so it is read again.
    for (const { id, parent } of others)
      if (!roots.includes(id) && marks.get(id) === undefined && (parent === 0 || strangers.has(parent)))
        strangers.add(id);
    this.strangers = strangers;
    const markedLike = (root: number): readonly ProcessState[] =>
      marked.filter(({ id }) => marks.get(id) === marks.get(root));
    return roots.map((root) => processTreeOf(root, others, markedLike(root)));
  }
}
