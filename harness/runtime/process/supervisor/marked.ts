/**
 * The processes of a cluster, or of one node in it, by the marks in their environment: also those that nobody told us of,
 * since they have left the group of their node. Only where there is a /proc.
 */
import { isGroupGone, killGroup, processIds, readProc, stateOf } from './processGroup.ts';

/** The environment variable that every process of a cluster carries; its value is the cluster's mark. */
export const markVariable = 'ORDEAL_CLUSTER';

/** Says to the processes of a program of others of which node they are. */
export const nodeVariable = 'ORDEAL_NODE';

export class Marked {
  private readonly wanted: readonly string[];
  /** Killed, and not seen gone: a process that ends has no environment any more, and still holds its ports for a moment. */
  private readonly ending = new Set<number>();

  constructor(mark: string, node?: string) {
    this.wanted = [`${markVariable}=${mark}`, ...(node === undefined ? [] : [`${nodeVariable}=${node}`])];
  }

  /**
   * Kills all that there are; answers whether there were none, and the killed ones are gone. They may start others while
   * we look, so it is called until then. O(processes of the machine), a few milliseconds.
   */
  kill(): boolean {
    const found = new Set(processIds().flatMap((processId) => this.groupOf(processId)));
    for (const group of found) {
      killGroup(group);
      this.ending.add(group);
    }
    for (const group of this.ending) if (isGroupGone(group)) this.ending.delete(group);
    return found.size === 0 && this.ending.size === 0;
  }

  private groupOf(processId: number): number[] {
    const variables = readProc(processId, 'environ')?.split('\0') ?? [];
    const group = this.wanted.every((variable) => variables.includes(variable)) && stateOf(processId)?.group;
    return typeof group === 'number' ? [group] : [];
  }
}
